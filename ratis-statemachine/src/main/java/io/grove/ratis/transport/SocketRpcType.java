package io.grove.ratis.transport;

import java.util.Objects;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.jspecify.annotations.Nullable;

/** Makes Ratis use this transport. Public because Ratis creates it by name. */
public final class SocketRpcType implements RpcType {
    /** Called by Ratis. */
    public SocketRpcType() {}

    @Override
    public String name() {
        return SocketRpcType.class.getName();
    }

    /** Needs the parameters of {@link TransportSettings#toParameters}. */
    @Override
    public RpcFactory newFactory(@Nullable Parameters parameters) {
        return new Factory(this, TransportSettings.of(Objects.requireNonNull(parameters)));
    }

    private record Factory(RpcType rpcType, TransportSettings settings) implements ServerFactory {
        @Override
        public RpcType getRpcType() {
            return rpcType;
        }

        @Override
        public RaftServerRpc newRaftServerRpc(RaftServer server) {
            return new SocketTransport(rpcType, server, settings);
        }

        @Override
        public LogAppender newLogAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
            return new FollowerAppender(server, state, follower, settings);
        }
    }
}
