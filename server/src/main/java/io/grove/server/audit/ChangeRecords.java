package io.grove.server.audit;

import io.grove.access.AccessEdit;
import io.grove.command.Change;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.MoveProgress;
import io.grove.command.Result;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.server.audit.AuditRecord.Client;
import io.grove.server.request.Operation;
import io.grove.session.Session;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the audit records of an applied command. They list the actual changes: a commit has one record each for the
 * znodes that it created, set and deleted.
 */
public record ChangeRecords(String member) {
    private static final int EDITS_MAX = 10;

    /** Passes the records to the sink, each as soon as it is built; none if the command made no user-visible change. */
    void write(MachineState before, Applied applied, Consumer<AuditRecord> sink) {
        for (AuditRecord record : unmarked(before, applied)) {
            sink.accept(marked(record, before, applied));
        }
    }

    private static AuditRecord marked(AuditRecord unmarked, MachineState before, Applied applied) {
        AuditRecord record = ProtectedRecords.marked(unmarked, before, applied.next());
        Command command = applied.envelope().command();
        boolean isDone = !(applied.result() instanceof Result.Failure);
        if (isDone && command instanceof Command.ChangeAccess) {
            return record;
        }
        SessionId session = command instanceof Command.CloseSession close && isDone
                ? close.sessionId()
                : record.client().session();
        return TenantRecords.marked(record, before, session);
    }

    private Iterable<AuditRecord> unmarked(MachineState before, Applied applied) {
        Command command = applied.envelope().command();
        Client client = client(before, applied);
        if (client == null) {
            return List.of();
        }
        if (applied.result() instanceof Result.Failure failure) {
            // The ensemble's own failed commands are not recorded: a failed expiry, for example, only means that a
            // client returned just in time.
            return client.isService() || !isFailureRecorded(command)
                    ? List.of()
                    : List.of(rejected(applied, client, failure));
        }
        String operation = operation(applied.envelope());
        return switch (command) {
            case Command.Create _, Command.Delete _, Command.SetData _, Command.Multi _, Command.PublishConfig _ ->
                ofChanges(applied, client);
            case Command.DeleteTree _ ->
                single(
                        applied,
                        client,
                        operation,
                        List.of(command.target()),
                        applied.changes().size() + " znodes");
            case Command.Add _, Command.SetAcl _, Command.SetQuota _ ->
                single(applied, client, operation, List.of(command.target()), "");
            case Command.ChangeAccess change -> ofAccess(before, applied, client, change.edits());
            case Command.Move move -> {
                MoveProgress to = move.to();
                String detail = (to.isFinished() ? "finished" : "begun") + " at ZooKeeper's zxid " + to.sourceZxid();
                boolean isNotable = !applied.next().move().equals(before.move()) && (to.isFinished() || to.step() == 1);
                yield isNotable ? single(applied, client, operation, List.of(), detail) : List.of();
            }
            case Command.MoveTenant move -> {
                String detail = move.step().name().toLowerCase(Locale.ROOT) + " " + move.tenant();
                boolean isNotable =
                        applied.next().access().version() != before.access().version();
                yield isNotable ? single(applied, client, operation, List.of(), detail) : List.of();
            }
            case Command.RaiseFeatureLevel(int level) -> {
                String detail = "level " + level;
                // Only a client's request is recorded. The leader itself raises the level only at bootstrap, or to
                // the baseline.
                yield client.isService() ? List.of() : single(applied, client, operation, List.of(), detail);
            }
            case Command.OpenSession _, Command.AttachSession _ -> withChangedPaths(applied, client, operation, "");
            case Command.CloseSession close ->
                isRepeatedKill(before, applied, close)
                        ? List.of()
                        : withChangedPaths(applied, client, operation, detail(before, close));
            case Command.Linger linger ->
                withChangedPaths(applied, client, operation, "kept for " + linger.lingerMs() + " ms");
            case Command.Reap reap -> withChangedPaths(applied, client, operation, detail(before, reap));
            case Command.Check _, Command.CheckNotExists _, Command.ReadStat _, Command.ReadData _ -> List.of();
            case Command.ReadChildren _, Command.JoinTenant _, Command.Barrier _ -> List.of();
            case Command.ReplaceSessionSecret _, Command.Rejected _ -> List.of();
        };
    }

    private Iterable<AuditRecord> withChangedPaths(Applied applied, Client client, String operation, String detail) {
        return ofGroups(applied, client, PathGroup.divide(operation, applied.changes()), detail);
    }

