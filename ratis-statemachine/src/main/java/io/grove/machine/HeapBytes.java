package io.grove.machine;

import io.grove.access.AccessTable;
import io.grove.access.Tenant;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.Explanation;
import io.grove.command.MoveEdit;
import io.grove.command.Result;
import io.grove.session.ContenderChanges;
import io.grove.session.RecordedWrite;
import io.grove.session.Session;
import io.grove.tree.Acl;
import io.grove.tree.AclEntry;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.NodeKind;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import io.grove.tree.ZnodeTree;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Conservative (high) estimates of the heap sizes of the parts of a state. The constants are those of a 64-bit JVM with
 * compressed references and the G1 collector. Objects that several parts share count for each of them.
 */
public final class HeapBytes {
    /** A znode, the metadata of its last write, and its entry in its parent's child table. */
    private static final int ZNODE = 104;

    /** A znode's child table, without the children's entries. */
    static final long PARENT = 152;

    /** The attributes object of a znode that cannot share the default attributes. */
    private static final int ATTRIBUTES = 40;

    /** An entry in an index of paths: the ephemerals of a session, the znodes that expire, the quotas. */
    private static final int INDEXED = 160;

    /** An entry of the policy, with its index entry. */
    private static final int POLICY_ENTRY = 240;

    private static final int LIST = 56;
    private static final int LIST_ENTRY = 56;
    private static final int SESSION = 512;
    private static final int RECORDED = 72;
    private static final int RESULT = 24;
    private static final int STAT = 104;
    private static final int STRING = 24;

    /** The header of an array, and its average padding. */
    private static final int ARRAY = 20;

    /** The least that a znode takes in addition to its name and data. */
    public static final int ZNODE_OVERHEAD_MIN = ZNODE + STRING + ARRAY;

    /** The collector gives whole regions to an array of half a region or more. No region is smaller than this. */
    private static final int REGION = 1 << 20;

    /** The maximum number of digits that a sequential znode adds to its name. */
    private static final int DIGITS_MAX = 19;

    /**
     * The most heap that the results of a commit's reads can take. A one-character child name costs 49 bytes of heap,
     * but counts as 1 towards the limit on those reads.
     */
    private static final long READS_MAX = 50L * ReadHandler.BYTES_MAX;

    /** An entry of {@link ContenderChanges}. */
    private static final long LISTED_QUEUE = 32;

    private static final long EXPLANATION_MAX = RESULT
            + LIST
            + STRING
            + ARRAY
            + Character.BYTES * Explanation.SHORT_CHARS_MAX
            + Explanation.SHORT_FACTS_MAX * (RESULT + 2 * (STRING + ARRAY));

    private HeapBytes() {}

    static long ofZnode(ZnodePath path, Znode znode) {
        return ofZnode(path, znode.kind(), znode.acl(), znode.data());
    }

    /** A znode without its children. */
    public static long ofZnode(ZnodePath path, NodeKind kind, Acl acl, byte @Nullable [] data) {
        String text = path.value();
        long bytes = ZNODE + ofText(text, text.lastIndexOf('/') + 1) + ofData(data);
        if (kind != NodeKind.PERSISTENT) {
            bytes += ATTRIBUTES + INDEXED + ofText(text, 0);
        }
        return bytes + ofAcl(acl);
    }

    static long ofData(byte @Nullable [] data) {
        return data == null ? 0 : ofArray(data.length);
    }

    static long ofAcl(Acl acl) {
        if (acl.isOpen()) {
            return 0;
        }
        long bytes = ATTRIBUTES + LIST;
        for (AclEntry entry : acl.entries()) {
            bytes += ofEntry(entry.identity());
        }
        return bytes;
    }

    private static long ofEntry(Identity identity) {
        return LIST_ENTRY + ofText(identity.scheme(), 0) + ofText(identity.id(), 0);
    }

    /** A lower bound for the heap that a tenant's znodes need. */
    public static long ofTenantMin(Tenant tenant, ZnodeTree tree) {
        return tenant.bytesIn(tree) + tenant.znodesIn(tree) * ZNODE_OVERHEAD_MIN;
    }

    static long ofQuota(ZnodePath path) {
        return INDEXED + ofText(path.value(), 0);
    }

    static long ofAccess(AccessTable table) {
        return table.entries() * POLICY_ENTRY + Character.BYTES * table.size();
    }

    /** The heap size of a session, without its recorded write results. */
    static long ofSession(Command.OpenSession terms) {
        long bytes = SESSION + ofText(terms.clientName(), 0);
        for (Map.Entry<String, String> label : terms.labels().entrySet()) {
            bytes += LIST_ENTRY + ofText(label.getKey(), 0) + ofText(label.getValue(), 0);
        }
        return bytes;
    }

    /** All results that a session remembers. */
    public static long ofResults(Session session) {
        long bytes = 0;
        for (RecordedWrite write : session.window().recorded().toList()) {
            bytes += ofRecorded(write);
        }
        return bytes;
    }

    /** The queues that a session lists. */
    static long ofContenders(ContenderChanges contenders) {
        return contenders.isReplicated() ? LISTED_QUEUE * contenders.queues().size() : 0;
    }

