package io.grove.deploy.history;

import static io.grove.deploy.history.Invariant.MUTUAL_EXCLUSION;

import io.grove.deploy.history.Entry.Call;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks, at the zxid of each write under a lock, that the writer held the lock. Not thread-safe. */
final class FenceCheck {
    private final ReferenceTree tree;
    private final Findings findings;
    private final Map<String, Call> last = new HashMap<>();

    FenceCheck(ReferenceTree tree, Findings findings) {
        this.tree = tree;
        this.findings = findings;
    }

    /** Checks, before the replay applies a write under a lock, that the writer is first in the lock's queue. */
    void before(Call call) {
        if (call.request().token() == 0 || !call.outcome().isSuccess()) {
            return;
        }
        String contender = call.request().parts().getFirst().path();
        String queue = ReferenceTree.parent(contender);
        List<String> contenders = tree.children(queue);
        NodeView view = tree.view(contender);
        boolean isFirst = !contenders.isEmpty() && contenders.getFirst().equals(ReferenceTree.name(contender));
        if (!isFirst || view == null || view.czxid() != call.request().token()) {
            findings.add(
                    MUTUAL_EXCLUSION,
                    "a write under the lock %s by %s, while the contenders were %s"
                            .formatted(queue, contender, contenders),
                    call);
        }
    }

    /** Checks, after the replay has applied a write under a lock, that the fencing token has not decreased. */
    void applied(Call call) {
        if (call.request().token() == 0) {
            return;
        }
        String queue = ReferenceTree.parent(call.request().parts().getFirst().path());
        Call before = last.put(queue, call);
        if (before != null && before.request().token() > call.request().token()) {
            findings.add(MUTUAL_EXCLUSION, "a write under " + queue + " by a former holder", before, call);
        }
    }
}
