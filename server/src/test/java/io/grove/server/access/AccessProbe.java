package io.grove.server.access;

import com.google.protobuf.Descriptors.Descriptor;
import io.grove.api.internal.net.FreePorts;
import io.grove.api.v1.BatchReadOperation;
import io.grove.api.v1.CommitOperation;
import io.grove.api.v1.WatchMode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A request that might reveal something about {@code /top/closed}.
 *
 * @param method the RPC name
 * @param json the request
 * @param outcome what a caller without a grant gets
 */
record AccessProbe(String method, String json, Outcome outcome) {
    enum Outcome {
        /** NO_AUTH. */
        REFUSED,
        /** A response that omits what a caller with the grant sees. */
        FILTERED,
        /** A response that is unrelated to the closed znodes. */
        UNRELATED,
        /** A response that is unrelated to the closed znodes and changes over time. */
        VARYING
    }

    private static final String HISTORICAL_READ = ",'read':{'atZxid':'ZXID'}";

    /**
     * Returns the test requests for an RPC or session request. ZXID stands for a recent zxid, SESSION for another
     * client's session, OWN for the field with the caller's session, and NUMBER for that session's next write number.
     */
    static List<AccessProbe> of(String method, List<String> closedPaths) {
        List<AccessProbe> all = new ArrayList<>();
        for (String request : atAClosedPath(method)) {
            closedPaths.forEach(path -> all.add(
                    new AccessProbe(method, request.replace("{PATH", "{'path':'" + path + "'"), Outcome.REFUSED)));
        }
        rejectedFromAbove(method).forEach(json -> all.add(new AccessProbe(method, json, Outcome.REFUSED)));
        all.addAll(permitted(method));
        return all;
    }

    /** Returns one commit or batch request for each operation type. */
    private static List<String> each(Descriptor operation) {
        return operation.getFields().stream()
                .map(field -> "{'operations':[{'" + field.getJsonName() + "':{PATH}}]}")
                .toList();
    }

    private static List<String> atAClosedPath(String method) {
        return switch (method) {
            case "Get", "Exists", "GetAcl", "GetQuota", "CountDescendants", "Scan", "ListChildren", "GetHolders" ->
                List.of("{PATH}", "{PATH" + HISTORICAL_READ + "}");
            case "Set", "Delete", "DeleteTree" -> List.of("{PATH}", "{PATH,'expectedVersion':'9'}");
            case "Create" ->
                List.of(
                        "{PATH}",
                        "{PATH,'ifExists':'IF_EXISTS_KEEP'}",
                        "{PATH,'ifExists':'IF_EXISTS_SET_DATA'}",
                        "{PATH,'createParents':'CREATE_PARENTS_CONTAINER'}");
            case "SetAcl", "ResetAcl" ->
                List.of("{PATH,'acl':{'entries':[{'identity':{'scheme':'world','id':'anyone'},"
                        + "'permissions':['PERMISSION_READ']}]}}");
            case "Add" -> List.of("{PATH,'delta':'1'}");
            case "SetQuota" -> List.of("{PATH}");
            case "Commit" -> each(CommitOperation.getDescriptor());
            case "BatchRead" -> each(BatchReadOperation.getDescriptor());
            case "Poll" -> List.of("{PATH}", "{PATH,'recursive':true,'fromZxid':'1'}");
            case "Lock" -> List.of("{PATH,OWN}");
            case "Unlock" -> List.of("{PATH,OWN,'token':'1'}");
            case "Write" ->
                Stream.of("create", "delete", "deleteTree", "set", "add", "setQuota")
                        .map(operation -> "{OWN,'writeNumber':NUMBER,'" + operation + "':{PATH}}")
                        .toList();
            case "Watch" -> watches("");
            case "AddWatch" -> watches(",'watchId':'7'");
            case "ChangeAccess" -> List.of("{'edits':[{'setMode':{PATH,'mode':'PATH_MODE_OPEN'}}]}");
            case "CheckAccess" ->
                List.of("{PATH,'permission':'PERMISSION_READ','identities':[{'scheme':'user','id':'insider'}]}");
            default -> List.of();
        };
    }

