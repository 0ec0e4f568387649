package io.grove.server.longpoll;

import io.grove.api.internal.lock.LockNote;
import io.grove.command.Command;
import io.grove.machine.MachineState;
import io.grove.server.request.Credential;
import io.grove.tree.Acl;
import io.grove.tree.CreateMode;
import io.grove.tree.SessionId;
import io.grove.tree.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.OptionalLong;

/**
 * What a {@code Lock} call requests.
 *
 * @param session the owner of the contender
 * @param queue the path of the lock
 * @param recipe determines the name and the data of the contender's znode
 * @param note the number of permits, and the client's value to store in the contender
 * @param acl the ACL of the new znodes
 * @param afterZxid identifies the acquisition: no contender is created if the session has lost one since this zxid
 */
public record LockClaim(
        Credential session, ZnodePath queue, Recipe recipe, LockNote note, Acl acl, OptionalLong afterZxid) {
    /** A claim of a client that does not identify its acquisitions. */
    public LockClaim(Credential session, ZnodePath queue, Recipe recipe, LockNote note, Acl acl) {
        this(session, queue, recipe, note, acl, OptionalLong.empty());
    }

    /** The same claim, for the acquisition that began at this zxid. */
    public LockClaim after(long zxid) {
        return new LockClaim(session, queue, recipe, note, acl, OptionalLong.of(zxid));
    }

    /** The command that adds the contender to the queue. */
    public Command.Create creation() {
        return new Command.Create(
                queue.child(recipe.prefix()).value(),
                data(),
                CreateMode.EPHEMERAL_SEQUENTIAL,
                SessionId.NONE,
                0,
                acl,
                Command.IfExists.FAIL,
                recipe.parents());
    }

    private byte[] data() {
        return recipe == Recipe.LOCK ? note.data() : note.name().getBytes(StandardCharsets.UTF_8);
    }

    /** Whether an existing contender was created for the same request, by a member of any release. */
    boolean matches(OwnContender contender) {
        byte[] data = contender.znode().data();
        return contender.path().name().startsWith(recipe.prefix())
                && (recipe == Recipe.LOCK ? LockNote.of(data).equals(note) : Arrays.equals(data, data()));
    }

    /** Whether the session already has a contender in the queue, so that a call only waits. */
    public boolean isQueued(MachineState state) {
        return OwnContender.find(state, session.sessionId(), queue, any -> true).isPresent();
    }
}
