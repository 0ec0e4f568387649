package io.grove.cli.past;

import io.grove.cli.state.AccessValues;
import io.grove.client.AuditRecord;
import io.grove.client.NodeKind;
import io.grove.client.ScannedZnode;
import io.grove.client.Stat;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;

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

    static AuditRecord.Client client(io.grove.server.audit.AuditRecord.Client client) {
        return new AuditRecord.Client(
                client.users().stream().map(AccessValues::identity).toList(),
                client.address(),
                client.session().value(),
                client.name(),
                client.isService());
    }
}
