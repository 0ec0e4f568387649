package io.grove.server.endpoint.grpc.mapping;

import io.grove.access.AccessEdit;
import io.grove.access.AccessTable;
import io.grove.access.Duty;
import io.grove.access.Grantees;
import io.grove.access.PathMode;
import io.grove.access.Role;
import io.grove.access.Secret;
import io.grove.api.v1.AccessRole;
import io.grove.api.v1.ChangeAccessRequest;
import io.grove.api.v1.CheckAccessRequest;
import io.grove.api.v1.CheckAccessResponse;
import io.grove.api.v1.ClosedPath;
import io.grove.api.v1.GetAccessRequest;
import io.grove.api.v1.GetAccessResponse;
import io.grove.api.v1.Grant;
import io.grove.api.v1.ListTenantsRequest;
import io.grove.api.v1.ResetAclRequest;
import io.grove.api.v1.ResetAclResponse;
import io.grove.api.v1.SetAclRequest;
import io.grove.api.v1.User;
import io.grove.command.Command;
import io.grove.command.Result;
import io.grove.server.request.Query;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.Permission;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/** Converts the messages of the access policy. Throws {@link RejectedException} for invalid ones. */
public final class AccessMapping {
    /** The maximum identities in a request: slightly more than the maximum number of groups in a token. */
    private static final int IDENTITIES_MAX = 1_100;

    private AccessMapping() {}

    public static Request.Read read(GetAccessRequest request) {
        return new Request.Read(new Query.GetAccess(), options(request.getRead()));
    }

    /** Lists tenants by reading the access policy, so a caller gets the tenants that it may see there. */
    public static Request.Read read(ListTenantsRequest request) {
        return new Request.Read(new Query.GetAccess(), options(request.getRead()));
    }

    public static Request.Read read(CheckAccessRequest request) {
        Caller other = other(request);
        Query query = switch (request.getActionCase()) {
            case PERMISSION ->
                new Query.CheckPermission(
                        AclMapping.permission(request.getPermission()), path(request.getPath()), other, null);
            case COPY -> copyCheck(request);
            case DUTY -> new Query.CheckDuty(duty(request.getDuty()), other);
            case ACTION_NOT_SET -> throw RejectedException.badArguments("the permission or duty is missing");
        };
        return new Request.Read(query, options(request.getRead()));
    }

    /** The write that resets an ACL. */
    public static Request.Write write(ResetAclRequest request) {
        SetAclRequest.Builder setAcl =
                SetAclRequest.newBuilder().setPath(request.getPath()).setAcl(request.getAcl());
        if (request.hasExpectedAversion()) {
            setAcl.setExpectedAversion(request.getExpectedAversion());
        }
        return WriteMapping.setAcl(setAcl.build());
    }

    /** The response to an ACL reset. */
    public static ResetAclResponse.Builder aclReset(Reply.Written written) {
        return ResetAclResponse.newBuilder().setStat(StatMapping.toProto(((Result.AclSet) written.result()).stat()));
    }

    private static ReadOptions options(io.grove.api.v1.ReadOptions read) {
        if (read.hasAtZxid()) {
            throw RejectedException.badArguments("at_zxid is not allowed: only the current policy applies");
        }
        return ReadMapping.UNARY.options(read);
    }

    private static Query copyCheck(CheckAccessRequest request) {
        if (request.getIdentitiesCount() > 0) {
            throw RejectedException.badArguments("the check of a copy takes no identities");
        }
        String destination = request.getCopy().getDestination();
        return new Query.CheckPermission(
                AclMapping.permission(request.getCopy().getPermission()),
                path(request.getPath()),
                null,
                new Grantees(destination.isEmpty() ? null : path(destination)));
    }