    /** Builds each record only when it is requested, because all paths together may not fit in the heap as texts. */
    private Iterable<AuditRecord> ofGroups(Applied applied, Client client, List<PathGroup> groups, String detail) {
        return () -> groups.stream()
                .map(group -> record(applied, client, group.operation(), group.paths(), detail))
                .iterator();
    }

    /** Each tenant's edits get separate records, which the tenant's owners may read in full. */
    private List<AuditRecord> ofAccess(MachineState before, Applied applied, Client client, List<AccessEdit> edits) {
        Map<List<String>, List<AccessEdit>> byTenant = new LinkedHashMap<>();
        for (AccessEdit edit : edits) {
            byTenant.computeIfAbsent(
                            TenantRecords.of(
                                    edit, before.access(), applied.next().access()),
                            first -> new ArrayList<>())
                    .add(edit);
        }
        List<AuditRecord> records = new ArrayList<>();
        byTenant.forEach(
                (tenant, own) -> ofEdits(applied, client, own).forEach(record -> records.add(record.of(tenant))));
        return records;
    }

    private List<AuditRecord> ofEdits(Applied applied, Client client, List<AccessEdit> edits) {
        List<AuditRecord> records = new ArrayList<>();
        for (int from = 0; from < edits.size(); from += EDITS_MAX) {
            List<AccessEdit> part = edits.subList(from, Math.min(edits.size(), from + EDITS_MAX));
            List<String> paths = part.stream()
                    .flatMap(ChangeRecords::path)
                    .map(ZnodePath::value)
                    .distinct()
                    .toList();
            String detail = part.stream().map(AccessEdit::text).collect(Collectors.joining("; "));
            records.add(record(applied, client, Operation.CHANGE_ACCESS.label(), paths, detail));
        }
        return records;
    }

    private static Stream<ZnodePath> path(AccessEdit edit) {
        return switch (edit) {
            case AccessEdit.SetGrant grant -> Stream.of(grant.path());
            case AccessEdit.SetTenant set -> Stream.of(set.tenant().root());
            case AccessEdit.SetMode set -> Stream.of(set.path());
            case AccessEdit.AddUser _, AccessEdit.RemoveUser _, AccessEdit.AddSecret _ -> Stream.empty();
            case AccessEdit.RemoveSecret _, AccessEdit.AddRole _, AccessEdit.RemoveRole _ -> Stream.empty();
            case AccessEdit.Bind _, AccessEdit.Unbind _, AccessEdit.SetDuties _ -> Stream.empty();
            case AccessEdit.RemoveTenant _ -> Stream.empty();
        };
    }

    private Iterable<AuditRecord> ofChanges(Applied applied, Client client) {
        List<Change> changes = applied.changes();
        if (changes.size() == 1) {
            Change only = changes.getFirst();
            return single(applied, client, operation(only), List.of(only.path().value()), "");
        }
        Map<String, List<Change>> byOperation = new LinkedHashMap<>();
        for (Change change : changes) {
            byOperation
                    .computeIfAbsent(operation(change), first -> new ArrayList<>())
                    .add(change);
        }
        List<PathGroup> groups = new ArrayList<>();
        byOperation.forEach((operation, same) -> groups.addAll(PathGroup.divide(operation, same)));
        return ofGroups(applied, client, groups, "");
    }

    private static String operation(Change change) {
        return switch (change) {
            case Change.NodeCreated _ -> Operation.CREATE.label();
            case Change.NodeDeleted _ -> Operation.DELETE.label();
            case Change.DataChanged _, Change.AclChanged _ -> Operation.SET.label();
        };
    }

    private static String operation(CommandEnvelope envelope) {
        Command command = envelope.command();
        if (command instanceof Command.SetAcl && envelope.caller().identities().contains(Caller.ACL_RESET)) {
            return Operation.RESET_ACL.label();
        }
        if (command instanceof Command.CloseSession close) {
            return switch (close.reason()) {
                case CLIENT -> Operation.CLOSE_SESSION.label();
                case KILLED, REVOKED, EVICTED -> Operation.KILL_SESSION.label();
                case EXPIRED -> AuditRecord.EXPIRE_SESSION;
            };
        }
        return command instanceof Command.Reap
                ? AuditRecord.EXPIRE_ZNODE
                : Operation.of(command).label();
    }

