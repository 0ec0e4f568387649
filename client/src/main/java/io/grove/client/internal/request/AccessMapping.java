package io.grove.client.internal.request;

import com.google.protobuf.ByteString;
import io.grove.api.v1.AccessRole;
import io.grove.api.v1.ChangeAccessRequest;
import io.grove.api.v1.CheckAccessRequest;
import io.grove.api.v1.ClosedPath;
import io.grove.api.v1.CopyCheck;
import io.grove.api.v1.GetAccessResponse;
import io.grove.api.v1.Grant;
import io.grove.api.v1.ListTenantsResponse;
import io.grove.api.v1.TenantLimits;
import io.grove.client.AccessEdit;
import io.grove.client.AccessPolicy;
import io.grove.client.Duty;
import io.grove.client.Identity;
import io.grove.client.PathMode;
import io.grove.client.Permission;
import io.grove.client.ReadOptions;
import io.grove.client.Tenant;
import io.grove.client.TenantUsage;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** Converts the access policy between the protocol and the library. */
public final class AccessMapping {
    private AccessMapping() {}

    public static ChangeAccessRequest change(List<AccessEdit> edits, OptionalLong expectedVersion) {
        ChangeAccessRequest.Builder request = ChangeAccessRequest.newBuilder();
        for (AccessEdit edit : edits) {
            fill(request.addEditsBuilder(), edit);
        }
        expectedVersion.ifPresent(request::setExpectedVersion);
        return request.build();
    }

    private static void fill(io.grove.api.v1.AccessEdit.Builder message, AccessEdit edit) {
        switch (edit) {
            case AccessEdit.AddUser add -> message.setAddUser(add.user());
            case AccessEdit.RemoveUser remove -> message.setRemoveUser(remove.user());
            case AccessEdit.AddSecret add ->
                message.getAddSecretBuilder().setUser(add.user()).setSha256(ByteString.fromHex(add.sha256()));
            case AccessEdit.RemoveSecret remove ->
                message.getRemoveSecretBuilder().setUser(remove.user()).setId(remove.id());
            case AccessEdit.SetMode set ->
                message.getSetModeBuilder().setPath(set.path()).setMode(mode(set.mode()));
            case AccessEdit.SetTenant set -> message.setSetTenant(tenant(set.tenant()));
            case AccessEdit.RemoveTenant remove -> message.setRemoveTenant(remove.name());
            case AccessEdit.AddRole add -> message.setAddRole(add.role());
            case AccessEdit.RemoveRole remove -> message.setRemoveRole(remove.role());
            case AccessEdit.SetGrant set ->
                message.getSetGrantBuilder().setRole(set.role()).setGrant(grant(set));
            case AccessEdit.Bind bind ->
                message.getBindBuilder().setRole(bind.role()).setMember(RequestMapping.identity(bind.member()));
            case AccessEdit.Unbind unbind ->
                message.getUnbindBuilder().setRole(unbind.role()).setMember(RequestMapping.identity(unbind.member()));
            case AccessEdit.SetDuties set ->
                message.getSetDutiesBuilder()
                        .setRole(set.role())
                        .addAllDuties(
                                set.duties().stream().map(AccessMapping::duty).toList());
        }
    }

    private static Grant grant(AccessEdit.SetGrant set) {
        Grant.Builder grant = Grant.newBuilder().setPath(set.path());
        set.permissions().forEach(permission -> grant.addPermissions(EnumMapping.permission(permission)));
        return grant.build();
    }

    public static CheckAccessRequest request(Permission permission, String path, List<Identity> identities) {
        return about(identities)
                .setPermission(EnumMapping.permission(permission))
                .setPath(path)
                .build();
    }

    /** The request that checks whether a copy keeps its protection. */
    public static CheckAccessRequest copyRequest(Permission permission, String source, String destination) {
        CheckAccessRequest plain = request(permission, source, List.of());
        return plain.toBuilder()
                .setCopy(CopyCheck.newBuilder()
                        .setPermission(plain.getPermission())
                        .setDestination(destination))
                .build();
    }

    public static CheckAccessRequest request(Duty duty, List<Identity> identities) {
        return about(identities).setDuty(duty(duty)).build();
    }

    private static CheckAccessRequest.Builder about(List<Identity> identities) {
        return CheckAccessRequest.newBuilder()
                .addAllIdentities(
                        identities.stream().map(RequestMapping::identity).toList())
                .setRead(ReadRequests.read(ReadOptions.linearizable()));
    }

