package io.grove.server.peer;

import io.grove.peer.v1.Activity;
import io.grove.peer.v1.ForwardRequest;
import io.grove.peer.v1.ForwardResponse;
import io.grove.peer.v1.ReadPoint;
import io.grove.peer.v1.ReadRound;
import io.grove.replication.MemberId;
import io.grove.replication.TermAck;
import io.grove.server.write.ReadIndexRequest;
import io.grove.server.write.ReadIndexResponse;
import java.util.OptionalLong;

/** Converts read index requests and responses to and from frames. */
final class ReadFrames {
    private ReadFrames() {}

    static ForwardRequest frame(ReadIndexRequest request) {
        ReadRound.Builder round = ReadRound.newBuilder().setNumber(request.round());
        TermAck witness = request.termAck();
        if (witness != null) {
            round.setTerm(witness.term()).setAdmission(witness.admission());
        }
        Activity.Builder frame = Activity.newBuilder().setReadRound(round);
        request.readers().forEach(session -> frame.addSessionIds(session.value()));
        return ForwardRequest.newBuilder().setActivity(frame).build();
    }

    static ReadIndexRequest request(String sender, Activity frame) {
        ReadRound round = frame.getReadRound();
        return new ReadIndexRequest(
                round.getNumber(),
                ForwardedFrames.sessions(frame.getSessionIdsList()),
                round.hasTerm() ? new TermAck(new MemberId(sender), round.getAdmission(), round.getTerm()) : null);
    }

    static ForwardResponse frame(ReadIndexResponse response) {
        ReadPoint.Builder point = ReadPoint.newBuilder().setNumber(response.round());
        response.zxid().ifPresent(point::setZxid);
        return ForwardResponse.newBuilder().setReadPoint(point).build();
    }

    static ReadIndexResponse response(ReadPoint frame) {
        return new ReadIndexResponse(
                frame.getNumber(), frame.hasZxid() ? OptionalLong.of(frame.getZxid()) : OptionalLong.empty());
    }
}
