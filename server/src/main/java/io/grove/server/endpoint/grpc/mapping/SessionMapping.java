package io.grove.server.endpoint.grpc.mapping;

import io.grove.api.v1.ListSessionsResponse;
import io.grove.api.v1.SessionDescription;
import io.grove.server.audit.AuditRecord;
import io.grove.server.request.Reply;
import io.grove.server.session.SessionConnection;
import io.grove.session.Session;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Converts sessions to the form for administrators. */
public final class SessionMapping {
    private SessionMapping() {}

    public static SessionId sessionId(long id) {
        if (id == 0) {
            throw RejectedException.badArguments("session_id is missing");
        }
        return new SessionId(id);
    }

    /** Converts a page of sessions. {@code connections} looks up their connections at this member. */
    public static ListSessionsResponse.Builder sessions(
            Reply.Sessions page, Function<List<SessionId>, List<SessionConnection>> connections) {
        ListSessionsResponse.Builder response =
                ListSessionsResponse.newBuilder().setNextPageToken(page.nextPageToken());
        for (Reply.ListedSession listed : page.sessions()) {
            SessionDescription.Builder session = description(listed);
            for (SessionConnection here :
                    connections.apply(List.of(listed.session().id()))) {
                session.setConnectedHere(true)
                        .setAddress(here.caller().address())
                        .setUser(user(here.caller()));
            }
            response.addSessions(session);
        }
        return response;
    }

    /** A client's identities, truncated so that a page of sessions still fits into a message. */
    public static String user(Caller caller) {
        return AuditRecord.Client.of(caller).users().stream()
                .map(String::valueOf)
                .collect(Collectors.joining(" "))
                .replaceFirst("(?s)^(.{200}).+", "$1…");
    }

    private static SessionDescription.Builder description(Reply.ListedSession listed) {
        Session session = listed.session();
        return SessionDescription.newBuilder()
                .setSessionId(session.id().value())
                .setClientName(session.clientName())
                .putAllLabels(session.terms().labels())
                .setTimeout(FieldMapping.duration(session.timeoutMs()))
                .setEphemerals(listed.ephemerals())
                .setTenant(session.tenant())
                .setAttachEpoch(session.attachEpoch());
    }
}
