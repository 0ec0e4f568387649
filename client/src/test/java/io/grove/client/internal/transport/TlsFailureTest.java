package io.grove.client.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.client.GroveException.Reason;
import io.grpc.Status;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** TLS failures that only real members or other Java versions report; ClientTlsTest covers the rest. */
class TlsFailureTest {
    @Test
    void plaintextRejectionIsReportedAsATlsFailure() {
        Status rejection = Status.PERMISSION_DENIED.withDescription(
                "Connection closed after GOAWAY. HTTP/2 error code: INADEQUATE_SECURITY (Permission denied as protocol"
                        + " is not secure enough to call), debug data: this port accepts only TLS");

        StreamEnd end = StreamEnd.of(rejection.asRuntimeException());

        assertThat(end.error().reason()).isEqualTo(Reason.TLS_FAILED);
        assertThat(end.error()).hasMessage("uses TLS on this port, but this client is not configured for TLS");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Received fatal alert: %s", "(%1$s) Received fatal alert: %1$s"})
    void alertsAreRecognizedInTheMessagesOfJava17AndJava25(String format) {
        assertThat(TlsFailure.explain(new SSLHandshakeException(format.formatted("certificate_expired"))))
                .isEqualTo("rejects this client's certificate, which has expired");
        assertThat(TlsFailure.explain(new SSLHandshakeException(format.formatted("certificate_required"))))
                .endsWith("TLS version: certificate_required");
    }

    @Test
    void otherRejectionsAreNotTlsFailures() {
        assertThat(StreamEnd.of(Status.PERMISSION_DENIED.asRuntimeException())
                        .error()
                        .reason())
                .isNotEqualTo(Reason.TLS_FAILED);
        assertThat(StreamEnd.of(Status.UNAVAILABLE.asRuntimeException()).error().reason())
                .isEqualTo(Reason.REQUEST_TIMEOUT);
    }
}