    /** A result that a session remembers, with its explanation. */
    public static long ofRecorded(RecordedWrite write) {
        long bytes = ofRecorded(write.result());
        Explanation explanation = write.explanation();
        if (write.result() instanceof Result.Failure && !explanation.equals(Explanation.NONE)) {
            bytes += RESULT + LIST + ofText(explanation.text(), 0);
            for (Explanation.Fact fact : explanation.facts()) {
                bytes += RESULT + ofText(fact.name(), 0) + ofText(fact.value(), 0);
            }
        }
        return bytes;
    }

    /** A result that a session remembers, without its explanation. */
    public static long ofRecorded(Result result) {
        return RECORDED + ofResult(result);
    }

    private static long ofResult(Result result) {
        return switch (result) {
            case Result.DataSet _, Result.AclSet _, Result.StatRead _ -> RESULT + STAT;
            case Result.Added _ -> RESULT + Long.BYTES + STAT;
            case Result.Created created -> RESULT + STAT + ofText(created.path(), 0);
            case Result.Failure failure -> RESULT + ofText(failure.path(), 0);
            case Result.DataRead read -> RESULT + STAT + ofData(read.data());
            case Result.ChildrenRead read -> {
                long names = read.names().stream()
                        .mapToLong(name -> Integer.BYTES + ofText(name, 0))
                        .sum();
                yield RESULT + STAT + LIST + names;
            }
            case Result.Committed committed ->
                LIST
                        + committed.results().stream()
                                .mapToLong(HeapBytes::ofResult)
                                .sum();
            case Result.SessionAttached _ -> 2 * RESULT;
            case Result.Deleted _, Result.TreeDeleted _, Result.Accepted _, Result.Checked _, Result.Done _ -> RESULT;
        };
    }

    /** The most that a command can add to the footprint of any state, excluding the policy, which has its own limit. */
    public static long growthMax(CommandEnvelope envelope) {
        return contentMax(envelope) + recordedMax(envelope.command()) + EXPLANATION_MAX;
    }

    /** The largest result of a command, without its explanation. */
    public static long recordedMax(Command command) {
        return RECORDED + LIST + resultMax(command);
    }

    /** Like {@link #growthMax}, but without the command's result, which its session soon forgets. */
    public static long contentMax(CommandEnvelope envelope) {
        return Dispatch.growthMax(envelope.command(), envelope.caller());
    }

    static long editsMax(List<MoveEdit> edits) {
        return edits.stream().mapToLong(HeapBytes::editMax).sum();
    }

    private static long editMax(MoveEdit edit) {
        return switch (edit) {
            case MoveEdit.PutZnode put ->
                PARENT + ofZnode(put.path(), put.stat().kind(), put.acl(), put.data());
            case MoveEdit.PutSession put -> ofSession(put.terms());
            case MoveEdit.PutQuota put -> ofQuota(put.path());
            case MoveEdit.RemoveZnode _, MoveEdit.RemoveSession _ -> 0;
        };
    }

    static long createdMax(Command.Create create, Caller caller) {
        long znodes = create.parents() == Command.CreateParents.NO
                ? 1
                : create.path().chars().filter(next -> next == '/').count();
        long each = ZNODE + PARENT + ATTRIBUTES + INDEXED + 2 * pathMax(create) + aclMax(create.acl(), caller);
        return znodes * each + ofData(create.data()) + (create.mode().isEphemeral() ? LISTED_QUEUE : 0);
    }

    /**
     * The largest size of the stored ACL, in which each {@code auth} entry expands to one entry per identity of the
     * caller.
     */
    static long aclMax(Acl acl, Caller caller) {
        if (acl.isOpen()) {
            return 0;
        }
        long replaced = acl.entries().stream()
                .filter(entry -> entry.identity().scheme().equals(Identity.AUTH))
                .count();
        return ofAcl(acl)
                + replaced
                        * caller.identities().stream()
                                .mapToLong(HeapBytes::ofEntry)
                                .sum();
    }

    private static long resultMax(Command command) {
        if (command instanceof Command.Multi multi) {
            long bytes =
                    multi.operations().stream().mapToLong(HeapBytes::resultMax).sum();
            return bytes + (multi.operations().stream().anyMatch(HeapBytes::returnsContent) ? READS_MAX : 0);
        }
        return RESULT + STAT + LIST + pathMax(command);
    }

    /** Whether the operation's result can contain more than a Stat and a path. */
    private static boolean returnsContent(Command.Operation operation) {
        return switch (operation) {
            case Command.ReadData _, Command.ReadChildren _ -> true;
            case Command.Create _, Command.Delete _, Command.DeleteTree _, Command.SetData _, Command.Add _ -> false;
            case Command.Check _, Command.CheckNotExists _, Command.ReadStat _ -> false;
        };
    }

    private static long pathMax(Command command) {
        return STRING + ofArray(Character.BYTES * (command.target().length() + (long) DIGITS_MAX));
    }

    /**
     * The size of a string with the text from this position on: one byte per character if all are Latin-1, otherwise
     * two.
     */
    private static long ofText(String text, int from) {
        int bits = 0;
        for (int i = from; i < text.length(); i++) {
            bits |= text.charAt(i);
        }
        long length = (long) text.length() - from;
        return STRING + ofArray(bits >> Byte.SIZE == 0 ? length : Character.BYTES * length);
    }

    private static long ofArray(long length) {
        long bytes = ARRAY + length;
        return bytes < REGION / 2 ? bytes : (bytes + REGION - 1) / REGION * REGION;
    }
}
