package io.grove.machine;

import io.grove.access.Access;
import io.grove.access.Denial;
import io.grove.command.Command;
import io.grove.command.Command.CreateParents;
import io.grove.command.Command.IfExists;
import io.grove.command.CommandEnvelope;
import io.grove.command.ErrorCode;
import io.grove.command.Feature;
import io.grove.command.FeatureLevel;
import io.grove.command.Result;
import io.grove.command.Result.CreateOutcome;
import io.grove.command.WriteOrigin;
import io.grove.session.Session;
import io.grove.tree.Acl;
import io.grove.tree.Caller;
import io.grove.tree.FirstNumbers;
import io.grove.tree.NodeKind;
import io.grove.tree.Permission;
import io.grove.tree.SessionId;
import io.grove.tree.Ttl;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import org.jspecify.annotations.Nullable;

/**
 * Creates a znode, and its missing ancestors if requested, as if one after the other. The checks are, in this order:
 * grant, arguments, owner, path, ACL, condition, parent, CREATE on the parent, name, existing znode, quota, earlier
 * contenders.
 */
final class CreateHandler implements Handler<Command.Create> {
    private static final Feature FIRST_NUMBERS = new Feature("a first version or sequence number", FeatureLevel.ACCESS);
    private static final Feature OWN_EPHEMERALS =
            new Feature("rejecting another session's ephemeral", FeatureLevel.PLAIN_LOG);
    static final int NUMBER_DIGITS_MIN = 10;

    @Override
    public Feature feature(Command.Create create) {
        return create.first().isNone() ? Feature.BASIC : FIRST_NUMBERS;
    }

    /**
     * Why the policy denies the create; null if it does not. For a malformed or sequential name, the grant is checked
     * at the parent.
     */
    @Override
    public @Nullable Denial denial(Access access, Command.Create create) {
        if (!access.canDeny()) {
            return null;
        }
        ZnodePath path = create.mode().isSequential() ? null : validOrNull(create.path());
        int slash = create.path().lastIndexOf('/');
        if (path == null && slash >= 0) {
            path = slash == 0 ? ZnodePath.ROOT : validOrNull(create.path().substring(0, slash));
        }
        if (path == null) {
            return null;
        }
        Denial denial = access.ungranted(Permission.CREATE, path);
        if (denial != null) {
            return denial;
        }
        return switch (create.ifExists()) {
            case FAIL -> null;
            case KEEP -> access.existsDenial(path);
            case SET_DATA -> access.ungranted(Permission.WRITE, path);
        };
    }

    @Override
    public long growthMax(Command.Create create, Caller caller) {
        return HeapBytes.createdMax(create, caller);
    }

    @Override
    public Result apply(Draft draft, Command.Create create) {
        return new Creation(draft, create).apply();
    }

    static boolean hasWrongTtl(Command.Create create) {
        return create.mode().hasTtl() ? !Ttl.isValid(create.ttlMs()) : create.ttlMs() != 0;
    }

    static @Nullable ZnodePath validOrNull(String path) {
        try {
            return new ZnodePath(path);
        } catch (IllegalArgumentException invalid) {
            return null;
        }
    }

    private static final class Creation {
        private final Draft draft;
        private final Command.Create create;
        private final SessionId owner;

        Creation(Draft draft, Command.Create create) {
            this.draft = draft;
            this.create = create;
            this.owner = create.mode().isEphemeral() ? create.owner() : SessionId.NONE;
        }

        Result apply() {
            Rejection contradiction = contradiction();
            if (contradiction != null) {
                return failure(contradiction);
            }
            if (create.mode().isEphemeral() && draft.sessions().findUsable(owner) == null) {
                return failure(Rejection.of(ErrorCode.SESSION_EXPIRED));
            }
            int slash = create.path().lastIndexOf('/');
            if (slash < 0 || create.path().indexOf('\0') >= 0) {
                return failure(noPath());
            }
            Acl acl = draft.stored(create.acl());
            if (acl == null) {
                return failure(Rejection.invalidAcl(create.acl(), draft));
            }
            ZnodePath parent =
                    slash == 0 ? ZnodePath.ROOT : validOrNull(create.path().substring(0, slash));
            if (parent == null) {
                return failure(create.parents() == CreateParents.NO ? Rejection.of(ErrorCode.NO_NODE) : noPath());
            }
            if (isOutdated(parent)) {
                return new Result.Done();
            }
            Znode existing = draft.find(parent);
            if (existing != null) {
                return applyBelow(parent, existing, acl);
            }
            Rejection rejection = rejectionOfAncestors(parent, acl);
            return rejection == null ? applyBelow(parent, draft.existing(parent), acl) : failure(rejection);
        }

