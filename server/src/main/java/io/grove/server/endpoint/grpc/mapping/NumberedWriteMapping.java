package io.grove.server.endpoint.grpc.mapping;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.grove.api.v1.Response;
import io.grove.api.v1.WriteRequest;
import io.grove.api.v1.WriteResponse;
import io.grove.server.request.Credential;
import io.grove.server.request.Operation;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;

/**
 * Converts the messages of {@code SessionService.Write}. Its operations and results have the same field names as those
 * of a session stream, so the rows of {@link Operations} convert them.
 */
public final class NumberedWriteMapping {
    private static final OneofDescriptor OPERATION =
            WriteRequest.getDescriptor().getOneofs().getFirst();
    private static final OneofDescriptor RESULT =
            WriteResponse.getDescriptor().getOneofs().getFirst();

    private final WriteRequest message;
    private final io.grove.api.v1.Request onStream;

    /** The mapping for one call. */
    public NumberedWriteMapping(WriteRequest message) {
        this.message = message;
        io.grove.api.v1.Request.Builder request =
                io.grove.api.v1.Request.newBuilder().setWriteNumber(message.getWriteNumber());
        FieldDescriptor field = message.getOneofFieldDescriptor(OPERATION);
        if (field != null) {
            request.setField(request.getDescriptorForType().findFieldByName(field.getName()), message.getField(field));
        }
        this.onStream = request.setUnknownFields(message.getUnknownFields()).build();
    }

    public Operation operation() {
        return RequestMapping.operation(onStream);
    }

    /** Throws {@link RejectedException} if the request is invalid. */
    public Request.Write request() {
        Credential session = FieldMapping.credential(message.hasSession(), message.getSession());
        Request request = RequestMapping.request(onStream);
        if (request instanceof Request.Malformed malformed) {
            throw new RejectedException(malformed.rejection());
        }
        Request.Write write = (Request.Write) request;
        if (write.turnWatch() != null) {
            throw RejectedException.badArguments("turn is only for a create request on a session stream");
        }
        return new Request.Write(write.command(), session, null, message.getWriteNumber());
    }

    public WriteResponse.Builder response(ServerResponse reply) {
        Response result = ReplyMapping.response(0, operation(), reply);
        WriteResponse.Builder response = WriteResponse.newBuilder();
        for (FieldDescriptor field : RESULT.getFields()) {
            FieldDescriptor same = Response.getDescriptor().findFieldByName(field.getName());
            if (result.hasField(same)) {
                response.setField(field, result.getField(same));
            }
        }
        return response;
    }
}
