# Corrects a CycloneDX SBOM of Maven with the tables of deploy/licenses/README.md, given as $page.

def rows($columns):
  $page | split("\n")[] | select(startswith("| ") and contains("`"))
  | gsub("`"; "") | split("|")[1:-1] | map(ltrimstr(" ") | rtrimstr(" ")) | select(length == $columns);

def licensed:
  .name as $name
  | [rows(3) | select(any(.[0] | split(" ")[] | gsub("\\*"; ".*"); . as $glob | $name | test("^\($glob)$")))[1]]
    as [$license]
  | if $license == null then error("deploy/licenses/README.md has no license for \($name)") else . end
  | .licenses = [if $license | contains(" ") then {expression: $license} else {license: {id: $license}} end];

def embedded:
  "\(.name)-\(.version).jar" as $jar
  | rows(4) | select(.[0] == $jar) as [$_, $group, $artifacts, $version]
  | ($artifacts | split(" ")[]) as $name
  | {type: "library", group: $group, name: $name, purl: "pkg:maven/\($group)/\($name)"}
  | if $version == "" then . else .version = $version | .purl += "@\($version)" end
  | .["bom-ref"] = "\($jar)/\($name)"
  | licensed;

# Embedded libraries are top-level components, because not every scanner reads nested ones.
[.components[] | {ref: .["bom-ref"], parts: [embedded]} | select(.parts != [])] as $jars
| .components = (.components | map(licensed)) + [$jars[].parts[]]
| reduce $jars[] as $jar (.; (.dependencies[] | select(.ref == $jar.ref)).dependsOn += [$jar.parts[]["bom-ref"]])