    public static AccessPolicy policy(GetAccessResponse response) {
        Map<String, List<AccessPolicy.Secret>> users = new HashMap<>();
        response.getUsersList()
                .forEach(user -> users.put(
                        user.getName(),
                        user.getSecretsList().stream()
                                .map(secret -> new AccessPolicy.Secret(
                                        secret.getId(), Instant.ofEpochMilli(secret.getCreatedMs())))
                                .toList()));
        return new AccessPolicy(
                response.getVersion(),
                users,
                response.getRolesList().stream().collect(Collectors.toMap(AccessRole::getName, AccessMapping::role)),
                response.getClosedPathsList().stream()
                        .collect(Collectors.toMap(ClosedPath::getPath, path -> mode(path.getMode()))),
                response.getTenantsList().stream()
                        .map(AccessMapping::tenant)
                        .collect(Collectors.toMap(Tenant::name, tenant -> tenant)));
    }

    public static List<TenantUsage> tenants(ListTenantsResponse response) {
        return response.getTenantsList().stream()
                .map(usage -> new TenantUsage(
                        tenant(usage.getTenant()),
                        usage.getBytes(),
                        usage.getZnodes(),
                        usage.getSessions(),
                        new TenantUsage.AtMember(
                                response.getHeader().getMember(),
                                usage.getWatches(),
                                usage.getRequestsPerSecond(),
                                usage.getDelayed(),
                                usage.getRefused())))
                .toList();
    }

    static Tenant tenant(io.grove.api.v1.Tenant tenant) {
        TenantLimits limits = tenant.getLimits();
        return new Tenant(
                tenant.getName(),
                tenant.getRoot(),
                new Tenant.Limits(
                        limits.getBytes(),
                        limits.getZnodes(),
                        limits.getSessions(),
                        limits.getWatches(),
                        limits.getRequestsPerSecond(),
                        limits.getBurst()),
                tenant.getFrozen());
    }

    private static io.grove.api.v1.Tenant tenant(Tenant tenant) {
        Tenant.Limits limits = tenant.limits();
        return io.grove.api.v1.Tenant.newBuilder()
                .setName(tenant.name())
                .setRoot(tenant.root())
                .setFrozen(tenant.isFrozen())
                .setLimits(TenantLimits.newBuilder()
                        .setBytes(limits.bytes())
                        .setZnodes(limits.znodes())
                        .setSessions(limits.sessions())
                        .setWatches(limits.watches())
                        .setRequestsPerSecond(limits.requestsPerSecond())
                        .setBurst(limits.burst()))
                .build();
    }

    private static AccessPolicy.Role role(AccessRole role) {
        Map<String, Set<Permission>> grants = new HashMap<>();
        for (Grant grant : role.getGrantsList()) {
            grants.put(
                    grant.getPath(),
                    grant.getPermissionsList().stream()
                            .map(EnumMapping::permission)
                            .collect(Collectors.toSet()));
        }
        return new AccessPolicy.Role(
                new LinkedHashSet<>(ReadResponses.identities(role.getMembersList())),
                grants,
                role.getDutiesList().stream().map(AccessMapping::duty).collect(Collectors.toSet()));
    }

    private static io.grove.api.v1.Duty duty(Duty duty) {
        return switch (duty) {
            case OBSERVE -> io.grove.api.v1.Duty.DUTY_OBSERVE;
            case MEMBERS -> io.grove.api.v1.Duty.DUTY_MEMBERS;
            case SESSIONS -> io.grove.api.v1.Duty.DUTY_SESSIONS;
            case BACKUP -> io.grove.api.v1.Duty.DUTY_BACKUP;
            case QUOTAS -> io.grove.api.v1.Duty.DUTY_QUOTAS;
            case UNKNOWN -> io.grove.api.v1.Duty.DUTY_UNSPECIFIED;
        };
    }

    private static Duty duty(io.grove.api.v1.Duty duty) {
        return switch (duty) {
            case DUTY_OBSERVE -> Duty.OBSERVE;
            case DUTY_MEMBERS -> Duty.MEMBERS;
            case DUTY_SESSIONS -> Duty.SESSIONS;
            case DUTY_BACKUP -> Duty.BACKUP;
            case DUTY_QUOTAS -> Duty.QUOTAS;
            case DUTY_UNSPECIFIED, UNRECOGNIZED -> Duty.UNKNOWN;
        };
    }

    private static io.grove.api.v1.PathMode mode(PathMode mode) {
        return switch (mode) {
            case OPEN -> io.grove.api.v1.PathMode.PATH_MODE_OPEN;
            case REPORT -> io.grove.api.v1.PathMode.PATH_MODE_REPORT;
            case CLOSED -> io.grove.api.v1.PathMode.PATH_MODE_CLOSED;
            case UNKNOWN -> io.grove.api.v1.PathMode.PATH_MODE_UNSPECIFIED;
        };
    }

    private static PathMode mode(io.grove.api.v1.PathMode mode) {
        return switch (mode) {
            case PATH_MODE_OPEN -> PathMode.OPEN;
            case PATH_MODE_REPORT -> PathMode.REPORT;
            case PATH_MODE_CLOSED -> PathMode.CLOSED;
            case PATH_MODE_UNSPECIFIED, UNRECOGNIZED -> PathMode.UNKNOWN;
        };
    }
}