    /** The client whose access is checked; null for the caller itself. */
    public static @Nullable Caller other(CheckAccessRequest request) {
        List<io.grove.api.v1.Identity> messages = request.getIdentitiesList();
        if (messages.size() > IDENTITIES_MAX) {
            throw new RejectedException(
                    Reply.Rejection.tooLarge("the request", messages.size(), IDENTITIES_MAX, "identities"));
        }
        List<Identity> identities =
                messages.stream().map(AccessMapping::identity).toList();
        try {
            identities.stream()
                    .filter(identity ->
                            !List.of(Identity.SUPER, Identity.SECRET).contains(identity.scheme()))
                    .forEach(Role::checkMember);
        } catch (IllegalArgumentException e) {
            throw RejectedException.badArguments(String.valueOf(e.getMessage()));
        }
        return identities.isEmpty() ? null : new Caller(identities);
    }

    /** Builds the command; {@code nowMs} is the creation time of the secrets that it adds. */
    public static Command.ChangeAccess change(ChangeAccessRequest request, long nowMs) {
        if (request.getEditsCount() == 0) {
            throw RejectedException.badArguments("the change has no edit");
        }
        List<AccessEdit> edits = new ArrayList<>(request.getEditsCount());
        try {
            request.getEditsList().forEach(edit -> edits.add(edit(edit, nowMs)));
        } catch (IllegalArgumentException e) {
            throw ofEdit(edits.size(), Reply.Rejection.badArguments(String.valueOf(e.getMessage())));
        } catch (RejectedException e) {
            throw ofEdit(edits.size(), e.rejection());
        }
        return new Command.ChangeAccess(
                edits, FieldMapping.version(request.hasExpectedVersion(), request.getExpectedVersion()));
    }

    private static RejectedException ofEdit(int index, Reply.Rejection rejection) {
        Map<String, String> metadata = new TreeMap<>(rejection.metadata());
        metadata.put("edit", Integer.toString(index));
        return new RejectedException(new Reply.Rejection(rejection.reason(), rejection.message(), metadata, -1));
    }

    private static AccessEdit edit(io.grove.api.v1.AccessEdit edit, long nowMs) {
        return switch (edit.getEditCase()) {
            case ADD_USER -> new AccessEdit.AddUser(edit.getAddUser());
            case REMOVE_USER -> new AccessEdit.RemoveUser(edit.getRemoveUser());
            case ADD_SECRET ->
                new AccessEdit.AddSecret(
                        edit.getAddSecret().getUser(),
                        new Secret(
                                HexFormat.of()
                                        .formatHex(
                                                edit.getAddSecret().getSha256().toByteArray()),
                                nowMs));
            case REMOVE_SECRET ->
                new AccessEdit.RemoveSecret(
                        edit.getRemoveSecret().getUser(), edit.getRemoveSecret().getId());
            case ADD_ROLE -> new AccessEdit.AddRole(edit.getAddRole());
            case REMOVE_ROLE -> new AccessEdit.RemoveRole(edit.getRemoveRole());
            case SET_GRANT ->
                grant(edit.getSetGrant().getRole(), edit.getSetGrant().getGrant());
            case BIND -> bind(edit.getBind().getRole(), identity(edit.getBind().getMember()));
            case UNBIND ->
                new AccessEdit.Unbind(
                        edit.getUnbind().getRole(), identity(edit.getUnbind().getMember()));
            case SET_DUTIES ->
                new AccessEdit.SetDuties(
                        edit.getSetDuties().getRole(),
                        edit.getSetDuties().getDutiesList().stream()
                                .mapToInt(duty -> duty(duty).bit())
                                .reduce(0, (all, bit) -> all | bit));
            case SET_MODE ->
                new AccessEdit.SetMode(
                        path(edit.getSetMode().getPath()),
                        mode(edit.getSetMode().getMode()));
            case SET_TENANT ->
                new AccessEdit.SetTenant(TenantMapping.tenant(
                        edit.getSetTenant(), path(edit.getSetTenant().getRoot())));
            case REMOVE_TENANT -> new AccessEdit.RemoveTenant(edit.getRemoveTenant());
            case EDIT_NOT_SET -> throw new IllegalArgumentException("an edit is empty, or unknown to this member");
        };
    }

