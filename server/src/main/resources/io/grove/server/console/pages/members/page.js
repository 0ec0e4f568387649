import { h } from "preact";
import { refreshEnsemble, ensemble } from "../../base/ensemble.js";
import { useRepeated } from "../../base/hooks.js";
import { continuedAt } from "../../base/member.js";
import { self } from "../../base/self.js";
import { useStore } from "../../base/store.js";
import { bytes, count, counted, duration, naturally } from "../../base/text.js";
import { Command, Loading, Notice, Problem, sentence } from "../../parts/small.js";
import { Charts } from "./charts.js";
import { Links } from "./links.js";

/** @import { Finding, Member } from "../../base/protocol.js" */

/** The members of the ensemble, what is wrong with them, and their load. */
export function MembersPage() {
  const { value, error } = useStore(ensemble);
  useRepeated(() => void refreshEnsemble(), 3000);
  const members = value?.members.toSorted((one, other) => naturally(one.member ?? "", other.member ?? "")) ?? [];
  return h(
    "section",
    { class: "page flowing", "aria-labelledby": "title" },
    h("h1", { id: "title" }, "Members"),
    error && h(Problem, { error }),
    !value && !error && h(Loading, { what: "the members" }),
    value && [
      value.findings?.length
        ? value.findings.map((finding) => h(FindingNotice, { key: finding.sentence, finding }))
        : h(Notice, { kind: "good" }, "All members are reachable and have the same state."),
      h(
        "div",
        { class: "members" },
        members.map((member) => h(MemberCard, { key: member.address, member })),
      ),
      members.length > 1 && h(Links, { members }),
      value.production && h(Production, { unmet: value.production }),
    ],
    h(Charts, null),
    h(Command, { command: "grove status" }),
  );
}

/** @param {{ unmet: Finding[] }} properties */
function Production({ unmet }) {
  return h(
    "section",
    { "aria-labelledby": "production" },
    h("h2", { id: "production" }, "Production checks"),
    unmet.length
      ? unmet.map(({ sentence: text, next }) =>
          h(Notice, { key: text, kind: "warning" }, h("strong", null, sentence(text)), ` Next: ${next}.`),
        )
      : h(Notice, { kind: "good" }, "All production checks pass."),
    h(Command, { command: "grove doctor --production" }),
  );
}

/** @param {{ finding: Finding }} properties */
function FindingNotice({ finding: { severity, sentence: text, next } }) {
  return h(
    Notice,
    { kind: severity === "outage" ? "error" : "warning" },
    h("strong", null, sentence(text)),
    next && [" Next: ", h("code", null, next)],
  );
}

/** @param {{ member: Member }} properties */
function MemberCard({ member }) {
  const isHere = member.member === useStore(self)?.member;
  const isAway = member.reachable === false;
  const role = isAway ? "unreachable" : (member.role ?? "unknown");
  /** @param {string} name */
  const figure = (name) => (member.not_ready ? `${name} (may be stale)` : name);
  /** @type {[string, string | undefined | null | false][]} */
  const facts = [
    ["Address", member.address],
    ["Zone", member.zone],
    ["Not ready", member.not_ready],
    ["Lag", known(member.lag) && counted(Number(member.lag), "entry", "entries")],
    ["Free disk space", known(member.disk_free_bytes) && bytes(member.disk_free_bytes)],
    [figure("Zxid"), known(member.zxid) && String(member.zxid)],
    [figure("Digest"), member.digest],
    [figure("Znodes"), known(member.znodes) && count(member.znodes)],
    [figure("State size"), stateOf(member)],
    ["History covers", historyOf(member)],
    ["Certificate", certificateOf(member)],
    ["Last backup", backupOf(member)],
    ["Connections", known(member.connections) && count(member.connections)],
    ["Uptime", known(member.uptime_ms) && duration(Number(member.uptime_ms))],
    ["Version", member.version && versionOf(member)],
    ["Commit", member.commit],
  ];
  return h(
    "section",
    { class: `card member${isAway ? " away" : ""}`, "aria-label": `Member ${member.member ?? member.address}` },
    h(
      "h2",
      null,
      member.member ?? member.address,
      h("span", { class: `badge role ${role.replaceAll(" ", "-")}` }, role),
      isHere && h("span", { class: "badge" }, "this console"),
    ),
    h(
      "dl",
      { class: "facts" },
      facts.flatMap(([name, text]) =>
        text ? [h("div", { key: name }, h("dt", null, name), h("dd", null, text))] : [],
      ),
    ),
    member.console && !isHere && !isAway && h("a", { href: continuedAt(member.console, false) }, "Open its console"),
  );
}

/**
 * The state size and its limit, as text. A member that does not respond has neither.
 *
 * @param {Member} member
 */
function stateOf({ state_bytes: size = 0, state_bytes_max: most = 0 }) {
  return most > 0 && `${bytes(size)} of ${bytes(most)} (${Math.floor((100 * size) / most)}\u00a0%)`;
}

/** @param {Member} member */
function historyOf({ history }) {
  if (!history) return undefined;
  const age = duration(Date.now() - Date.parse(history.time));
  return `${age}, from zxid ${history.zxid}${history.bytes ? ` (${bytes(history.bytes)})` : ""}`;
}

/**
 * The earliest expiry of the certificates that the member's connections depend on, including CA certificates.
 *
 * @param {Member} member
 */
function certificateOf({ certificate_remaining_ms: remaining }) {
  if (remaining === undefined) return undefined;
  return remaining > 0 ? `expires in ${duration(remaining)}` : `expired ${duration(-remaining)} ago`;
}

/** @param {Member} member */
function backupOf({ backups_scheduled: isScheduled, backup_age_ms: age }) {
  if (isScheduled === undefined) return undefined;
  if (age !== undefined) return `${duration(age)} ago`;
  return isScheduled ? "none yet" : "none scheduled";
}

/** @param {unknown} value */
function known(value) {
  return value !== undefined && value !== null;
}

/** @param {Member} member */
function versionOf({ version, feature_level: level = 0, known_feature_level: most = 0 }) {
  return most > level ? `${version}, upgrade not finished (feature level ${level} of ${most})` : version;
}
