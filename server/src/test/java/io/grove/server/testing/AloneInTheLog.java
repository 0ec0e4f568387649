package io.grove.server.testing;

import io.grove.replication.Affiliation;
import io.grove.replication.Identity;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.Membership;
import io.grove.replication.MembershipException;
import io.grove.replication.MembershipLog;
import io.grove.replication.Progress;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** A membership log with a single member that rejects all membership changes. */
public record AloneInTheLog(Member self) implements MembershipLog {
    @Override
    public UUID groupId() {
        return new UUID(0, 1);
    }

    @Override
    public Identity identity() {
        return new Identity("grove", groupId(), Affiliation.NONE, self, 0);
    }

    @Override
    public Membership membership() {
        return new Membership(1, true, List.of(self), List.of());
    }

    @Override
    public boolean isAdmitted() {
        return true;
    }

    @Override
    public List<Progress> progress() {
        return List.of();
    }

    @Override
    public CompletableFuture<Void> change(Membership from, Membership to) {
        return rejected();
    }

    @Override
    public Optional<MemberId> chooseSuccessor() {
        return Optional.empty();
    }

    @Override
    public CompletableFuture<Void> transferLeadership(MemberId heir, long timeoutMs) {
        return rejected();
    }

    @Override
    public CompletableFuture<Void> stepDown() {
        return rejected();
    }

    private static CompletableFuture<Void> rejected() {
        return CompletableFuture.failedFuture(
                new MembershipException(MembershipException.Reason.FAILED, "no member joins or leaves"));
    }

    @Override
    public void markRemoved() {}
}