    /**
     * Binds an identity to a role. Rejects an X.509 subject that is not in RFC 2253 notation, such as openssl's:
     * subjects are compared as strings, so it would match no client.
     */
    private static AccessEdit bind(String role, Identity member) {
        AccessEdit bind = new AccessEdit.Bind(role, member);
        String spelled = member.scheme().equals(Identity.X509) ? new X500Principal(member.id()).getName() : member.id();
        if (!spelled.equals(member.id())) {
            throw new IllegalArgumentException("a subject must be spelled as in RFC 2253, as `grove whoami` prints it:"
                    + " x509:" + spelled + ", perhaps with its parts in reverse order");
        }
        return bind;
    }

    private static AccessEdit grant(String role, Grant grant) {
        return new AccessEdit.SetGrant(role, path(grant.getPath()), AclMapping.mask(grant.getPermissionsList()));
    }

    private static ZnodePath path(String text) {
        if (text.length() > Request.PATH_CHARS_MAX) {
            throw new RejectedException(Reply.Rejection.tooLarge("the path", text.length(), Request.PATH_CHARS_MAX));
        }
        return FieldMapping.path(text);
    }

    private static Identity identity(io.grove.api.v1.Identity message) {
        return new Identity(message.getScheme(), message.getId());
    }

    private static Duty duty(io.grove.api.v1.Duty duty) {
        return Arrays.stream(Duty.values())
                .filter(known -> toProto(known) == duty)
                .findFirst()
                .orElseThrow(() -> RejectedException.badArguments("a duty is unknown to this member"));
    }

    private static io.grove.api.v1.Duty toProto(Duty duty) {
        return io.grove.api.v1.Duty.valueOf("DUTY_" + duty);
    }

    private static PathMode mode(io.grove.api.v1.PathMode mode) {
        return switch (mode) {
            case PATH_MODE_OPEN -> PathMode.OPEN;
            case PATH_MODE_REPORT -> PathMode.REPORT;
            case PATH_MODE_CLOSED -> PathMode.CLOSED;
            case PATH_MODE_UNSPECIFIED, UNRECOGNIZED ->
                throw new IllegalArgumentException("the mode of a path is missing, or unknown to this member");
        };
    }

    public static GetAccessResponse.Builder policy(Reply.Policy policy) {
        AccessTable table = policy.table();
        GetAccessResponse.Builder message = GetAccessResponse.newBuilder().setVersion(table.version());
        table.users().forEach((name, secrets) -> {
            User.Builder user = User.newBuilder().setName(name);
            secrets.forEach(secret -> user.addSecrets(
                    io.grove.api.v1.Secret.newBuilder().setId(secret.id()).setCreatedMs(secret.createdMs())));
            message.addUsers(user);
        });
        table.roles()
                .forEach((name, role) ->
                        message.addRoles(toProto(role, policy.isComplete()).setName(name)));
        table.paths()
                .forEach((path, mode) -> message.addClosedPaths(ClosedPath.newBuilder()
                        .setPath(path.value())
                        .setMode(io.grove.api.v1.PathMode.valueOf("PATH_MODE_" + mode))));
        table.tenants().forEach((name, tenant) -> message.addTenants(TenantMapping.toProto(tenant)));
        return message;
    }

    private static AccessRole.Builder toProto(Role role, boolean isComplete) {
        AccessRole.Builder message = AccessRole.newBuilder();
        role.members()
                .forEach((member, _) -> message.addMembers(AclMapping.toProto(isComplete ? member : member.masked())));
        role.grants().forEach((path, mask) -> {
            Grant.Builder grant = Grant.newBuilder().setPath(path.value());
            for (Permission permission : Permission.values()) {
                if (permission.isIn(mask)) {
                    grant.addPermissions(AclMapping.toProto(permission));
                }
            }
            message.addGrants(grant);
        });
        Duty.in(role.duties()).forEach(duty -> message.addDuties(toProto(duty)));
        return message;
    }

    public static CheckAccessResponse.Builder decision(Reply.Decided decided) {
        return CheckAccessResponse.newBuilder()
                .setAllowed(decided.decision().isAllowed())
                .setReason(decided.decision().reason());
    }
}
