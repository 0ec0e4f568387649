package io.grove.cli.state;

import io.grove.access.AccessTable;
import io.grove.client.AccessPolicy;
import io.grove.client.Acl;
import io.grove.client.AclEntry;
import io.grove.client.Identity;
import io.grove.client.Permission;
import io.grove.server.endpoint.grpc.mapping.AccessMapping;
import io.grove.server.request.Reply;
import java.util.stream.Collectors;

/** Translates the state machine's ACLs and policies to those of the client, which commands print and compare. */
public final class AccessValues {
    private AccessValues() {}

    /** The same ACL, with its password hashes. */
    public static Acl acl(io.grove.tree.Acl acl) {
        return new Acl(acl.entries().stream()
                .map(entry -> new AclEntry(
                        identity(entry.identity()),
                        io.grove.tree.Permission.letters(entry.permissions())
                                .chars()
                                .mapToObj(letter -> Permission.ofLetter((char) letter))
                                .collect(Collectors.toSet())))
                .toList());
    }

    /** The policy as an administrator sees it. */
    public static AccessPolicy policy(AccessTable table) {
        return io.grove.client.internal.request.AccessMapping.policy(
                AccessMapping.policy(new Reply.Policy(table, true)).build());
    }

    /** The same identity. */
    public static Identity identity(io.grove.tree.Identity identity) {
        return new Identity(identity.scheme(), identity.id());
    }
}
