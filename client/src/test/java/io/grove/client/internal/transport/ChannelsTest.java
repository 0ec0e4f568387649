package io.grove.client.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.client.ClientTls;
import io.grove.client.fake.CertificateDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChannelsTest {
    private static final int P256_HEADER_BYTES = 28;

    @Test
    void filesAreReloadedOnlyWhenTheyHaveChanged(@TempDir Path directory) throws Exception {
        CertificateDirectory certificates = new CertificateDirectory(directory);
        Channels channels = new Channels(ClientTls.trusting(certificates.certificate("ca"))
                .showing(certificates.certificate("client"), certificates.key("client")));

        var first = channels.present();
        assertThat(channels.present()).isNotNull().isSameAs(first);

        certificates.issue("client", "127.0.0.2");
        assertThat(channels.present()).isNotNull().isNotSameAs(first);
    }

    @Test
    void filesAreReadAsMembersReadThem(@TempDir Path directory) throws Exception {
        CertificateDirectory certificates = new CertificateDirectory(directory);
        Path both = directory.resolve("both.pem");
        String text = Files.readString(certificates.key("client")) + "Bag Attributes\n"
                + Files.readString(certificates.certificate("client"));
        Files.writeString(both, "\uFEFF" + text);

        assertThat(new Channels(ClientTls.trusting(both).showing(both, both)).present())
                .isNotNull();
    }

    /** cert-manager and {@code openssl ecparam} write keys without the PKCS #8 wrapper. */
    @Test
    void keyMayHaveTheTraditionalEcFormat(@TempDir Path directory) throws Exception {
        CertificateDirectory certificates = new CertificateDirectory(directory);
        Path key = certificates.key("client");
        String text = Files.readString(key).replaceAll("-----[A-Z ]+-----", "");
        byte[] wrapped = Base64.getMimeDecoder().decode(text);
        byte[] bare = Arrays.copyOfRange(wrapped, P256_HEADER_BYTES, wrapped.length);
        Files.writeString(
                key,
                "-----BEGIN EC PRIVATE KEY-----\n" + Base64.getMimeEncoder().encodeToString(bare)
                        + "\n-----END EC PRIVATE KEY-----\n");

        ClientTls tls =
                ClientTls.trusting(certificates.certificate("ca")).showing(certificates.certificate("client"), key);

        assertThat(new Channels(tls).present()).isNotNull();
    }
}
