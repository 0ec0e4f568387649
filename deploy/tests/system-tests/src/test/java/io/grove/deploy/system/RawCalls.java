package io.grove.deploy.system;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.ErrorInfo;
import io.grove.ensemble.MemberPorts;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.StatusProto;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sends bytes to the ports of a member, each time on a new connection, which stays open until this object is closed. An
 * outcome is {@link #OK}, the reason of a typed error, or {@link #DISCONNECTED}. Thread-safe.
 */
final class RawCalls implements AutoCloseable {
    static final String OK = "OK";
    static final String DISCONNECTED = "DISCONNECTED";

    private static final Pattern REASON = Pattern.compile("\"reason\":\"(\\w+)\"");
    private static final Pattern TOKEN = Pattern.compile("\"token\":\"([^\"]*)\"");
    private static final int FRAME_BYTES = 16 << 10;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;

    private static final MethodDescriptor.Marshaller<ByteString> BYTES = new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(ByteString message) {
            return message.newInput();
        }

        @Override
        public ByteString parse(InputStream response) {
            return ByteString.EMPTY;
        }
    };

    private final MemberPorts member;
    private final Queue<ManagedChannel> channels = new ConcurrentLinkedQueue<>();
    private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();

    RawCalls(MemberPorts member) {
        this.member = member;
    }

    private ManagedChannel channel() {
        ManagedChannel channel = NettyChannelBuilder.forAddress(member.host(), member.client())
                .usePlaintext()
                .disableRetry()
                .directExecutor()
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .build();
        channels.add(channel);
        return channel;
    }

    /** Makes a gRPC call with one message. */
    String grpc(String method, ByteString message) {
        return grpc(method, List.of(message));
    }

    /** Makes a gRPC call with several messages. All but the first are sent after the first response. */
    String grpc(String method, List<ByteString> messages) {
        ClientCall<ByteString, ByteString> call = channel()
                .newCall(
                        MethodDescriptor.newBuilder(BYTES, BYTES)
                                .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                                .setFullMethodName(method)
                                .build(),
                        CallOptions.DEFAULT);
        CompletableFuture<String> outcome = new CompletableFuture<>();
        call.start(
                new ClientCall.Listener<>() {
                    private int received;

                    @Override
                    public void onMessage(ByteString response) {
                        if (++received == 1) {
                            messages.subList(1, messages.size()).forEach(call::sendMessage);
                        }
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        outcome.complete(outcome(status, trailers));
                    }
                },
                new Metadata());
        call.sendMessage(messages.get(0));
        if (messages.size() == 1) {
            call.halfClose();
        }
        call.request(Integer.MAX_VALUE);
        return outcome.join();
    }

    private static String outcome(Status status, Metadata trailers) {
        com.google.rpc.Status details = StatusProto.fromStatusAndTrailers(status, trailers);
        if (details.getDetailsCount() == 0) {
            return status.getCode() == Status.Code.UNAVAILABLE ? DISCONNECTED : status.isOk() ? OK : status.toString();
        }
        try {
            return details.getDetails(0).unpack(ErrorInfo.class).getReason();
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Makes a JSON call over HTTP/1.1 to the client port or the console. */
    String json(int port, String method, ByteString body) {
        try {
            String headers = "Content-Type: application/json\r\nContent-Length: " + body.size() + "\r\n";
            String directory = "/";
            if (port == member.console()) {
                directory = "/api/call/";
                Matcher token = TOKEN.matcher(http(port, "GET /api/self", "", ByteString.EMPTY));
                headers += "Grove-Console-Token: " + (token.find() ? token.group(1) : "") + "\r\n";
            }
            return outcome(http(port, "POST " + directory + method, headers, body));
        } catch (IOException e) {
            return DISCONNECTED;
        }
    }

    /** Sends a GET request to the console's API. */
    String console(String target) {
        try {
            return outcome(http(member.console(), "GET " + target, "", ByteString.EMPTY));
        } catch (IOException e) {
            return DISCONNECTED;
        }
    }

    /** Sends an HTTP request, and returns the beginning of the response. */
    private String http(int port, String request, String headers, ByteString body) throws IOException {
        Socket socket = connect(port);
        String head = request + " HTTP/1.1\r\nHost: 127.0.0.1:" + port + "\r\nConnection: close\r\n" + headers;
        ByteString.copyFromUtf8(head + "\r\n").concat(body).writeTo(socket.getOutputStream());
        return new String(socket.getInputStream().readNBytes(FRAME_BYTES), UTF_8);
    }

    private static String outcome(String response) {
        Matcher reason = REASON.matcher(response);
        if (response.startsWith("HTTP/1.1 200")) {
            return OK;
        }
        return reason.find() ? reason.group(1) : response.isEmpty() ? DISCONNECTED : response;
    }

    /** Starts HTTP/2 calls with the same data each, and reads no response. */
    String unread(String method, String type, int calls, ByteString data, boolean isComplete) {
        ByteString head = Wire.headers(
                ":method",
                "POST",
                ":scheme",
                "http",
                ":path",
                "/" + method,
                ":authority",
                member.host(),
                "content-type",
                type,
                "te",
                "trailers",
                "grpc-encoding",
                "gzip");
        try {
            Socket socket = connect(member.client());
            ByteString.Output frames = ByteString.newOutput();
            frames.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(UTF_8));
            Wire.http2(Wire.HTTP2_SETTINGS, 0, 0, ByteString.EMPTY).writeTo(frames);
            for (int stream = 1; stream < 2 * calls; stream += 2) {
                Wire.http2(Wire.HTTP2_HEADERS, END_HEADERS, stream, head).writeTo(frames);
                for (int at = 0; at < data.size(); at += FRAME_BYTES) {
                    int end = Math.min(data.size(), at + FRAME_BYTES);
                    int flags = isComplete && end == data.size() ? END_STREAM : 0;
                    Wire.http2(Wire.HTTP2_DATA, flags, stream, data.substring(at, end))
                            .writeTo(frames);
                }
                if (frames.size() > FRAME_BYTES) {
                    frames.writeTo(socket.getOutputStream());
                    frames.reset();
                }
            }
            frames.writeTo(socket.getOutputStream());
            awaitPing(socket);
            return OK;
        } catch (IOException e) {
            return DISCONNECTED;
        }
    }

    /**
     * Sends an HTTP/2 ping and waits for its acknowledgement, which proves that the member has read all earlier frames.
     * No flow control window is opened for responses.
     */
    private static void awaitPing(Socket socket) throws IOException {
        int ping = 6;
        Wire.http2(ping, 0, 0, Wire.jute(0L)).writeTo(socket.getOutputStream());
        DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        int head;
        do {
            head = in.readInt();
            in.skipNBytes(1 + Integer.BYTES + (head >>> Byte.SIZE));
        } while ((head & 0xff) != ping);
    }

    /** Opens a connection with a new ZooKeeper session. */
    Socket zookeeperSession() throws IOException {
        Socket socket = connect(member.zookeeper());
        Wire.sized(Wire.jute(0, 0L, 60_000, 0L, Wire.sized(ByteString.copyFrom(new byte[16])), false))
                .writeTo(socket.getOutputStream());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        in.skipNBytes(in.readInt());
        return socket;
    }

    /** Sends a ZooKeeper request, and reads only the response header. */
    String zookeeper(int operation, ByteString body) {
        try {
            Socket socket = zookeeperSession();
            Wire.sized(Wire.jute(1, operation, body)).writeTo(socket.getOutputStream());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            in.skipNBytes(Integer.BYTES + Integer.BYTES + Long.BYTES);
            int error = in.readInt();
            return error == 0 ? OK : "ERROR " + error;
        } catch (IOException e) {
            return DISCONNECTED;
        }
    }

    private Socket connect(int port) throws IOException {
        Socket socket = new Socket(member.host(), port);
        socket.setTcpNoDelay(true);
        sockets.add(socket);
        return socket;
    }

    @Override
    public void close() throws IOException {
        channels.forEach(ManagedChannel::shutdownNow);
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
