package io.grove.tools.history;

import io.grove.access.AccessTable;
import io.grove.client.AccessPolicy;
import io.grove.client.Acl;
import io.grove.client.AclEntry;
import io.grove.client.AuditRecord;
import io.grove.client.Identity;
import io.grove.client.NodeKind;
import io.grove.client.Permission;
import io.grove.client.ScannedZnode;
import io.grove.client.Stat;
import io.grove.server.endpoint.grpc.mapping.AccessMapping;
import io.grove.server.request.Reply;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.stream.Collectors;

/** Translates values of the state machine to those of the client, which commands print and write. */
final class ClientValues {
    private ClientValues() {}

    static ScannedZnode znode(ZnodePath path, Znode znode) {
        Stat stat = new Stat(
                znode.czxid(),
                znode.mzxid(),
                znode.pzxid(),
                znode.ctimeMs(),
                znode.mtimeMs(),
                znode.version(),
                znode.cversion(),
                znode.aversion(),
                znode.owner().value(),
                znode.dataLength(),
                znode.children().size(),
                NodeKind.valueOf(znode.kind().name()),
                znode.ttlMs());
        return new ScannedZnode(path.value(), stat, znode.data());
    }

    static Acl acl(io.grove.tree.Acl acl) {
        return new Acl(acl.entries().stream()
                .map(entry -> new AclEntry(
                        identity(entry.identity()),
                        io.grove.tree.Permission.letters(entry.permissions())
                                .chars()
                                .mapToObj(letter -> Permission.ofLetter((char) letter))
                                .collect(Collectors.toSet())))
                .toList());
    }

    static AccessPolicy policy(AccessTable table) {
        return io.grove.client.internal.request.AccessMapping.policy(
                AccessMapping.policy(new Reply.Policy(table, true)).build());
    }

    static AuditRecord.Client client(io.grove.server.audit.AuditRecord.Client client) {
        return new AuditRecord.Client(
                client.users().stream().map(ClientValues::identity).toList(),
                client.address(),
                client.session().value(),
                client.name(),
                client.isService());
    }

    private static Identity identity(io.grove.tree.Identity identity) {
        return new Identity(identity.scheme(), identity.id());
    }
}
