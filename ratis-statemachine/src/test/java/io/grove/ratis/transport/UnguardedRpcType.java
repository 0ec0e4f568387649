package io.grove.ratis.transport;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/**
 * Fault injection: members respond as plain Ratis does, without the {@link GuardedServer}. Public because Ratis
 * instantiates it.
 */
public final class UnguardedRpcType implements RpcType {
    @Override
    public String name() {
        return UnguardedRpcType.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new Factory(this, TransportSettings.of(parameters));
    }

    private record Factory(RpcType rpcType, TransportSettings settings) implements ServerFactory {
        @Override
        public RpcType getRpcType() {
            return rpcType;
        }

        @Override
        public RaftServerRpc newRaftServerRpc(RaftServer server) {
            return new SocketTransport(
                    rpcType,
                    new GuardedServer(server, settings),
                    new RaftRequestHandler(server, server, settings.appendReceived(), (request, reply) -> reply),
                    settings);
        }

        @Override
        public LogAppender newLogAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
            return new FollowerAppender(server, state, follower, settings);
        }
    }
}
