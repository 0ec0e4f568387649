package io.grove.server.read;

import io.grove.access.Access;
import io.grove.access.AccessTable;
import io.grove.access.Decision;
import io.grove.access.Grantees;
import io.grove.access.Tenant;
import io.grove.server.request.Query;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the policy, and evaluates permission and duty checks. */
final class AccessReader {
    private AccessReader() {}

    static Reply policy(Reading reading) {
        AccessTable table = reading.state().access();
        Access access = reading.access();
        if (access.maySeeSetup(reading.kept().now().tree())
                && access.maySeeSetup(reading.state().tree())) {
            return new Reply.Policy(
                    table, access.isAdministrator(reading.state().tree()));
        }
        List<Tenant> owned = access.ownedTenants();
        return owned.isEmpty()
                ? Objects.requireNonNull(reading.rejectionOfObserver())
                : new Reply.Policy(table.of(owned), true);
    }

    static Reply check(Reading reading, Query.CheckPermission query) {
        Grantees grantees = query.grantees();
        if (grantees != null) {
            return new Reply.Decided(
                    grantees.decide(reading.state().access(), reading.access(), query.permission(), query.path()));
        }
        return decide(
                reading,
                query.other(),
                access -> Decision.of(
                        access,
                        query.permission(),
                        query.path(),
                        reading.state().tree()));
    }

    static Reply check(Reading reading, Query.CheckDuty query) {
        return decide(
                reading,
                query.other(),
                access -> Decision.of(access, query.duty(), reading.state().tree()));
    }

    private static Reply decide(Reading reading, @Nullable Caller other, Function<Access, Decision> check) {
        if (other == null) {
            return new Reply.Decided(check.apply(reading.access()));
        }
        Reply.Rejection rejection = reading.rejectionOfObserver();
        if (rejection != null) {
            return rejection;
        }
        for (Identity identity : other.identities()) {
            if (identity.scheme().equals(Identity.USER)
                    && !reading.state().access().users().containsKey(identity.id())) {
                return Reply.Rejection.of(RejectionReason.NO_NODE, "there is no user " + identity.id());
            }
        }
        return new Reply.Decided(check.apply(reading.state().accessOf(other)));
    }
}
