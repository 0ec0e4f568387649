package io.grove.cli.certs;

import io.grove.cli.certs.CertsException.Reason;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Members as people name them: hosts, with or without a name, or the value of the setting {@code members}. */
public final class MemberNames {
    private static final Pattern HOST_AND_PORTS = Pattern.compile("(\\[[^\\]]*]|[^:\\[\\]]+)((?::\\d{1,5}){0,3})");
    private static final String DEFAULT_PORTS = ":4101:4102:4103";

    private MemberNames() {}

    private record Entry(Holder holder, String address) {}

    /** Reads a list such as {@code grove-0.grove,m2=grove-1.grove,m3=[::1]:4101:4102:4103}, and keeps its order. */
    public static Map<String, Holder> parse(String text) throws CertsException {
        Map<String, Holder> holders = new LinkedHashMap<>();
        entries(text).forEach((name, entry) -> holders.put(name, entry.holder()));
        return holders;
    }

    /** Reads the same list for each member's host and ports. A member without ports gets the default ones. */
    static Map<String, String> addresses(String text) throws CertsException {
        Map<String, String> addresses = new LinkedHashMap<>();
        entries(text).forEach((name, entry) -> addresses.put(name, entry.address()));
        return addresses;
    }

    private static Map<String, Entry> entries(String text) throws CertsException {
        Map<String, Entry> members = new LinkedHashMap<>();
        for (String entry : List.of(text.strip().split("\\s*,\\s*"))) {
            int mark = entry.indexOf('=');
            String address = entry.substring(mark + 1);
            Matcher parts = HOST_AND_PORTS.matcher(address);
            String host = Host.parse(parts.matches() ? parts.group(1) : address).text();
            String name = mark < 0 ? host : entry.substring(0, mark);
            if (mark < 0 && !Holder.canBeNamed(name)) {
                throw new CertsException(
                        Reason.WRONG_NAME, "'" + host + "' can't name files: give it a name, such as m1=" + host);
            }
            String ports = parts.matches() && !parts.group(2).isEmpty() ? parts.group(2) : DEFAULT_PORTS;
            String bracketed = host.contains(":") ? "[" + host + "]" : host;
            if (members.put(name, new Entry(Holder.member(name, List.of(host)), bracketed + ports)) != null) {
                throw new CertsException(Reason.WRONG_NAME, "two members are named '" + name + "'");
            }
        }
        return members;
    }
}