    /** An administrator repeats a kill while it waits for the session's lease. That changes nothing. */
    private static boolean isRepeatedKill(MachineState before, Applied applied, Command.CloseSession close) {
        Session session = before.sessions().find(close.sessionId());
        return session != null
                && session.isRevoked()
                && applied.next().sessions().find(session.id()) != null;
    }

    private static String detail(MachineState before, Command.CloseSession close) {
        if (!close.isKill()) {
            return "";
        }
        Session session = before.sessions().find(close.sessionId());
        return (close.reason() == Command.CloseReason.EVICTED ? "evicted session " : "session ")
                + close.sessionId()
                + (session == null || session.clientName().isEmpty() ? "" : " of " + session.clientName());
    }

    private static String detail(MachineState before, Command.Reap reap) {
        Znode znode = before.tree().find(reap.path());
        return znode == null ? "" : znode.ttlMs() > 0 ? "its time to live was over" : "an empty container";
    }

    /** Returns the client that sent the command; null if the command is internal to the members. */
    public static @Nullable Client client(MachineState before, Applied applied) {
        CommandEnvelope envelope = applied.envelope();
        Command command = envelope.command();
        if (command instanceof Command.OpenSession open) {
            return open.internal() || !(applied.result() instanceof Result.SessionAttached opened)
                    ? null
                    : new Client(envelope.caller(), opened.sessionId(), open.clientName(), false);
        }
        SessionId about = session(command, envelope.sessionId());
        Session session = before.sessions().find(about);
        boolean isInternal = session != null && session.isInternal();
        if ((isInternal && command instanceof Command.CloseSession) || command instanceof Command.JoinTenant) {
            return null;
        }
        String name = session == null || isInternal ? "" : session.clientName();
        return new Client(
                envelope.sessionId().isNone() ? Client.SERVICE.caller() : envelope.caller(),
                isInternal ? SessionId.NONE : about,
                name,
                envelope.sessionId().isNone());
    }

    /** Returns the client's session. The sender may differ: a member sends unary calls in its internal session. */
    private static SessionId session(Command command, SessionId sender) {
        return switch (command) {
            case Command.AttachSession attach -> attach.sessionId();
            case Command.ReplaceSessionSecret replace -> replace.sessionId();
            case Command.Linger linger -> linger.sessionId();
            case Command.CloseSession close -> close.isKill() ? SessionId.NONE : close.sessionId();
            case Command.Create create -> create.owner().isNone() ? sender : create.owner();
            case Command.Rejected rejected -> rejected.owner().isNone() ? sender : rejected.owner();
            case Command.Delete _, Command.DeleteTree _, Command.SetData _, Command.Add _, Command.SetAcl _ -> sender;
            case Command.SetQuota _, Command.Multi _, Command.Check _, Command.CheckNotExists _ -> sender;
            case Command.ReadStat _, Command.ReadData _, Command.ReadChildren _, Command.OpenSession _ -> sender;
            case Command.JoinTenant _, Command.Reap _, Command.PublishConfig _, Command.RaiseFeatureLevel _ -> sender;
            case Command.ChangeAccess _, Command.Move _, Command.MoveTenant _, Command.Barrier _ -> sender;
        };
    }

    /** Malformed and throttled requests are not recorded, nor is an eviction that has spared its session. */
    private static boolean isFailureRecorded(Command command) {
        return switch (command) {
            case Command.Rejected rejected -> rejected.cause() != Command.Rejected.Cause.REQUEST;
            case Command.CloseSession close -> close.reason() != Command.CloseReason.EVICTED;
            default -> true;
        };
    }

    private AuditRecord rejected(Applied applied, Client client, Result.Failure failure) {
        Command command = applied.envelope().command();
        String target = command instanceof Command.Rejected rejected ? rejected.path() : command.target();
        String path = failure.path().isEmpty() ? target : failure.path();
        String why = applied.explanation().text();
        return new AuditRecord(
                applied.next().timeMs(),
                applied.next().zxid(),
                member,
                client,
                operation(applied.envelope()),
                path.isEmpty() ? List.of() : List.of(path),
                failure.code().name(),
                why);
    }

    private List<AuditRecord> single(
            Applied applied, Client client, String operation, List<String> paths, String detail) {
        return List.of(record(applied, client, operation, paths, detail));
    }

    private AuditRecord record(Applied applied, Client client, String operation, List<String> paths, String detail) {
        return new AuditRecord(
                applied.next().timeMs(),
                applied.next().zxid(),
                member,
                client,
                operation,
                paths,
                AuditRecord.OK,
                detail);
    }
}