    private static List<String> watches(String more) {
        return WatchMode.getDescriptor().getValues().stream()
                .filter(mode -> mode.getNumber() != 0)
                .flatMap(mode -> Stream.of("", ",'fromZxid':'1'")
                        .map(from -> "{PATH,'mode':'" + mode.getName() + "'" + from + more + "}"))
                .toList();
    }

    private static List<String> rejectedFromAbove(String method) {
        return switch (method) {
            case "CountDescendants", "GetQuota", "SetQuota" -> List.of("{'path':'/top'}", "{'path':'/'}");
            case "DeleteTree" -> List.of("{'path':'/top'}", "{'path':'/top','limit':1}");
            case "Create" -> List.of("{'path':'/top/closed/x/','mode':'CREATE_MODE_PERSISTENT_SEQUENTIAL'}");
            case "ListChildren" ->
                List.of("{'path':'/top','withData':true}", "{'path':'/top','withStat':true" + HISTORICAL_READ + "}");
            case "Commit" -> List.of("{'operations':[{'deleteTree':{'path':'/top'}}]}");
            case "BatchRead" ->
                List.of(
                        "{'operations':[{'countDescendants':{'path':'/top'}}]}",
                        "{'operations':[{'listChildren':{'path':'/top','withData':true}}]}");
            case "ListEphemerals", "KillSession" -> List.of("{'sessionId':'SESSION'}");
            case "GetAccess", "ListTenants", "ListSessions", "ListAuditRecords", "GetLoad", "Backup", "FinishUpgrade" ->
                List.of("{}");
            case "PromoteMember", "RemoveMember", "TransferLeadership" -> List.of("{'id':'m2'}");
            case "AddMember" -> List.of("{'member':" + member() + "}");
            case "ReplaceMember" -> List.of("{'id':'m1','member':" + member() + "}");
            default -> List.of();
        };
    }

    /** Returns the JSON of a member that has reserved ports but is not running. */
    static String member() {
        return "{'id':'m2','clientAddress':'127.0.0.1:" + Ports.CLIENT + "','peerAddress':'127.0.0.1:" + Ports.PEER
                + "','raftAddress':'127.0.0.1:" + Ports.RAFT + "'}";
    }

    private static final class Ports {
        static final int CLIENT = FreePorts.next();
        static final int PEER = FreePorts.next();
        static final int RAFT = FreePorts.next();

        private Ports() {}
    }

    private static List<AccessProbe> permitted(String method) {
        return switch (method) {
            case "Scan" ->
                all(method, Outcome.FILTERED, "{'path':'/','withData':true}", "{'path':'/top'" + HISTORICAL_READ + "}");
            case "ListQuotas" -> all(method, Outcome.FILTERED, "{'path':'/'}", "{'path':'/top/closed'}");
            case "Get", "ListChildren", "Delete" -> all(method, Outcome.UNRELATED, "{'path':'/top'}");
            case "CheckAccess" ->
                all(
                        method,
                        Outcome.FILTERED,
                        "{'path':'/top/closed/x','permission':'PERMISSION_READ'}",
                        "{'path':'/top/closed/x/y','permission':'PERMISSION_READ'}");
            case "RemoveWatch" -> all(method, Outcome.UNRELATED, "{'ofPath':{'path':'/top/closed/x'}}");
            case "Sync", "WhoAmI", "CloseSession", "KeepAlive", "Heartbeat", "Connect", "ListMembers", "InitEnsemble" ->
                all(method, Outcome.UNRELATED, "{}");
            case "GetStatus", "OpenSession" -> all(method, Outcome.VARYING, "{}");
            case "Authenticate" -> all(method, Outcome.VARYING, "{'scheme':'digest','credential':'YTpi'}");
            default -> List.of();
        };
    }

    private static List<AccessProbe> all(String method, Outcome outcome, String... requests) {
        return Stream.of(requests)
                .map(json -> new AccessProbe(method, json, outcome))
                .toList();
    }
}
