package io.grove.server.sasl;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Maps Kerberos principals to the same names as ZooKeeper, so that imported ACLs still match. Immutable. */
final class PrincipalNames {
    private static final Pattern PRINCIPAL = Pattern.compile("([^/@]+)(?:/([^/@]*))?@([^/@]*)");
    private static final Pattern RULE =
            Pattern.compile("(?:DEFAULT|RULE:\\[([12]):([^\\]]*)](?:\\(([^)]*)\\))?(?:s/([^/]*)/([^/]*)/(g)?)?)\\s*");
    private static final Pattern PARAMETER = Pattern.compile("\\$(\\d*)");
    private static final Pattern ANY = Pattern.compile(".*", Pattern.DOTALL);

    private final List<Rule> rules;
    private final boolean removesHost;
    private final boolean removesRealm;

    /** Gives the short name for the realm and the components, or null if it does not apply. */
    @FunctionalInterface
    private interface Rule {
        @Nullable String apply(List<String> parts);
    }

    /** {@code defaultRealm} is empty if it is not known. */
    PrincipalNames(String text, String defaultRealm, boolean removesHost, boolean removesRealm)
            throws SaslSetupException {
        this.removesHost = removesHost;
        this.removesRealm = removesRealm;
        List<Rule> all = new ArrayList<>();
        String stripped = text.strip();
        Matcher next = RULE.matcher(stripped);
        for (int at = 0; at < stripped.length(); at = next.end()) {
            String which = "rule " + (all.size() + 1) + " of sasl.kerberos.rules";
            if (!next.region(at, stripped.length()).lookingAt()) {
                throw new SaslSetupException(
                        which + " must be DEFAULT or RULE:[N:FORMAT](PATTERN)s/FROM/TO/, where N is 1 or 2");
            }
            if (next.group(1) == null && defaultRealm.isEmpty() && (removesHost || removesRealm)) {
                throw new SaslSetupException(which + " is DEFAULT, but there is no default realm, so names would keep"
                        + " their host and realm: set default_realm in krb5.conf,"
                        + " or name the principal in the JAAS file");
            }
            try {
                all.add(next.group(1) == null ? ofRealm(defaultRealm) : rule(next));
            } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
                throw new SaslSetupException(which + " can't be used: "
                        + String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
            }
        }
        rules = List.copyOf(all);
    }

    private static Rule ofRealm(String realm) {
        return parts -> parts.getFirst().equals(realm) ? parts.get(1) : null;
    }

    private static Rule rule(Matcher text) {
        int components = Integer.parseInt(text.group(1));
        String format = text.group(2);
        if (!PARAMETER
                .matcher(format)
                .results()
                .allMatch(found -> found.group(1).matches("[0-" + components + "]"))) {
            throw new IllegalArgumentException("its format may have $0 to $" + components);
        }
        Pattern filter = text.group(3) == null ? ANY : Pattern.compile(text.group(3));
        Pattern from = Pattern.compile(text.group(4) == null ? "" : text.group(4));
        String to = text.group(5) == null ? "" : text.group(5);
        // Try the replacement string on a pattern that always matches, so that a bad one fails now instead of at a
        // login.
        var _ = Pattern.compile("|" + from.pattern()).matcher("").replaceFirst(to);
        boolean isGlobal = text.group(6) != null;
        return parts -> {
            if (parts.size() != components + 1) {
                return null;
            }
            String base = PARAMETER
                    .matcher(format)
                    .replaceAll(found -> Matcher.quoteReplacement(parts.get(Integer.parseInt(found.group(1)))));
            if (!filter.matcher(base).matches()) {
                return null;
            }
            return isGlobal
                    ? from.matcher(base).replaceAll(to)
                    : from.matcher(base).replaceFirst(to);
        };
    }

    /**
     * The name of a principal. Without a short name it keeps its realm, so that it cannot be mistaken for a user of
     * another realm.
     */
    String of(String principal) {
        Matcher name = PRINCIPAL.matcher(principal);
        if (!name.matches()) {
            return principal;
        }
        String host = name.group(2);
        String realm = name.group(3);
        String first = shortName(host == null ? List.of(realm, name.group(1)) : List.of(realm, name.group(1), host));
        if (first.isEmpty() || first.contains("/") || first.contains("@")) {
            return principal;
        }
        return first + (removesHost || host == null ? "" : "/" + host) + (removesRealm ? "" : "@" + realm);
    }

    private String shortName(List<String> parts) {
        for (Rule rule : rules) {
            String result = rule.apply(parts);
            if (result != null) {
                return result;
            }
        }
        return "";
    }
}
