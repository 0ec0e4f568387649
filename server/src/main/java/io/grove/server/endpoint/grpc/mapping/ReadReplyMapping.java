package io.grove.server.endpoint.grpc.mapping;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grove.api.v1.BatchReadResponse;
import io.grove.api.v1.BatchReadResult;
import io.grove.api.v1.Child;
import io.grove.api.v1.CountDescendantsResponse;
import io.grove.api.v1.ExistsResponse;
import io.grove.api.v1.GetAclResponse;
import io.grove.api.v1.GetQuotaResponse;
import io.grove.api.v1.GetResponse;
import io.grove.api.v1.ListChildrenResponse;
import io.grove.api.v1.ListEphemeralsResponse;
import io.grove.api.v1.ListQuotasResponse;
import io.grove.api.v1.QuotaUsage;
import io.grove.api.v1.ScanResponse;
import io.grove.api.v1.ScannedNode;
import io.grove.server.request.Reply;

/** Converts replies to reads to the public protocol. */
public final class ReadReplyMapping {
    private ReadReplyMapping() {}

    static ExistsResponse.Builder exists(Reply.Existence existence) {
        ExistsResponse.Builder response = ExistsResponse.newBuilder();
        io.grove.tree.Stat stat = existence.stat();
        return stat == null ? response : response.setStat(StatMapping.toProto(stat));
    }

    static GetResponse.Builder get(Reply.Node node) {
        GetResponse.Builder response = GetResponse.newBuilder().setStat(StatMapping.toProto(node.stat()));
        byte[] data = node.data();
        return data == null ? response : response.setData(bytes(data));
    }

    static ListChildrenResponse.Builder listChildren(Reply.Children children) {
        ListChildrenResponse.Builder response = ListChildrenResponse.newBuilder()
                .addAllNames(children.names())
                .setNextPageToken(children.nextPageToken())
                .setStat(StatMapping.toProto(children.stat()));
        children.children().forEach(child -> response.addChildren(child(child)));
        return response;
    }

    private static Child.Builder child(Reply.Child child) {
        Child.Builder builder = Child.newBuilder().setName(child.name()).setStat(StatMapping.toProto(child.stat()));
        byte[] data = child.data();
        return data == null ? builder : builder.setData(bytes(data));
    }

    public static ScanResponse.Builder scan(Reply.Scanned scanned) {
        ScanResponse.Builder response = ScanResponse.newBuilder().setNextPageToken(scanned.nextPageToken());
        scanned.nodes().forEach(node -> response.addNodes(node(node)));
        return response;
    }

    private static ScannedNode.Builder node(Reply.ScannedNode node) {
        ScannedNode.Builder builder =
                ScannedNode.newBuilder().setPath(node.path().value()).setStat(StatMapping.toProto(node.stat()));
        byte[] data = node.data();
        return data == null ? builder : builder.setData(bytes(data));
    }

    static ListEphemeralsResponse.Builder listEphemerals(Reply.Ephemerals ephemerals) {
        ListEphemeralsResponse.Builder response =
                ListEphemeralsResponse.newBuilder().setNextPageToken(ephemerals.nextPageToken());
        ephemerals.paths().forEach(path -> response.addPaths(path.value()));
        return response;
    }

    static CountDescendantsResponse.Builder countDescendants(Reply.Descendants count) {
        return CountDescendantsResponse.newBuilder()
                .setDescendants(count.descendants())
                .setDataBytes(count.dataBytes())
                .setStat(StatMapping.toProto(count.stat()));
    }

    static GetAclResponse.Builder getAcl(Reply.AccessList list) {
        return GetAclResponse.newBuilder()
                .setAcl(AclMapping.toProto(list.acl()))
                .setStat(StatMapping.toProto(list.stat()));
    }

    static GetQuotaResponse.Builder getQuota(Reply.QuotaUsage usage) {
        return GetQuotaResponse.newBuilder().setUsage(quotaUsage(usage));
    }

    static ListQuotasResponse.Builder listQuotas(Reply.Quotas quotas) {
        ListQuotasResponse.Builder response = ListQuotasResponse.newBuilder().setNextPageToken(quotas.nextPageToken());
        quotas.usages().forEach(usage -> response.addQuotas(quotaUsage(usage)));
        return response;
    }

    private static QuotaUsage.Builder quotaUsage(Reply.QuotaUsage usage) {
        return QuotaUsage.newBuilder()
                .setPath(usage.path().value())
                .setQuota(QuotaMapping.toProto(usage.quota()))
                .setCount(usage.count())
                .setBytes(usage.bytes());
    }

    static BatchReadResponse.Builder batchRead(Reply.Batch batch) {
        BatchReadResponse.Builder response = BatchReadResponse.newBuilder();
        batch.replies().forEach(reply -> response.addResults(result(reply)));
        return response;
    }

    private static BatchReadResult result(Reply reply) {
        BatchReadResult.Builder result = BatchReadResult.newBuilder();
        switch (reply) {
            case Reply.Rejection rejection -> result.setError(ErrorMapping.toError(rejection));
            case Reply.Existence existence -> result.setExists(exists(existence));
            case Reply.Node node -> result.setGet(get(node));
            case Reply.Children children -> result.setListChildren(listChildren(children));
            case Reply.AccessList list -> result.setGetAcl(getAcl(list));
            case Reply.Descendants count -> result.setCountDescendants(countDescendants(count));
            case Reply.Written _, Reply.Scanned _, Reply.QuotaUsage _, Reply.Quotas _ -> throw notInBatch(reply);
            case Reply.Ephemerals _, Reply.Sessions _, Reply.Batch _, Reply.CallerKnown _ -> throw notInBatch(reply);
            case Reply.Authenticated _, Reply.Policy _, Reply.Decided _, Reply.Synced _ -> throw notInBatch(reply);
            case Reply.WatchAdded _, Reply.WatchFound _, Reply.WatchesRemoved _ -> throw notInBatch(reply);
            case Reply.SessionOpened _, Reply.KeptAlive _, Reply.Contender _ -> throw notInBatch(reply);
            case Reply.Unlocked _, Reply.Holders _, Reply.Polled _, Reply.SessionClosed _ -> throw notInBatch(reply);
        }
        return result.build();
    }

    private static IllegalStateException notInBatch(Reply reply) {
        return new IllegalStateException("not a reply within a batch: " + reply);
    }

    /** The data of znodes is never changed in place, so it need not be copied. */
    private static ByteString bytes(byte[] data) {
        return UnsafeByteOperations.unsafeWrap(data);
    }
}
