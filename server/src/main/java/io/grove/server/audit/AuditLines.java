package io.grove.server.audit;

import com.google.gson.JsonPrimitive;
import io.grove.api.internal.text.Escapes;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * Encodes records as JSON objects, one per line, into a reused buffer. A typical record causes no allocation. Clients
 * choose most of the strings, so everything that could be read as a line break or a terminal command is escaped. Not
 * thread-safe.
 */
final class AuditLines {
    private static final int BYTES_MIN = 4 << 10;

    /** A buffer that has grown beyond this size is discarded after use. */
    private static final int BYTES_KEPT_MAX = 256 << 10;

    private final StringBuilder digits = new StringBuilder();
    private byte[] bytes = new byte[BYTES_MIN];
    private int size;

    // The last record's time. It and the fields below are cached, because consecutive records usually have the same
    // time and caller.
    private long timeMs;
    private String time = AuditJson.time(0);
    private Caller caller = Caller.ANONYMOUS;
    private List<String> users = List.of();
    private String address = "";

    /** The lines of these records, valid until the next call. */
    ByteBuffer of(List<AuditRecord> records) {
        size = 0;
        records.forEach(this::add);
        ByteBuffer lines = ByteBuffer.wrap(bytes, 0, size);
        if (bytes.length > BYTES_KEPT_MAX) {
            bytes = new byte[BYTES_MIN];
        }
        return lines;
    }

    private void add(AuditRecord record) {
        AuditRecord.Client client = record.client();
        if (record.timeMs() != timeMs) {
            timeMs = record.timeMs();
            time = AuditJson.time(timeMs);
        }
        if (!client.caller().equals(caller)) {
            caller = client.caller();
            users = client.users().stream().map(Identity::toString).toList();
            address = client.address();
        }
        ascii("{\"time\":").text(time);
        name("zxid").number(record.zxid());
        name("member").text(record.member());
        name("operation").text(record.operation());
        name("outcome").text(record.outcome());
        unlessEmpty("paths", record.paths());
        unlessEmpty("users", users);
        if (client.isService()) {
            name("service").ascii("true");
        }
        unlessEmpty("address", address);
        if (!client.session().isNone()) {
            name("session").number(client.session().value());
        }
        unlessEmpty("client", client.name());
        unlessEmpty("detail", record.detail());
        unlessEmpty("tenants", record.tenants());
        if (record.isProtected()) {
            ascii(",\"protected\":true");
        }
        ascii("}\n");
    }

    private void unlessEmpty(String name, String value) {
        if (!value.isEmpty()) {
            name(name).text(value);
        }
    }

    private void unlessEmpty(String name, List<String> values) {
        if (!values.isEmpty()) {
            name(name);
            for (int i = 0; i < values.size(); i++) {
                ascii(i == 0 ? "[" : ",").text(values.get(i));
            }
            ascii("]");
        }
    }

    private AuditLines name(String name) {
        return ascii(",\"").ascii(name).ascii("\":");
    }

    private void number(long value) {
        digits.setLength(0);
        ascii(digits.append(value));
    }

    private void text(String text) {
        if (isPlain(text)) {
            ascii("\"").ascii(text).ascii("\"");
            return;
        }
        byte[] quoted = Escapes.LOG.line(new JsonPrimitive(text).toString()).getBytes(StandardCharsets.UTF_8);
        ensureCapacity(quoted.length);
        System.arraycopy(quoted, 0, bytes, size, quoted.length);
        size += quoted.length;
    }

    private static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ' || c > '~' || c == '"' || c == '\\') {
                return false;
            }
        }
        return true;
    }

    private AuditLines ascii(CharSequence text) {
        ensureCapacity(text.length());
        for (int i = 0; i < text.length(); i++) {
            bytes[size++] = (byte) text.charAt(i);
        }
        return this;
    }

    private void ensureCapacity(int more) {
        if (bytes.length - size < more) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + more));
        }
    }
}
