package io.grove.server.endpoint.grpc.mapping;

import io.grove.api.internal.lock.LockNote;
import io.grove.api.v1.GetHoldersRequest;
import io.grove.api.v1.GetHoldersResponse;
import io.grove.api.v1.LockRecipe;
import io.grove.api.v1.LockRequest;
import io.grove.api.v1.LockResponse;
import io.grove.api.v1.UnlockRequest;
import io.grove.server.longpoll.LockClaim;
import io.grove.server.longpoll.Recipe;
import io.grove.server.request.Query;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.tree.Acl;
import io.grove.tree.ZnodePath;

/** Converts the messages of the lock service. Throws {@link RejectedException} for invalid requests. */
public final class LockMapping {
    private static final int PERMITS_MAX = 1_000;
    private static final int VALUE_BYTES_MAX = 1_000;

    private LockMapping() {}

    public static LockClaim claim(LockRequest request) {
        Recipe recipe = recipe(request.getRecipe());
        int permits = request.getPermits();
        if (permits < 0 || permits > PERMITS_MAX) {
            throw RejectedException.badArguments("permits is " + permits + ", but must be 0 to " + PERMITS_MAX);
        }
        if (permits > 1 && recipe != Recipe.LOCK) {
            throw RejectedException.badArguments("only LOCK_RECIPE_LOCK can have more than one permit");
        }
        int valueBytes = request.getValueBytes().size();
        if (valueBytes > VALUE_BYTES_MAX) {
            throw new RejectedException(Reply.Rejection.tooLarge("the value", valueBytes, VALUE_BYTES_MAX));
        }
        if (request.getAfterZxid() < 0) {
            throw RejectedException.badArguments("after_zxid is negative");
        }
        LockClaim claim = new LockClaim(
                FieldMapping.credential(request.hasSession(), request.getSession()),
                queue(request.getPath()),
                recipe,
                new LockNote(Math.max(1, permits), request.getValue()),
                request.hasAcl() ? AclMapping.acl(request.getAcl()) : Acl.OPEN);
        return request.hasAfterZxid() ? claim.after(request.getAfterZxid()) : claim;
    }

    /** The path of a lock. */
    public static ZnodePath queue(String text) {
        if (text.length() > Request.PATH_CHARS_MAX) {
            throw new RejectedException(Reply.Rejection.tooLarge("the path", text.length(), Request.PATH_CHARS_MAX));
        }
        ZnodePath path = FieldMapping.path(text);
        if (path.isRoot()) {
            throw RejectedException.badArguments("the root cannot be the path of a lock");
        }
        return path;
    }

    /**
     * Returns the token of the lock to release. A missing token is rejected, because the unlock would otherwise succeed
     * as if the lock were already released.
     */
    public static long token(UnlockRequest request) {
        if (request.getToken() <= 0) {
            throw RejectedException.badArguments("token is missing or negative");
        }
        return request.getToken();
    }

    private static Recipe recipe(LockRecipe recipe) {
        return switch (recipe) {
            case LOCK_RECIPE_UNSPECIFIED, LOCK_RECIPE_LOCK -> Recipe.LOCK;
            case LOCK_RECIPE_ELECTION -> Recipe.ELECTION;
            case LOCK_RECIPE_CURATOR_LATCH -> Recipe.CURATOR_LATCH;
            case LOCK_RECIPE_KAZOO -> Recipe.KAZOO;
            case UNRECOGNIZED -> throw RejectedException.badArguments("recipe is unknown to this member");
        };
    }

    public static Request.Read holders(GetHoldersRequest request) {
        return new Request.Read(
                new Query.LockHolders(queue(request.getPath())), ReadMapping.UNARY.options(request.getRead()));
    }

    public static LockResponse.Builder toProto(Reply.Contender contender) {
        LockResponse.Builder response =
                LockResponse.newBuilder().setZnode(contender.znode().value());
        return contender.isHolder()
                ? response.setFencingToken(contender.token())
                : response.setWaitingToken(contender.token());
    }

    public static GetHoldersResponse.Builder toProto(Reply.Holders lock) {
        GetHoldersResponse.Builder response = GetHoldersResponse.newBuilder();
        for (Reply.Holder holder : lock.holders()) {
            response.addHoldersBuilder()
                    .setZnode(holder.znode().value())
                    .setFencingToken(holder.stat().czxid())
                    .setSessionId(holder.stat().ephemeralOwner().value())
                    .setValue(holder.value());
        }
        return response;
    }
}