        /** Whether this is an ephemeral that no stream asks for: a member sends it for its owner, or a Write call. */
        private boolean isForUnaryCall() {
            CommandEnvelope envelope = draft.envelope();
            return !owner.isNone()
                    && (!owner.equals(envelope.sessionId())
                            || envelope.origin().route() == WriteOrigin.Route.WRITE_CALL);
        }

        /** Whether the owner's contenders in this queue have changed since the zxid that the command names. */
        private boolean isOutdated(ZnodePath queue) {
            return create.seenZxid().isPresent()
                    && draft.sessions().latestContenderChange(owner, queue)
                            > create.seenZxid().getAsLong();
        }

        private @Nullable Rejection contradiction() {
            if (hasWrongTtl(create)) {
                return Rejection.of(
                        ErrorCode.BAD_ARGUMENTS,
                        "a znode of kind " + create.mode() + " can't have a TTL of " + create.ttlMs() + " ms");
            }
            if (create.mode().isEphemeral() && create.first().sequence() > 0) {
                return Rejection.of(ErrorCode.BAD_ARGUMENTS, "an ephemeral znode cannot have a first sequence number");
            }
            return create.mode().isSequential() && create.ifExists() != IfExists.FAIL
                    ? Rejection.of(ErrorCode.BAD_ARGUMENTS, "a sequential znode cannot already exist")
                    : null;
        }

        /** Creates the missing ancestors, including the parent. Returns the reason if that fails, otherwise null. */
        private @Nullable Rejection rejectionOfAncestors(ZnodePath parent, Acl acl) {
            if (create.parents() == CreateParents.NO) {
                return Rejection.noNode(parent);
            }
            NodeKind kind = create.parents() == CreateParents.CONTAINER ? NodeKind.CONTAINER : NodeKind.PERSISTENT;
            String[] names = parent.names();
            ZnodePath ancestor = ZnodePath.ROOT;
            int level = 0;
            while (draft.existing(ancestor).child(names[level]) != null) {
                ancestor = ancestor.child(names[level++]);
            }
            for (; level < names.length; level++) {
                Znode above = draft.existing(ancestor);
                if (!draft.isAllowedByAcl(Permission.CREATE, above)) {
                    return Rejection.noAuth(Permission.CREATE, ancestor);
                }
                ancestor = ancestor.sharingChild(names[level]);
                Rejection rejection = rejectionOfNew(ancestor, above, null);
                if (rejection != null) {
                    return rejection;
                }
                if (draft.isOneParentTooMany(ancestor)) {
                    return Rejection.of(
                            ErrorCode.TOO_LARGE, "the missing parents are too many or too deep: " + ancestor);
                }
                draft.create(ancestor, above, kind, SessionId.NONE, 0, acl, null, FirstNumbers.NONE);
            }
            return null;
        }

        private Result applyBelow(ZnodePath parentPath, Znode parent, Acl acl) {
            if (!draft.isAllowedByAcl(Permission.CREATE, parent)) {
                return failure(Rejection.noAuth(Permission.CREATE, parentPath));
            }
            ZnodePath path = validOrNull(
                    create.mode().isSequential() ? create.path() + number(parent.createCount()) : create.path());
            if (path == null) {
                return failure(noPath());
            }
            Znode existing = path.isRoot() ? parent : parent.child(path.name());
            if (existing != null) {
                return applyTo(path, existing);
            }
            Rejection rejection = rejectionOfNew(path, parent, create.data());
            if (rejection == null) {
                rejection = rejectionOfEphemeral();
            }
            if (rejection == null && create.mode().isSequential()) {
                rejection = ContenderCheck.rejection(draft, path, parent);
            }
            if (rejection != null) {
                return failure(rejection);
            }
            Znode znode = draft.create(
                    path, parent, create.mode().kind(), owner, create.ttlMs(), acl, create.data(), create.first());
            if (isForUnaryCall() && ContenderCheck.isNamedByGrove(path.name())) {
                draft.changeContenders(owner, changes -> changes.afterCreation(parentPath, draft.zxid()));
            }
            return new Result.Created(path.value(), znode.stat(), CreateOutcome.CREATED);
        }

