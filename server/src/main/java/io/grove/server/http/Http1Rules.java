package io.grove.server.http;

import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultHttpHeaders;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpDecoderConfig;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderNames;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaders;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeadersFactory;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpServerCodec;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpVersion;
import io.grpc.netty.shaded.io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.grpc.netty.shaded.io.netty.handler.codec.http.TooLongHttpLineException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The limits of Netty's codec, and the rules of RFC 9112 for the head of a request that the codec does not check. */
final class Http1Rules {
    /**
     * The size limit of the request line, and of all headers. It is large because percent-encoding multiplies a path's
     * length.
     */
    private static final int HEAD_BYTES_MAX = 32 << 10;

    /** Limits the number of headers, because a short header takes far more memory than its size. */
    private static final int HEADERS_MAX = 200;

    private static final Pattern ABSOLUTE = Pattern.compile("(?is)https?://([^/?#]*)/?(.*)");
    private static final Pattern HOST = Pattern.compile("[\\w.~%!$&'()*+,;=:\\[\\]-]*");
    private static final String CHUNKED = "chunked";

    private static final HttpHeadersFactory FEW_HEADERS = new HttpHeadersFactory() {
        @Override
        public HttpHeaders newHeaders() {
            return new FewHeaders();
        }

        @Override
        public HttpHeaders newEmptyHeaders() {
            return new FewHeaders();
        }
    };

    private Http1Rules() {}

    private static final class FewHeaders extends DefaultHttpHeaders {
        @Override
        public HttpHeaders add(CharSequence name, Object value) {
            if (size() >= HEADERS_MAX) {
                throw new TooLongHttpHeaderException("there are more than " + HEADERS_MAX + " headers");
            }
            return super.add(name, value);
        }
    }

    static HttpServerCodec codec() {
        return new HttpServerCodec(new HttpDecoderConfig()
                .setMaxInitialLineLength(HEAD_BYTES_MAX)
                .setMaxHeaderSize(HEAD_BYTES_MAX)
                .setHeadersFactory(FEW_HEADERS)
                .setTrailersFactory(FEW_HEADERS));
    }

    /** The head as services see it. The host of a target in absolute form replaces the {@code Host} header. */
    static HttpRequestHead request(HttpRequest request) {
        HttpHeaders headers = request.headers();
        Matcher absolute = ABSOLUTE.matcher(request.uri());
        if (!absolute.matches()) {
            return new HttpRequestHead(request.method().name(), request.uri(), name -> value(headers, name));
        }
        String host = absolute.group(1);
        return new HttpRequestHead(
                request.method().name(),
                "/" + absolute.group(2),
                name -> name.equals("host") ? host : value(headers, name));
    }

    private static @Nullable String value(HttpHeaders headers, String name) {
        return headers.contains(name) ? String.join(", ", headers.getAll(name)) : null;
    }

    /** Returns why a head is not a valid request; null if it is valid. */
    static @Nullable HttpRejection rejection(HttpRequest request) {
        if (request.decoderResult().isFailure()) {
            Throwable why = request.decoderResult().cause();
            int status = why instanceof TooLongHttpLineException
                    ? 414
                    : why instanceof TooLongHttpHeaderException ? 431 : 400;
            return new HttpRejection(status, "this is not an HTTP request: " + why.getMessage());
        }
        HttpVersion version = request.protocolVersion();
        if (!version.protocolName().equals("HTTP") || version.majorVersion() != 1) {
            return new HttpRejection(505, "the version is " + version + ", not HTTP/1.1");
        }
        List<String> hosts = request.headers().getAll(HttpHeaderNames.HOST);
        if (hosts.size() > 1 || (hosts.isEmpty() && version.minorVersion() > 0)) {
            return new HttpRejection(400, "a request must have one Host header, not " + hosts.size());
        }
        if (!hosts.isEmpty() && !HOST.matcher(hosts.getFirst()).matches()) {
            return new HttpRejection(400, "the Host header is not a valid host and port");
        }
        String expected = request.headers().get(HttpHeaderNames.EXPECT);
        if (expected != null && !expected.isEmpty() && !expected.equalsIgnoreCase("100-continue")) {
            return new HttpRejection(417, "the only supported Expect header is 100-continue");
        }
        return rejectionOfCodings(request.headers().getAll(HttpHeaderNames.TRANSFER_ENCODING));
    }

    /** If the last coding is not chunked, the end of the body is unknown. */
    private static @Nullable HttpRejection rejectionOfCodings(List<String> headers) {
        String codings = String.join(",", headers).toLowerCase(Locale.ROOT);
        if (headers.isEmpty() || codings.equals(CHUNKED)) {
            return null;
        }
        boolean isEndKnown =
                codings.substring(codings.lastIndexOf(',') + 1).strip().equals(CHUNKED);
        return new HttpRejection(isEndKnown ? 501 : 400, "the transfer-encoding is '" + codings + "', not " + CHUNKED);
    }
}
