package io.grove.server.audit;

import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.SessionId;
import java.io.IOException;
import java.io.StringReader;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the lines that {@link AuditLines} writes. */
final class AuditJson {
    /** Fixed width, so that the timestamp at the start of a line can be compared as text. */
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

    private static final String HEAD = "{\"time\":\"";
    private static final int TIME_CHARS = "2000-01-01T00:00:00.000Z".length();

    private AuditJson() {}

    /** Formats a time as in audit lines. */
    static String time(long timeMs) {
        return TIME.format(Instant.ofEpochMilli(timeMs));
    }

    /** Whether a line's timestamp is before the given time, which must be formatted as in audit lines. */
    static boolean isBefore(String line, String time) {
        return line.startsWith(HEAD)
                && line.length() > HEAD.length() + TIME_CHARS
                && line.substring(HEAD.length(), HEAD.length() + TIME_CHARS).compareTo(time) < 0;
    }

    /** Parses a line; returns null if the line is damaged or was not written by Grove. */
    static @Nullable AuditRecord record(String line) {
        try (JsonReader json = new JsonReader(new StringReader(line))) {
            return new Fields().read(json);
        } catch (IOException | IllegalStateException | IllegalArgumentException | DateTimeException damaged) {
            return null;
        }
    }

    /** The fields parsed so far. */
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
        private boolean isProtected;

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
                            tenants,
                            isProtected);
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
                case "protected" -> isProtected = json.nextBoolean();
                default -> json.skipValue();
            }
        }

        private static Identity identity(String user) {
            int colon = user.indexOf(':');
            if (colon < 1) {
                throw new IllegalArgumentException("'" + user + "' is not an identity");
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