        private @Nullable Rejection rejectionOfNew(ZnodePath path, Znode parent, byte @Nullable [] data) {
            // Checks the policy again, because the check before the tree was read could not cover missing ancestors or
            // sequential names.
            Denial denial = draft.access().ungranted(Permission.CREATE, path);
            if (denial != null) {
                return Rejection.of(denial);
            }
            if (parent.kind() == NodeKind.EPHEMERAL) {
                return Rejection.of(
                        ErrorCode.NO_CHILDREN_FOR_EPHEMERALS, path.parent() + " is ephemeral and cannot have children");
            }
            return QuotaCheck.rejectionOfNew(draft, path, data);
        }

        /** The reason why the session may own no further ephemeral (EPHEMERALS_ARE_LIMITED); null if it may. */
        private @Nullable Rejection rejectionOfEphemeral() {
            Session session = create.mode().isEphemeral() ? draft.sessions().find(owner) : null;
            long limit = session == null ? 0 : session.ephemeralsMax();
            if (limit == 0 || draft.sessions().ephemeralCount(owner) < limit) {
                return null;
            }
            long owned = draft.sessions().ephemeralCount(owner);
            return Rejection.limited(
                    ErrorCode.QUOTA_EXCEEDED,
                    "the session owns " + owned + " ephemerals, and the limit is " + limit,
                    owned,
                    limit);
        }

        /** The result when the znode to create exists. */
        private Result applyTo(ZnodePath path, Znode existing) {
            // The caller would otherwise rely on a znode that disappears with the other session.
            boolean isForeign = !owner.isNone()
                    && !existing.owner().isNone()
                    && !existing.owner().equals(owner);
            return switch (isForeign && draft.has(OWN_EPHEMERALS) ? IfExists.FAIL : create.ifExists()) {
                case KEEP ->
                    draft.isAllowedByAcl(Permission.READ, existing)
                            ? new Result.Created(path.value(), existing.stat(), CreateOutcome.KEPT)
                            : failure(Rejection.noAuth(Permission.READ, path));
                case SET_DATA -> setData(path, existing);
                case FAIL -> failure(Rejection.of(ErrorCode.NODE_EXISTS));
            };
        }

        private Result setData(ZnodePath path, Znode existing) {
            if (!draft.isAllowedByAcl(Permission.WRITE, existing)) {
                return failure(Rejection.noAuth(Permission.WRITE, path));
            }
            Rejection rejection = QuotaCheck.rejectionOfData(draft, path, existing, create.data());
            if (rejection != null) {
                return failure(rejection);
            }
            Znode written = draft.setData(path, create.data());
            // A caller that asks for a container keeps it.
            Znode znode =
                    create.mode().kind() == NodeKind.CONTAINER ? written : Containers.afterWrite(draft, path, written);
            return new Result.Created(path.value(), znode.stat(), CreateOutcome.DATA_SET);
        }

        private Result failure(Rejection rejection) {
            return rejection.at(draft, create.path());
        }

        private Rejection noPath() {
            return Rejection.of(ErrorCode.BAD_ARGUMENTS, "'" + create.path() + "' is not the path of a znode");
        }

        /** The suffix of a sequential znode, padded to ten digits so that names sort by number up to 9,999,999,999. */
        private static String number(long createCount) {
            String digits = Long.toString(createCount);
            return "0".repeat(Math.max(0, NUMBER_DIGITS_MIN - digits.length())) + digits;
        }
    }
}
