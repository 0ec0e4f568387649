package io.grove.replication;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The identity handshake that a member sends first to another member, on both ports; the response has the same form.
 * Its text is {@code key=value} pairs between "&amp;", encoded as in a URL. A reader skips keys that it does not know.
 * @param sender the sending member
 * @param receiver the member that the sender wants to reach; empty in a response, and if the sender knows only an
 *     address
 * @param protocol the sender's version of the protocol between members; 0 from 0.3.0 and older releases, see
 *     {@link Baseline}
 */
public record IdentityHandshake(Identity sender, Optional<Receiver> receiver, int protocol) {
    private static final int PROTOCOL = 1;

    /** A handshake of this release. */
    public IdentityHandshake(Identity sender, Optional<Receiver> receiver) {
        this(sender, receiver, PROTOCOL);
    }

    /** Whether the handshake alone shows that the sender runs a supported release. */
    public boolean statesProtocol() {
        return protocol > 0;
    }

    /**
     * A member as the sender's list has it.
     *
     * @param id its id
     * @param admission its admission number; 0 for an initial member, and for a member that the list does not have
     * @param isVoter whether the sender counts it as a voter
     */
    public record Receiver(MemberId id, long admission, boolean isVoter) {
        /**
         * Whether the identity matches this receiver. A joining member does not match a voter: it has lost the
         * directory of the voter with its id, and a sender with an old list must not catch it up and count it as that
         * voter.
         */
        public boolean is(Identity found) {
            boolean isOtherAdmission = admission > 0 && found.admission() >= 0 && found.admission() != admission;
            return id.equals(found.member().id())
                    && !isOtherAdmission
                    && !(isVoter && found.admission() == Identity.JOINING);
        }

        @Override
        public String toString() {
            return (isVoter ? "voter " : "member ") + id + (admission > 0 ? " (admission " + admission + ")" : "");
        }
    }

    /** The text, which has only printable ASCII characters. */
    public String encode() {
        Member member = sender.member();
        return String.join(
                        "&",
                        pair("cluster", sender.cluster()),
                        pair("group", sender.groupId()),
                        pair("ensemble", sender.affiliation().ensembleText()),
                        pair("proposed", sender.affiliation().proposedText()),
                        pair("member", member.id()),
                        pair("admission", sender.admission()),
                        pair("raft", member.raftAddress()),
                        pair("peer", member.peerAddress()),
                        pair("client", member.clientAddress()),
                        pair("protocol", protocol))
                + receiver.map(to -> String.join(
                                "&",
                                "",
                                pair("to", to.id()),
                                pair("to.admission", to.admission()),
                                pair("to.voter", to.isVoter())))
                        .orElse("");
    }

    private static String pair(String key, Object value) {
        return key + "=" + URLEncoder.encode(value.toString(), StandardCharsets.UTF_8);
    }

    /** Parses the output of {@link #encode}; rejects anything else with {@link IllegalArgumentException}. */
    public static IdentityHandshake parse(String text) {
        Map<String, String> values = new HashMap<>();
        for (String pair : text.split("&", -1)) {
            String[] parts = pair.split("=", 2);
            String value = parts.length == 2 ? URLDecoder.decode(parts[1], StandardCharsets.UTF_8) : "";
            if (value.chars().anyMatch(Character::isISOControl)) {
                // Control characters are rejected because the values appear in log messages.
                throw new IllegalArgumentException("a value has a control character");
            }
            values.put(parts[0], value);
        }
        try {
            return of(values);
        } catch (NumberFormatException e) {
            // The exception's own message is empty if part of a UUID is missing.
            throw new IllegalArgumentException("a number or an id is malformed", e);
        }
    }

    private static IdentityHandshake of(Map<String, String> values) {
        Identity sender = new Identity(
                value(values, "cluster"),
                UUID.fromString(value(values, "group")),
                Affiliation.parse(value(values, "ensemble"), value(values, "proposed")),
                new Member(
                        new MemberId(value(values, "member")),
                        value(values, "raft"),
                        value(values, "peer"),
                        value(values, "client")),
                Long.parseLong(value(values, "admission")));
        return new IdentityHandshake(
                sender,
                Optional.ofNullable(values.get("to"))
                        .map(id -> new Receiver(
                                new MemberId(id),
                                Long.parseLong(value(values, "to.admission")),
                                Boolean.parseBoolean(value(values, "to.voter")))),
                Integer.parseInt(values.getOrDefault("protocol", "0")));
    }

    private static String value(Map<String, String> values, String key) {
        String value = values.get(key);
        if (value == null) {
            throw new IllegalArgumentException("the key '" + key + "' is missing");
        }
        return value;
    }
}
