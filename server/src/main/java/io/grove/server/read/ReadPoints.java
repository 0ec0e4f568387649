package io.grove.server.read;

import io.grove.replication.ReplicatedLog;
import io.grove.replication.Witness;
import io.grove.server.leader.SessionExpirer;
import io.grove.server.write.ReadAnswer;
import io.grove.server.write.ReadQuestion;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The log's part of the {@link ReadRounds}: the leader answers the questions of all members, itself included.
 *
 * <p>Clients of earlier versions, and those of ZooKeeper, take every answer as a proof that their session lives. So the
 * leader renews the sessions of the readers before it asks its majority. If it cannot renew one, it declines: the
 * barrier then follows the expiry in the log, and that session's read is never answered.
 *
 * <p>Thread-safe; must be called without the state lock.
 */
public final class ReadPoints {
    private final SessionExpirer expirer;
    private volatile @Nullable ReplicatedLog log;

    public ReadPoints(SessionExpirer expirer) {
        this.expirer = expirer;
    }

    public void start(ReplicatedLog startedLog) {
        log = startedLog;
    }

    /** This member in its present term, for a question to another one. */
    @Nullable Witness witness() {
        ReplicatedLog started = log;
        return started == null ? null : started.witness();
    }

    /** Answers a question at most once, possibly within this call; never if this member has no majority. */
    public void received(ReadQuestion question, Consumer<ReadAnswer> answer) {
        ReplicatedLog started = log;
        long round = question.round();
        SessionExpirer.Renewed renewed = expirer.touched(question.readers()).orElse(null);
        if (started == null || renewed == null || !renewed.refused().isEmpty()) {
            answer.accept(new ReadAnswer(round, OptionalLong.empty()));
            return;
        }
        started.findReadPoint(
                renewed.term(),
                question.witness(),
                zxid -> answer.accept(new ReadAnswer(round, OptionalLong.of(zxid))));
    }
}
