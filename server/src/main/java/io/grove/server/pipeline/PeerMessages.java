package io.grove.server.pipeline;

import io.grove.command.CommandEnvelope;
import io.grove.server.pipeline.sessions.Confirmations;
import io.grove.server.pipeline.sessions.Heartbeats;
import io.grove.server.read.ReadRounds;
import io.grove.server.session.ActivityReport;
import io.grove.server.session.Confirmation;
import io.grove.server.write.PeerInbox;
import io.grove.server.write.ReadIndexRequest;
import io.grove.server.write.ReadIndexResponse;
import io.grove.server.write.UnverifiedHeartbeat;
import io.grove.server.write.WritePath;
import io.grove.server.write.WritePause;
import java.util.List;
import java.util.function.Consumer;

/** Dispatches messages from other members to the responsible components. Thread-safe. */
record PeerMessages(WritePath writes, ReadRounds rounds, Heartbeats heartbeats, Confirmations confirmations)
        implements PeerInbox {
    @Override
    public void commandsReceived(List<CommandEnvelope> commands, Runnable onLost) {
        heartbeats.received(commands);
        writes.batcher().submitEach(commands, onLost);
    }

    @Override
    public void reportReceived(ActivityReport report, Consumer<Confirmation> response) {
        confirmations.received(report, response);
    }

    @Override
    public void confirmationReceived(Confirmation response) {
        confirmations.reporter().responseReceived(response);
    }

    @Override
    public void readIndexRequestReceived(ReadIndexRequest request, Consumer<ReadIndexResponse> response) {
        rounds.points().received(request, response);
    }

    @Override
    public void readIndexResponseReceived(ReadIndexResponse response) {
        rounds.responseReceived(response);
    }

    @Override
    public void unverifiedReceived(UnverifiedHeartbeat heartbeat) {
        heartbeats.received(heartbeat);
    }

    @Override
    public void pauseReceived(WritePause pause) {
        writes.batcher().pause(pause);
    }

    @Override
    public void commandsLost() {
        confirmations.reporter().hurry();
        writes.lanes().commandsLostOnTheWay();
    }
}
