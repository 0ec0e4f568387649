package io.grove.codec;

import io.grove.command.Command.AttachSession;
import io.grove.command.Command.CloseReason;
import io.grove.command.Command.CloseSession;
import io.grove.command.Command.JoinTenant;
import io.grove.command.Command.Linger;
import io.grove.command.Command.OpenSession;
import io.grove.command.Command.ReplaceSessionSecret;
import io.grove.log.v1.AttachSessionEntry;
import io.grove.log.v1.CloseReasonEntry;
import io.grove.log.v1.CloseSessionEntry;
import io.grove.log.v1.JoinTenantEntry;
import io.grove.log.v1.LabelEntry;
import io.grove.log.v1.LingerEntry;
import io.grove.log.v1.OpenSessionEntry;
import io.grove.log.v1.ReplaceSessionSecretEntry;
import io.grove.tree.SessionId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Converts commands on sessions to log messages and back. */
final class SessionCodec {
    private SessionCodec() {}

    static OpenSessionEntry encode(OpenSession open) {
        return OpenSessionEntry.newBuilder()
                .setTimeoutMs(open.timeoutMs())
                .setSecretHash(Strict.bytes(open.secretHash()))
                .setClientName(open.clientName())
                .setInternal(open.internal())
                .addAllLabels(labels(open.labels()))
                .setEphemeralsMax(open.ephemeralsMax())
                .build();
    }

    static OpenSession decode(OpenSessionEntry entry) throws FormatException {
        Strict.rejectUnknownFields(entry);
        return new OpenSession(
                entry.getTimeoutMs(),
                entry.getSecretHash().toByteArray(),
                entry.getClientName(),
                labels(entry.getLabelsList()),
                Strict.notNegative(entry, "ephemerals_max", entry.getEphemeralsMax()),
                entry.getInternal());
    }

    static List<LabelEntry> labels(SortedMap<String, String> labels) {
        List<LabelEntry> entries = new ArrayList<>(labels.size());
        labels.forEach((name, value) -> entries.add(
                LabelEntry.newBuilder().setName(name).setValue(value).build()));
        return entries;
    }

    /**
     * Decodes a session's labels. Their names must be in strictly ascending order, as the encoder writes them, which
     * also rules out duplicates.
     */
    static SortedMap<String, String> labels(List<LabelEntry> entries) throws FormatException {
        TreeMap<String, String> labels = new TreeMap<>();
        for (LabelEntry entry : entries) {
            Strict.rejectUnknownFields(entry);
            if (!labels.isEmpty() && labels.lastKey().compareTo(entry.getName()) >= 0) {
                throw new FormatException(
                        "label '" + entry.getName() + "' is out of order, after '" + labels.lastKey() + "'");
            }
            labels.put(entry.getName(), entry.getValue());
        }
        return labels;
    }

    static AttachSessionEntry encode(AttachSession attach) {
        return AttachSessionEntry.newBuilder()
                .setSessionId(attach.sessionId().value())
                .setSecretHash(Strict.bytes(attach.secretHash()))
                .build();
    }

    static AttachSession decode(AttachSessionEntry entry) throws FormatException {
        Strict.rejectUnknownFields(entry);
        return new AttachSession(
                SessionId.of(entry.getSessionId()), entry.getSecretHash().toByteArray());
    }

    static ReplaceSessionSecretEntry encode(ReplaceSessionSecret replace) {
        return ReplaceSessionSecretEntry.newBuilder()
                .setSessionId(replace.sessionId().value())
                .setOldHash(Strict.bytes(replace.oldHash()))
                .setNewHash(Strict.bytes(replace.newHash()))
                .build();
    }

    static ReplaceSessionSecret decode(ReplaceSessionSecretEntry entry) throws FormatException {
        Strict.rejectUnknownFields(entry);
        return new ReplaceSessionSecret(
                SessionId.of(entry.getSessionId()),
                entry.getOldHash().toByteArray(),
                entry.getNewHash().toByteArray());
    }

    static CloseSessionEntry encode(CloseSession close) {
        CloseReasonEntry reason = switch (close.reason()) {
            case CLIENT -> CloseReasonEntry.CLOSE_REASON_ENTRY_CLIENT;
            case EXPIRED -> CloseReasonEntry.CLOSE_REASON_ENTRY_EXPIRED;
            case KILLED -> CloseReasonEntry.CLOSE_REASON_ENTRY_KILLED;
            case REVOKED -> CloseReasonEntry.CLOSE_REASON_ENTRY_REVOKED;
            case EVICTED -> CloseReasonEntry.CLOSE_REASON_ENTRY_EVICTED;
        };
        return CloseSessionEntry.newBuilder()
                .setSessionId(close.sessionId().value())
                .setReason(reason)
                .setExpectedEpoch(close.expectedEpoch())
                .build();
    }

    static CloseSession decode(CloseSessionEntry entry) throws FormatException {
        Strict.rejectUnknownFields(entry);
        CloseReason reason = switch (entry.getReason()) {
            case CLOSE_REASON_ENTRY_CLIENT -> CloseReason.CLIENT;
            case CLOSE_REASON_ENTRY_EXPIRED -> CloseReason.EXPIRED;
            case CLOSE_REASON_ENTRY_KILLED -> CloseReason.KILLED;
            case CLOSE_REASON_ENTRY_REVOKED -> CloseReason.REVOKED;
            case CLOSE_REASON_ENTRY_EVICTED -> CloseReason.EVICTED;
            case CLOSE_REASON_ENTRY_UNSPECIFIED, UNRECOGNIZED -> throw Strict.missing(entry, "reason");
        };
        return new CloseSession(SessionId.of(entry.getSessionId()), reason, entry.getExpectedEpoch());
    }

    static LingerEntry encode(Linger linger) {
        return LingerEntry.newBuilder()
                .setSessionId(linger.sessionId().value())
                .setLingerMs(linger.lingerMs())
                .setExpectedEpoch(linger.expectedEpoch())
                .build();
    }

    static Linger decode(LingerEntry entry) throws FormatException {
        Strict.rejectUnknownFields(entry);
        return new Linger(
                SessionId.of(entry.getSessionId()),
                Strict.notNegative(entry, "linger_ms", entry.getLingerMs()),
                entry.getExpectedEpoch());
    }

    static JoinTenantEntry encode(JoinTenant join) {
        return JoinTenantEntry.newBuilder()
                .setSessionId(join.sessionId().value())
                .setTenant(join.tenant())
                .build();
    }

    static JoinTenant decode(JoinTenantEntry entry) throws FormatException {
        Strict.rejectUnknownFields(entry);
        return new JoinTenant(SessionId.of(entry.getSessionId()), entry.getTenant());
    }
}
