package io.grove.server.endpoint.grpc;

import io.grove.replication.Member;
import io.grove.replication.Membership;
import io.grove.server.pipeline.SessionStream;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Decides when one session stream names the members to its client. Used by one thread at a time. */
final class MemberAddresses {
    private final Supplier<Membership> membership;
    private @Nullable Membership sent;

    MemberAddresses(Supplier<Membership> membership) {
        this.membership = membership;
    }

    /** The addresses for clients, if the stream has not sent them yet and its caller may read them; otherwise none. */
    List<String> takeNews(SessionStream stream) {
        Membership now = membership.get();
        if (now.equals(sent) || !now.isSettled() || !stream.mayReadMembers()) {
            return List.of();
        }
        sent = now;
        return now.all().map(Member::clientAddress).toList();
    }
}
