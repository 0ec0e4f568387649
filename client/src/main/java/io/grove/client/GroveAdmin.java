package io.grove.client;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/**
 * Administrative operations: other clients' sessions, members, backups, and the access policy. Needs no session. Except
 * for policy changes, a role with the matching {@link Duty} can be used instead of ADMIN on {@code /zookeeper}.
 * Asynchronous and thread-safe.
 */
public interface GroveAdmin extends AutoCloseable {
    /** Lists a page of client sessions, sorted by ID. Needs ADMIN on {@code /zookeeper}. Errors: NO_AUTH. */
    CompletableFuture<Page<SessionDescription>> sessions(SessionsOptions options);

    /**
     * Ends a client's session, and waits until its ephemeral znodes are deleted. That happens when the client has
     * confirmed, or else when its lease has ended, so it can take a session timeout. The kill completes even if the
     * wait fails or is cancelled. Returns the zxid of the kill. Needs ADMIN on {@code /zookeeper}. Errors: NO_AUTH,
     * UPGRADE_NOT_FINISHED, SESSION_EXPIRED when the session does not exist or has expired.
     */
    CompletableFuture<Long> killSession(long sessionId);

    /** Like {@link #killSession}, but does not wait. Returns whether the session still has its ephemeral znodes. */
    CompletableFuture<Boolean> beginKillSession(long sessionId);

    /**
     * Closes a client's session and atomically deletes its ephemeral znodes, although the client may still act as the
     * holder of its locks. Returns the zxid. Needs ADMIN on {@code /zookeeper}. Errors: NO_AUTH, SESSION_EXPIRED.
     */
    CompletableFuture<Long> killSessionNow(long sessionId);

    /**
     * Takes a backup: the whole replicated state at one zxid, including every write acknowledged before the call. The
     * bytes are a snapshot with checksums. Needs ADMIN on {@code /zookeeper}. Errors: NO_AUTH, NO_LEADER, OVERLOADED;
     * INTERNAL when {@code target} throws an exception or the received bytes differ from those sent. In that case,
     * discard the received bytes.
     *
     * @param isStale true to accept the responding member's possibly stale state; works without a leader
     * @param target receives the bytes
     */
    CompletableFuture<BackupSummary> backup(boolean isStale, BackupTarget target);

    /**
     * Creates the ensemble from members that wait with empty data directories. Returns false, and changes nothing, if
     * it already exists. Errors: NO_AUTH, NO_LEADER when a member has not responded within the request timeout,
     * BAD_ARGUMENTS unless the members' settings list 1, 3 or 5 members.
     */
    CompletableFuture<Boolean> initEnsemble();

    /**
     * Completes a rolling upgrade: raises the feature level to the highest level that all members support. Afterwards
     * no member can be downgraded. Changes nothing when a member does not report its level. The call may be repeated.
     * Needs ADMIN on {@code /zookeeper}. Errors: NO_AUTH.
     */
    CompletableFuture<UpgradeState> finishUpgrade();

    /**
     * Returns the clients, paths and operations that cause the responding member's load. To query a specific member,
     * configure only that member. Needs ADMIN on {@code /zookeeper}. Errors: NO_AUTH.
     */
    CompletableFuture<MemberLoad> load();

    /**
     * Like {@link #load()}, for one tenant; an empty name selects everything that the caller may see. The tenant's
     * owners may also call this method. Errors: NO_AUTH, and NO_NODE for an unknown tenant.
     */
    CompletableFuture<MemberLoad> load(String tenant);

    /**
     * Returns a page of the responding member's audit log: the changes, rejections, logins and administrative requests
     * that this member received. To query a specific member, configure only that member. Needs ADMIN on
     * {@code /zookeeper}. Errors: NO_AUTH, BAD_ARGUMENTS, OVERLOADED.
     */
    CompletableFuture<AuditPage> auditRecords(AuditOptions options);

    /**
     * Returns the policy, including every change acknowledged before the call. Needs {@link Duty#OBSERVE}; without it,
     * a tenant's owner gets only the owned tenants and their roles. Errors: NO_AUTH.
     */
    CompletableFuture<AccessPolicy> policy();

    /**
     * Returns the names of the token issuers that the responding member trusts, if it reports them. Permissions and
     * errors are the same as for {@link #policy}.
     */
    CompletableFuture<Optional<List<String>>> tokenIssuers();

    /**
     * Returns the tenants and their usage, sorted by name. A caller with {@link Duty#OBSERVE} gets all tenants, and an
     * owner gets only the owned tenants. To query a specific member, configure only that member. Errors: NO_AUTH.
     */
    CompletableFuture<List<TenantUsage>> tenants();

