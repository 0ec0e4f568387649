package io.grove.differential;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Translates the commands of the core's scenarios into steps for both systems. Each caller becomes a session: the
 * ensemble becomes {@link Step#MAIN}, which has authenticated as the superuser, and every other caller's session is
 * opened at its first command. A scenario's password digest is used as the password itself.
 */
final class CoreCommands {
    private static final Pattern PLAYED = Pattern.compile(
            "(create|delete|set|set-acl|multi|stat|get|ls|acl|open-session|close)(\\s.*)?", Pattern.DOTALL);

    /**
     * Matches the commands that only Grove can run: fencing, exactly-once writes, features that ZooKeeper lacks, and
     * schemes for which ZooKeeper would need configuration.
     */
    private static final Pattern ONLY_GROVE = Pattern.compile(
            ".*(\\b(number|epoch|acknowledged|owner|internal|delete-tree|check-not-exists)\\b"
                    + "|\\b(mzxid|if-exists|parents|times|ephemerals|labels)=|x509:|x-|super:ensemble|sasl:).*",
            Pattern.DOTALL);

    /**
     * Matches the commands that work differently in ZooKeeper: those whose caller has an IP address, a world identity
     * or an explicit session, and multis with reads, which ZooKeeper rejects among writes.
     */
    private static final Pattern OTHERWISE = Pattern.compile(
            ".*\\bas=\\S*(ip|world):.*|.*session=.* as=.*|multi.*\n\\s*(stat|get|ls) .*", Pattern.DOTALL);

    /** Matches the commands that show the ACL version of /zookeeper/config, which starts at -1 in ZooKeeper. */
    private static final Pattern COUNTED_OTHERWISE = Pattern.compile("(stat|get|acl|set-acl) /zookeeper/config.*");

    private static final Pattern CALLER = Pattern.compile(" as=(\\S+)");
    private static final Pattern ACL_SETTING = Pattern.compile(" acl=(\\S*)");
    private static final Pattern DIGEST = Pattern.compile("(digest:)(\\w+:h)(:[cdrwa-]+)");

    private CoreCommands() {}

    /** Whether ZooKeeper supports the command too. */
    static boolean isForBoth(String command) {
        return PLAYED.matcher(command).matches()
                && !ONLY_GROVE.matcher(command).matches()
                && !OTHERWISE.matcher(command).matches()
                && !COUNTED_OTHERWISE.matcher(command).matches();
    }

    /** Returns the steps that open and authenticate the caller's session, if the command needs one. */
    static List<String> sessionSetup(String command) {
        Matcher caller = CALLER.matcher(command);
        if (!caller.find() || session(caller.group(1)).equals(Step.MAIN)) {
            return List.of();
        }
        String name = session(caller.group(1));
        List<String> steps = new ArrayList<>(List.of("open-session " + name));
        for (String identity : identities(caller.group(1))) {
            steps.add("auth " + name + " digest \"" + identity.substring("digest:".length()) + "\"");
        }
        return List.copyOf(steps);
    }

    /** Translates the command into the syntax of {@link Step}. */
    static String step(String command) {
        String named = CALLER.matcher(command).replaceAll(caller -> {
            String name = session(caller.group(1));
            return name.equals(Step.MAIN) ? "" : " session=" + name;
        });
        return ACL_SETTING
                .matcher(named.replace(" aversion=", " version="))
                .replaceAll(list -> Matcher.quoteReplacement(" acl=" + list(list.group(1))));
    }

    private static String list(String list) {
        return list.isEmpty()
                ? "empty"
                : Arrays.stream(list.split(";"))
                        .map(entry -> DIGEST.matcher(entry)
                                .replaceAll(each -> each.group(1) + digest(each.group(2)) + each.group(3)))
                        .map(entry -> entry.replaceAll("-$", ""))
                        .collect(Collectors.joining(","));
    }

    private static String digest(String credential) {
        return credential.substring(0, credential.indexOf(':') + 1) + GroveOperations.digest(credential);
    }

    private static String session(String caller) {
        return caller.startsWith("super:")
                ? Step.MAIN
                : caller.replaceAll("digest:(\\w+):h", "as-$1").replace(';', '-');
    }

    private static List<String> identities(String caller) {
        return caller.equals("nobody") ? List.of() : List.of(caller.split(";"));
    }
}
