package io.grove.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

class PeerRouteTest {
    private final PeerRoute route = new PeerRoute("*-peer.shop.svc");

    @Test
    void theRouteComesBeforeTheHostAndKeepsThePort() {
        HostPort member = new HostPort("grove-1.grove-members.shop.svc", 4103);

        assertThat(route.names(member)).containsExactly(new HostPort("grove-1-peer.shop.svc", 4103), member);
        assertThat(PeerRoute.NONE.names(member)).containsExactly(member);
    }

    @Test
    void anIpAddressHasNoRoute() throws Exception {
        assertThat(route.names(new HostPort("[::1]", 1))).hasSize(1);
        assertThat(route.addresses(new HostPort("127.0.0.1", 1)))
                .containsExactly(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1));
    }
}
