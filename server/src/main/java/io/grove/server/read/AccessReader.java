package io.grove.server.read;

import io.grove.access.Access;
import io.grove.access.Decision;
import io.grove.server.request.Query;
import io.grove.server.request.RefusalReason;
import io.grove.server.request.Reply;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the policy, and answers questions about rights. */
final class AccessReader {
    private AccessReader() {}

    static Reply policy(Reading reading) {
        Reply.Refusal refusal = reading.refusalOfObserver();
        return refusal != null
                ? refusal
                : new Reply.Policy(
                        reading.state().access(),
                        reading.access().isAdministrator(reading.state().tree()));
    }

    static Reply check(Reading reading, Query.CheckPermission query) {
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

    private static Reply decide(Reading reading, @Nullable Caller other, Function<Access, Decision> question) {
        if (other == null) {
            return new Reply.Decided(question.apply(reading.access()));
        }
        Reply.Refusal refusal = reading.refusalOfObserver();
        if (refusal != null) {
            return refusal;
        }
        for (Identity identity : other.identities()) {
            if (identity.scheme().equals(Identity.USER)
                    && !reading.state().access().users().containsKey(identity.id())) {
                return Reply.Refusal.of(RefusalReason.NO_NODE, "there is no user " + identity.id());
            }
        }
        return new Reply.Decided(question.apply(reading.state().accessOf(other)));
    }
}
