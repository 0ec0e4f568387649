package io.grove.server.entrances;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.differential.WireConnection;
import java.util.Objects;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.GetDataRequest;

/** A client of the ZooKeeper port. */
final class ZooKeeperClient implements Client {
    private final WireConnection connection;

    ZooKeeperClient(int port, User user) {
        connection = WireConnection.open(port, 3_600_000);
        assertThat(send(OpCode.auth, new AuthPacket(0, "digest", user.credential())))
                .isEqualTo(OK);
    }

    @Override
    public long session() {
        return connection.sessionId();
    }

    @Override
    public String create(String path) {
        return send(OpCode.create, new CreateRequest(path, new byte[0], Ids.OPEN_ACL_UNSAFE, 0));
    }

    @Override
    public String delete(String path) {
        return send(OpCode.delete, new DeleteRequest(path, -1));
    }

    @Override
    public String read(String path) {
        return send(OpCode.getData, new GetDataRequest(path, false));
    }

    @Override
    public String watch(String path) {
        return send(OpCode.addWatch, new AddWatchRequest(path, AddWatchMode.PERSISTENT.getMode()));
    }

    @Override
    public String heartbeat() {
        return send(OpCode.ping);
    }

    private String send(int opCode, org.apache.jute.Record... body) {
        connection.send(opCode, body);
        Code code = Code.get(Objects.requireNonNull(connection.receive(), "the connection is closed")
                .header()
                .getErr());
        return code == Code.NOAUTH ? "NO_AUTH" : code.name();
    }

    @Override
    public void leave() {
        connection.close();
    }
}
