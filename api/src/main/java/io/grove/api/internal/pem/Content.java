package io.grove.api.internal.pem;

import io.grove.api.internal.text.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1InputStream;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.util.encoders.DecoderException;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;
import org.jspecify.annotations.Nullable;

/**
 * The certificates and keys in a file. The file is read only once, because it may be a pipe or be replaced.
 *
 * @param text the decoded file; null if it is not UTF-8 text
 * @param blocks the PEM blocks, or the whole file as one block if it is DER
 */
record Content(Path file, byte[] bytes, @Nullable String text, List<PemObject> blocks) {
    /** The size limit of a certificate or key file: far larger than a bundle of all public CAs. */
    private static final int BYTES_MAX = 16 << 20;

    private static final int PKCS12_VERSION = 3;

    /** The start of a PEM block that is not commented out. */
    private static final Pattern BEGIN = Pattern.compile("^[^#\\n]*?-BEGIN ", Pattern.MULTILINE);

    static Content read(Path file) throws PemException {
        byte[] bytes = bytesOf(file);
        String text;
        try {
            text = SavedText.of(bytes);
        } catch (IOException _) {
            return new Content(file, bytes, null, derBlock(bytes));
        }
        // After `cat` of several files, each part can begin with a byte order mark.
        return new Content(file, bytes, text, pemBlocks(file, text.replace("\uFEFF", "")));
    }

    static byte[] bytesOf(Path file) throws PemException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) {
                throw new PemException(file + " is larger than 16 MiB, too large for a certificate or key file", null);
            }
            return bytes;
        } catch (NoSuchFileException e) {
            throw new PemException(file + " does not exist", e);
        } catch (AccessDeniedException e) {
            throw new PemException(file + " is not readable by this user", e);
        } catch (IOException e) {
            throw new PemException(file + " can't be read: " + e.getMessage(), e);
        }
    }

    private static List<PemObject> pemBlocks(Path file, String text) throws PemException {
        List<PemObject> blocks = new ArrayList<>();
        try (PemReader reader = new PemReader(new StringReader(text))) {
            for (PemObject block = reader.readPemObject(); block != null; block = reader.readPemObject()) {
                blocks.add(block);
            }
        } catch (IOException | DecoderException e) {
            throw new PemException(file + " has a PEM block that is truncated or damaged", e);
        }
        // The reader silently skips a block that does not begin its line, as after `cat` of files without a final
        // newline.
        if (BEGIN.matcher(text).results().count() > blocks.size()) {
            throw new PemException(file + " has a PEM block whose -----BEGIN line is not a line of its own", null);
        }
        return blocks;
    }

    /** Gives a DER file the label that it would have in PEM; empty for a key store and for other bytes. */
    private static List<PemObject> derBlock(byte[] bytes) {
        ASN1Encodable[] parts;
        try (ASN1InputStream in = new ASN1InputStream(bytes)) {
            parts = in.readObject() instanceof ASN1Sequence sequence ? sequence.toArray() : new ASN1Encodable[0];
        } catch (IOException | RuntimeException _) {
            return List.of();
        }
        if (parts.length < 2) {
            return List.of();
        }
        return switch (parts[0]) {
            case ASN1ObjectIdentifier _ -> List.of(new PemObject("PKCS7", bytes));
            case ASN1Sequence _ ->
                List.of(new PemObject(parts[1] instanceof ASN1Sequence ? "CERTIFICATE" : EncryptedKey.LABEL, bytes));
            case ASN1Integer version
            when !version.hasValue(PKCS12_VERSION) -> List.of(new PemObject("PRIVATE KEY", bytes));
            default -> List.of();
        };
    }

    /** Whether the file can only be a key store, because it is neither text nor a DER certificate or key. */
    boolean isStore() {
        return text == null && blocks.isEmpty();
    }

    /** The blocks whose label matches. */
    List<PemObject> blocks(String labels) {
        return blocks.stream().filter(block -> block.getType().matches(labels)).toList();
    }

    /** Describes what the file contains instead of what was expected. Never quotes the file, which may be secret. */
    String description() {
        if (text != null && text.isBlank()) {
            return "it is empty";
        } else if (text != null && text.strip().startsWith("LS0tLS1CRUdJTi")) {
            return "it is Base64-encoded, as in a Kubernetes secret; decode it with 'base64 -d'";
        } else if (!blocks(".*CERTIFICATE REQUEST").isEmpty()) {
            return "it contains a certificate signing request, which a CA has yet to sign";
        } else if (!blocks("OPENSSH PRIVATE KEY").isEmpty()) {
            return "it contains a key in OpenSSH format; convert it with 'ssh-keygen -p -m PKCS8'";
        } else if (!blocks(".*PUBLIC KEY").isEmpty()) {
            return "it contains a public key";
        }
        return "nothing in it can be read as PEM, DER, PKCS #12 or JKS";
    }
}
