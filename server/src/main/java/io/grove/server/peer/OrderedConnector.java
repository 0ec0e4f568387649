package io.grove.server.peer;

import io.grpc.ConnectivityState;
import io.grpc.ConnectivityStateInfo;
import io.grpc.LoadBalancer;
import io.grpc.LoadBalancerProvider;
import io.grpc.LoadBalancerRegistry;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC load balancer that tries a member's addresses one after the other, and starts from the top on each reconnect.
 * {@link PeerSecurity} needs that order. gRPC's own {@code pick_first} drops a repeated address, and after a failure
 * it retries all addresses at once, so plaintext could win although the member accepts TLS.
 */
final class OrderedConnector extends LoadBalancer {
    /** The name under which channels select this load balancer. */
    static final String POLICY = register();

    private final Helper helper;
    private @Nullable Subchannel connection;
    private boolean hasFailed;

    private OrderedConnector(Helper helper) {
        this.helper = helper;
    }

    private static String register() {
        Provider provider = new Provider();
        LoadBalancerRegistry.getDefaultRegistry().register(provider);
        return provider.getPolicyName();
    }

    @Override
    public Status acceptResolvedAddresses(ResolvedAddresses resolved) {
        if (connection != null) {
            connection.updateAddresses(resolved.getAddresses());
            return Status.OK;
        }
        Subchannel created = helper.createSubchannel(CreateSubchannelArgs.newBuilder()
                .setAddresses(resolved.getAddresses())
                .build());
        connection = created;
        created.start(change -> changed(created, change));
        created.requestConnection();
        return Status.OK;
    }

    private void changed(Subchannel subchannel, ConnectivityStateInfo change) {
        switch (change.getState()) {
            case CONNECTING -> {
                // After a failure, calls fail at once instead of waiting for each further attempt.
                if (!hasFailed) {
                    answer(ConnectivityState.CONNECTING, PickResult.withNoResult());
                }
            }
            case READY -> {
                hasFailed = false;
                answer(ConnectivityState.READY, PickResult.withSubchannel(subchannel));
            }
            case TRANSIENT_FAILURE -> {
                hasFailed = true;
                helper.refreshNameResolution();
                answer(ConnectivityState.TRANSIENT_FAILURE, PickResult.withError(change.getStatus()));
            }
            case IDLE -> {
                helper.refreshNameResolution();
                if (hasFailed) {
                    subchannel.requestConnection();
                } else {
                    helper.updateBalancingState(ConnectivityState.IDLE, new ConnectOnCall());
                }
            }
            case SHUTDOWN -> {}
        }
    }

    @Override
    public void handleNameResolutionError(Status error) {
        shutdown();
        answer(ConnectivityState.TRANSIENT_FAILURE, PickResult.withError(error));
    }

    private void answer(ConnectivityState state, PickResult result) {
        helper.updateBalancingState(state, new FixedResultPicker(result));
    }

    @Override
    public void requestConnection() {
        if (connection != null) {
            connection.requestConnection();
        }
    }

    @Override
    public void shutdown() {
        if (connection != null) {
            connection.shutdown();
            connection = null;
        }
        hasFailed = false;
    }

    private final class ConnectOnCall extends SubchannelPicker {
        @Override
        public PickResult pickSubchannel(PickSubchannelArgs args) {
            helper.getSynchronizationContext().execute(OrderedConnector.this::requestConnection);
            return PickResult.withNoResult();
        }
    }

    private static final class Provider extends LoadBalancerProvider {
        @Override
        public String getPolicyName() {
            return "grove_ordered";
        }

        @Override
        public LoadBalancer newLoadBalancer(Helper helper) {
            return new OrderedConnector(helper);
        }

        @Override
        public boolean isAvailable() {
            return true;
        }

        @Override
        public int getPriority() {
            return 5;
        }
    }
}
