package io.grove.client;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A member to add, which must be running and have been started with {@code join}. Empty values are obtained from the
 * member itself.
 *
 * @param id its id, or empty
 * @param peerAddress host and port for other members
 * @param clientAddress host and port for clients, or empty
 * @param raftAddress host and port of Raft, or empty
 */
public record NewMember(String id, String peerAddress, String clientAddress, String raftAddress) {
    private static final Pattern FULL = Pattern.compile("([^=]+)=(\\[[^\\]]+]|[^:\\[]+):(\\d+):(\\d+):(\\d+)");

    /** The member at this peer address, with any ID. */
    public static NewMember at(String peerAddress) {
        return new NewMember("", peerAddress, "", "");
    }

    /**
     * Parses {@code host:peer-port}, or {@code id=host:client-port:peer-port:raft-port} as in the setting
     * {@code members}; throws {@link IllegalArgumentException} for any other text.
     */
    public static NewMember parse(String text) {
        int equals = text.indexOf('=');
        if (equals < 0) {
            return at(MemberAddress.parse(text).toString());
        }
        Matcher member = FULL.matcher(text);
        if (!member.matches()) {
            throw new IllegalArgumentException(
                    "the member is neither host:peer-port nor id=host:client-port:peer-port:raft-port");
        }
        String host = member.group(2) + ":";
        return new NewMember(member.group(1), host + member.group(4), host + member.group(3), host + member.group(5));
    }
}
