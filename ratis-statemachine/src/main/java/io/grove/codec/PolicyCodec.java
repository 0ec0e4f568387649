package io.grove.codec;

import com.google.protobuf.Message;
import io.grove.access.AccessEdit;
import io.grove.access.AccessTable;
import io.grove.access.EditRejectedException;
import io.grove.access.MoveState;
import io.grove.access.PathMode;
import io.grove.access.Secret;
import io.grove.access.Tenant;
import io.grove.command.Command.ChangeAccess;
import io.grove.log.v1.AccessEditEntry;
import io.grove.log.v1.AccessRecord;
import io.grove.log.v1.AddSecretEntry;
import io.grove.log.v1.BindingEntry;
import io.grove.log.v1.ChangeAccessEntry;
import io.grove.log.v1.PathModeEntry;
import io.grove.log.v1.RemoveSecretEntry;
import io.grove.log.v1.SetDutiesEntry;
import io.grove.log.v1.SetGrantEntry;
import io.grove.log.v1.SetModeEntry;
import io.grove.log.v1.TenantEntry;
import io.grove.log.v1.TransitEntry;
import io.grove.tree.Identity;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Converts the access policy and its changes to messages and back. */
final class PolicyCodec {
    private PolicyCodec() {}

    static ChangeAccessEntry encode(ChangeAccess change) {
        ChangeAccessEntry.Builder entry = ChangeAccessEntry.newBuilder();
        change.edits().forEach(edit -> entry.addEdits(encode(edit)));
        change.expectedVersion().ifPresent(entry::setExpectedVersion);
        return entry.build();
    }

    static ChangeAccess decode(ChangeAccessEntry entry) throws FormatException {
        Strict.rejectUnknownFields(entry);
        return new ChangeAccess(
                edits(entry.getEditsList()),
                entry.hasExpectedVersion() ? OptionalLong.of(entry.getExpectedVersion()) : OptionalLong.empty());
    }

    static AccessRecord encode(AccessTable table) {
        AccessRecord.Builder message = AccessRecord.newBuilder().setVersion(table.version());
        table.edits().forEach(edit -> message.addEdits(encode(edit)));
        return message.build();
    }

    static AccessTable decode(AccessRecord message) throws FormatException {
        Strict.rejectUnknownFields(message);
        List<AccessEdit> edits = edits(message.getEditsList());
        AccessTable table;
        try {
            table = AccessTable.EMPTY.with(edits, Strict.positive(message, "version", message.getVersion()));
        } catch (EditRejectedException e) {
            throw new FormatException("bad policy: " + e.getMessage(), e);
        }
        if (!table.edits().equals(edits)) {
            throw new FormatException("the entries of the policy are out of order, or repeated");
        }
        return table;
    }

    static AccessEditEntry.Builder encode(AccessEdit edit) {
        AccessEditEntry.Builder entry = AccessEditEntry.newBuilder();
        return switch (edit) {
            case AccessEdit.AddUser(String user) -> entry.setAddUser(user);
            case AccessEdit.RemoveUser(String user) -> entry.setRemoveUser(user);
            case AccessEdit.AddSecret add ->
                entry.setAddSecret(AddSecretEntry.newBuilder()
                        .setUser(add.user())
                        .setHash(add.secret().hash())
                        .setCreatedMs(add.secret().createdMs()));
            case AccessEdit.RemoveSecret(String user, String id) ->
                entry.setRemoveSecret(
                        RemoveSecretEntry.newBuilder().setUser(user).setId(id));
            case AccessEdit.AddRole(String role) -> entry.setAddRole(role);
            case AccessEdit.RemoveRole(String role) -> entry.setRemoveRole(role);
            case AccessEdit.SetGrant grant ->
                entry.setSetGrant(SetGrantEntry.newBuilder()
                        .setRole(grant.role())
                        .setPath(grant.path().value())
                        .setPermissions(grant.permissions()));
            case AccessEdit.Bind bind -> entry.setBind(binding(bind.role(), bind.member()));
            case AccessEdit.Unbind unbind -> entry.setUnbind(binding(unbind.role(), unbind.member()));
            case AccessEdit.SetDuties(String role, int duties) ->
                entry.setSetDuties(SetDutiesEntry.newBuilder().setRole(role).setDuties(duties));
            case AccessEdit.SetMode set ->
                entry.setSetMode(
                        SetModeEntry.newBuilder().setPath(set.path().value()).setMode(encode(set.mode())));
            case AccessEdit.SetTenant set -> entry.setSetTenant(encode(set.tenant()));
            case AccessEdit.RemoveTenant(String tenant) -> entry.setRemoveTenant(tenant);
        };
    }

    private static TenantEntry.Builder encode(Tenant tenant) {
        Tenant.Limits limits = tenant.limits();
        MoveState moveState = tenant.moveState();
        TenantEntry.Builder entry = TenantEntry.newBuilder();
        if (!moveState.equals(MoveState.NONE)) {
            entry.setTransit(TransitEntry.newBuilder()
                    .setPhase(moveState.phase().name())
                    .setMark(moveState.mark())
                    .setDestination(moveState.destination())
                    .setLeaseMs(moveState.leaseMs()));
        }
        return entry.setName(tenant.name())
                .setRoot(tenant.root().value())
                .setFrozen(tenant.isFrozen())
                .setSinceZxid(tenant.sinceZxid())
                .setBytesMax(limits.bytes())
                .setZnodesMax(limits.znodes())
                .setSessionsMax(limits.sessions())
                .setWatchesMax(limits.watches())
                .setRequestsPerSecond(limits.requestsPerSecond())
                .setBurst(limits.burst());
    }

