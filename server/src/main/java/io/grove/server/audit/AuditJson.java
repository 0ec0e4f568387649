package io.grove.server.audit;

import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;
import io.grove.api.internal.text.Escapes;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.SessionId;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record as a JSON object on one line. Clients choose most of the texts in it, so everything that a reader could take
 * for the end of a line, or a terminal for a command, is written as an escape sequence.
 */
final class AuditJson {
    /** Always of the same length, so that a line begins with a time that can be compared as text. */
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

    private static final String HEAD = "{\"time\":\"";
    private static final int TIME_CHARS = "2000-01-01T00:00:00.000Z".length();

    private AuditJson() {}

    /** The line, without its end. */
    static String line(AuditRecord record) {
        StringWriter text = new StringWriter(256);
        try (JsonWriter json = new JsonWriter(text)) {
            AuditRecord.Client client = record.client();
            json.beginObject();
            json.name("time").value(time(record.timeMs()));
            json.name("zxid").value(record.zxid());
            json.name("member").value(record.member());
            json.name("operation").value(record.operation());
            json.name("outcome").value(record.outcome());
            list(json, "paths", record.paths());
            list(json, "users", client.users().stream().map(Identity::toString).toList());
            if (client.isService()) {
                json.name("service").value(true);
            }
            text(json, "address", client.address());
            if (!client.session().isNone()) {
                json.name("session").value(client.session().value());
            }
            text(json, "client", client.name());
            text(json, "detail", record.detail());
            list(json, "tenants", record.tenants());
            json.endObject();
        } catch (IOException e) {
            throw new UncheckedIOException("a text can always be written to", e);
        }
        return Escapes.LOG.line(text.toString());
    }

    private static void text(JsonWriter json, String name, String value) throws IOException {
        if (!value.isEmpty()) {
            json.name(name).value(value);
        }
    }

    private static void list(JsonWriter json, String name, List<String> values) throws IOException {
        if (!values.isEmpty()) {
            json.name(name).beginArray();
            for (String value : values) {
                json.value(value);
            }
            json.endArray();
        }
    }

    /** The time in the form that lines have. */
    static String time(long timeMs) {
        return TIME.format(Instant.ofEpochMilli(timeMs));
    }

    /** Whether a line is of an earlier time, which must be in the form that lines have. */
    static boolean isBefore(String line, String time) {
        return line.startsWith(HEAD)
                && line.length() > HEAD.length() + TIME_CHARS
                && line.substring(HEAD.length(), HEAD.length() + TIME_CHARS).compareTo(time) < 0;
    }

    /** The record in a line; null if there is none, because the line is damaged or was written by another program. */
    static @Nullable AuditRecord record(String line) {
        try (JsonReader json = new JsonReader(new StringReader(line))) {
            return new Fields().read(json);
        } catch (IOException | IllegalStateException | IllegalArgumentException | DateTimeException damaged) {
            return null;
        }
    }

    /** What was read so far. */
    private static final class Fields {
        private long timeMs;
        private long zxid;
        private String member = "";
        private String operation = "";
        private String outcome = "";
        private List<String> paths = List.of();
        private final List<Identity> identities = new ArrayList<>();
        private boolean isService;
        private SessionId session = SessionId.NONE;
        private String name = "";
        private String detail = "";
        private List<String> tenants = List.of();

        @Nullable AuditRecord read(JsonReader json) throws IOException {
            json.beginObject();
            while (json.hasNext()) {
                field(json.nextName(), json);
            }
            json.endObject();
            return operation.isEmpty()
                    ? null
                    : new AuditRecord(
                            timeMs,
                            zxid,
                            member,
                            new AuditRecord.Client(new Caller(identities), session, name, isService),
                            operation,
                            paths,
                            outcome,
                            detail,
                            tenants);
        }

        private void field(String field, JsonReader json) throws IOException {
            switch (field) {
                case "time" -> timeMs = Instant.parse(json.nextString()).toEpochMilli();
                case "zxid" -> zxid = json.nextLong();
                case "member" -> member = json.nextString();
                case "operation" -> operation = json.nextString();
                case "outcome" -> outcome = json.nextString();
                case "paths" -> paths = texts(json);
                case "users" -> texts(json).forEach(user -> identities.add(identity(user)));
                case "service" -> isService = json.nextBoolean();
                case "address" -> identities.add(new Identity(Identity.IP, json.nextString()));
                case "session" -> session = new SessionId(json.nextLong());
                case "client" -> name = json.nextString();
                case "detail" -> detail = json.nextString();
                case "tenants" -> tenants = texts(json);
                default -> json.skipValue();
            }
        }

        private static Identity identity(String user) {
            int colon = user.indexOf(':');
            if (colon < 1) {
                throw new IllegalArgumentException("'" + user + "' is no identity");
            }
            return new Identity(user.substring(0, colon), user.substring(colon + 1));
        }

        private static List<String> texts(JsonReader json) throws IOException {
            List<String> texts = new ArrayList<>();
            json.beginArray();
            while (json.peek() != JsonToken.END_ARRAY) {
                texts.add(json.nextString());
            }
            json.endArray();
            return texts;
        }
    }
}