    /** Changes the policy, regardless of its version; see {@link #changePolicy(List, OptionalLong)}. */
    default CompletableFuture<Long> changePolicy(List<AccessEdit> edits) {
        return changePolicy(edits, OptionalLong.empty());
    }

    /**
     * Applies 1 to 10,000 edits atomically, in order. Needs ADMIN on {@code /zookeeper}, unless all edits concern the
     * roles of tenants that the caller owns. Errors: NO_AUTH, UPGRADE_NOT_FINISHED, BAD_VERSION, TOO_LARGE; NO_NODE and
     * NODE_EXISTS for a user, secret, role, grant or binding that is missing or already exists, with the index of the
     * edit as "edit" in the metadata; BAD_ARGUMENTS, also if the caller would no longer be an administrator, or if a
     * path would be closed while every client is an administrator. A change is never applied twice: after
     * OUTCOME_UNKNOWN, REQUEST_TIMEOUT, CLOSED and INTERNAL, {@link #policy()} shows the outcome.
     *
     * @param expectedVersion when present, the version that the policy must have
     * @return the new version of the policy
     */
    CompletableFuture<Long> changePolicy(List<AccessEdit> edits, OptionalLong expectedVersion);

    /**
     * Replaces a znode's ACL, regardless of what its current ACL and the grants allow. The caller must be an
     * administrator, and unauthenticated clients must not be administrators of the ensemble. The path is absolute, even
     * for a client with a root. Errors: those of {@link GroveClient#setAcl}; OUTCOME_UNKNOWN.
     */
    CompletableFuture<OperationResult.Updated> resetAcl(String path, Acl acl, AclOptions options);

    /**
     * Returns whether a client may read, set, create or delete the znode at a path, or set its ACL. Errors:
     * BAD_ARGUMENTS, NO_AUTH.
     *
     * @param identities the identities of the client to check, which requires the caller to have {@link Duty#OBSERVE};
     *     empty to check the caller
     */
    CompletableFuture<AccessDecision> checkPermission(Permission permission, String path, List<Identity> identities);

    /**
     * Returns whether everyone to whom the policy gives a permission at or below {@code destination} also has it at and
     * below {@code source}. It ignores ACLs, and needs no duty. Errors: BAD_ARGUMENTS.
     *
     * @param destination empty to check whether every client has the permission at the source's path
     */
    CompletableFuture<AccessDecision> checkCopy(Permission permission, String source, String destination);

    /** Returns whether a client has a duty; identities and errors are the same as for {@link #checkPermission}. */
    CompletableFuture<AccessDecision> checkDuty(Duty duty, List<Identity> identities);

    /** Returns the identities of the caller. */
    CompletableFuture<List<Identity>> whoAmI();

    /** Returns the members of the ensemble, voters first. */
    CompletableFuture<List<MemberDescription>> members();

    /**
     * Adds a member. Needs ADMIN on {@code /zookeeper}, as all membership changes do. Errors of all changes: NO_AUTH,
     * NO_LEADER, CHANGE_IN_PROGRESS, OUTCOME_UNKNOWN; and of this method: MEMBER_EXISTS, MEMBER_NOT_READY,
     * QUORUM_AT_RISK.
     *
     * @param promote whether to promote the member to a voter as soon as it has caught up
     * @return the members after the change
     */
    CompletableFuture<List<MemberDescription>> addMember(NewMember member, boolean promote, ChangeOptions options);

    /**
     * Promotes a listener to a voter; also succeeds if the member is already a voter. Errors: NO_MEMBER,
     * MEMBER_NOT_READY, QUORUM_AT_RISK.
     */
    CompletableFuture<List<MemberDescription>> promoteMember(String id, ChangeOptions options);

    /** Removes a member. Errors: NO_MEMBER, QUORUM_AT_RISK. */
    CompletableFuture<List<MemberDescription>> removeMember(String id, ChangeOptions options);

    /** Replaces a member with a new member. Errors: those of {@link #addMember} and {@link #removeMember}. */
    CompletableFuture<List<MemberDescription>> replaceMember(String id, NewMember member, ChangeOptions options);

    /**
     * Transfers leadership to another member. Errors: NO_MEMBER, MEMBER_NOT_READY.
     *
     * @param id a voter's ID, or empty for any voter
     * @return id of the new leader
     */
    CompletableFuture<String> transferLeadership(String id);

    /** Closes the client. Pending operations fail with CLOSED. */
    @Override
    void close();
}