    private static Tenant tenant(TenantEntry entry) throws FormatException {
        Tenant.Limits limits = new Tenant.Limits(
                entry.getBytesMax(),
                entry.getZnodesMax(),
                entry.getSessionsMax(),
                entry.getWatchesMax(),
                entry.getRequestsPerSecond(),
                entry.getBurst());
        return new Tenant(
                entry.getName(),
                Strict.path(entry, entry.getRoot()),
                limits,
                entry.getFrozen(),
                entry.hasTransit() ? moveState(entry.getTransit()) : MoveState.NONE,
                entry.getSinceZxid());
    }

    private static MoveState moveState(TransitEntry entry) throws FormatException {
        Strict.rejectUnknownFields(entry);
        if (entry.getPhase().equals(MoveState.Phase.NONE.name())) {
            throw Strict.missing(entry, "phase");
        }
        return new MoveState(
                MoveState.Phase.valueOf(entry.getPhase()), entry.getMark(), entry.getDestination(), entry.getLeaseMs());
    }

    private static BindingEntry.Builder binding(String role, Identity member) {
        return BindingEntry.newBuilder().setRole(role).setMember(AccessCodec.encode(member));
    }

    private static PathModeEntry encode(PathMode mode) {
        return switch (mode) {
            case OPEN -> PathModeEntry.PATH_MODE_ENTRY_OPEN_UNSPECIFIED;
            case REPORT -> PathModeEntry.PATH_MODE_ENTRY_REPORT;
            case CLOSED -> PathModeEntry.PATH_MODE_ENTRY_CLOSED;
        };
    }

    static List<AccessEdit> edits(List<AccessEditEntry> entries) throws FormatException {
        List<AccessEdit> edits = new ArrayList<>(entries.size());
        try {
            for (AccessEditEntry entry : entries) {
                edits.add(edit(known(entry)));
            }
        } catch (IllegalArgumentException e) {
            throw new FormatException("bad edit of the policy: " + e.getMessage(), e);
        }
        return edits;
    }

    private static AccessEdit edit(AccessEditEntry entry) throws FormatException {
        return switch (entry.getEditCase()) {
            case ADD_USER -> new AccessEdit.AddUser(entry.getAddUser());
            case REMOVE_USER -> new AccessEdit.RemoveUser(entry.getRemoveUser());
            case ADD_SECRET -> {
                AddSecretEntry add = known(entry.getAddSecret());
                yield new AccessEdit.AddSecret(add.getUser(), new Secret(add.getHash(), add.getCreatedMs()));
            }
            case REMOVE_SECRET -> {
                RemoveSecretEntry remove = known(entry.getRemoveSecret());
                yield new AccessEdit.RemoveSecret(remove.getUser(), remove.getId());
            }
            case ADD_ROLE -> new AccessEdit.AddRole(entry.getAddRole());
            case REMOVE_ROLE -> new AccessEdit.RemoveRole(entry.getRemoveRole());
            case SET_GRANT -> {
                SetGrantEntry grant = known(entry.getSetGrant());
                yield new AccessEdit.SetGrant(
                        grant.getRole(), Strict.path(grant, grant.getPath()), grant.getPermissions());
            }
            case BIND -> new AccessEdit.Bind(entry.getBind().getRole(), member(entry.getBind()));
            case UNBIND -> new AccessEdit.Unbind(entry.getUnbind().getRole(), member(entry.getUnbind()));
            case SET_DUTIES -> {
                SetDutiesEntry set = known(entry.getSetDuties());
                yield new AccessEdit.SetDuties(set.getRole(), set.getDuties());
            }
            case SET_MODE -> setMode(known(entry.getSetMode()));
            case SET_TENANT -> new AccessEdit.SetTenant(tenant(known(entry.getSetTenant())));
            case REMOVE_TENANT -> new AccessEdit.RemoveTenant(entry.getRemoveTenant());
            case EDIT_NOT_SET -> throw Strict.missing(entry, "edit");
        };
    }

    private static Identity member(BindingEntry entry) throws FormatException {
        return AccessCodec.identity(known(entry).getMember());
    }

    private static AccessEdit setMode(SetModeEntry entry) throws FormatException {
        PathMode mode = switch (entry.getMode()) {
            case PATH_MODE_ENTRY_OPEN_UNSPECIFIED -> PathMode.OPEN;
            case PATH_MODE_ENTRY_REPORT -> PathMode.REPORT;
            case PATH_MODE_ENTRY_CLOSED -> PathMode.CLOSED;
            case UNRECOGNIZED -> throw Strict.missing(entry, "mode");
        };
        return new AccessEdit.SetMode(Strict.path(entry, entry.getPath()), mode);
    }

    private static <M extends Message> M known(M message) throws FormatException {
        Strict.rejectUnknownFields(message);
        return message;
    }
}
