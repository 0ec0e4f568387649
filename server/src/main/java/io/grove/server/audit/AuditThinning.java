package io.grove.server.audit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.grove.file.PrivateFiles;
import io.grove.server.audit.AuditFiles.AuditFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Shrinks the oldest audit files into one file, in which each group of records gets equal space for its newest records.
 * A group is one operation of the same tenants, or all their rejections, so a flood displaces only its own group.
 * Records never move to a higher offset, so a page token may repeat records but skips none. An instance is used once.
 */
final class AuditThinning {
    private static final String NOTICE = ",\"operation\":\"" + AuditRecord.RECORDS_THINNED + "\"";

    private final List<AuditFile> sources;
    private final String cutoff;
    private String lastLine = "";
    private long dropped;

    private interface Visitor {
        void visit(String line, String group, long bytes) throws IOException;
    }

    /** Prepares to shrink these files into one, given oldest first. Records from before the cutoff have expired. */
    AuditThinning(List<AuditFile> sources, long cutoffMs) {
        this.sources = sources;
        this.cutoff = AuditJson.time(Math.max(0, cutoffMs));
    }

    /** Replaces the target atomically by way of a temporary file, and returns the number of dropped records. */
    long write(Path temporary, Path target, long bytesMax) throws IOException {
        Map<String, Long> unread = new HashMap<>();
        read((line, group, bytes) -> unread.merge(group, bytes, Long::sum));
        long share = share(unread.values().stream().sorted().toList(), bytesMax);
        try (Writer out = Files.newBufferedWriter(PrivateFiles.ensureFile(temporary), ISO_8859_1)) {
            read((line, group, bytes) -> {
                if (unread.merge(group, -bytes, Long::sum) + bytes <= share) {
                    out.append(line).append('\n');
                } else {
                    dropped++;
                }
                lastLine = line;
            });
            AuditRecord last = AuditJson.record(lastLine);
            if (last != null) {
                AuditRecord notice = last.notice(AuditRecord.RECORDS_THINNED, "earlier records may be missing");
                out.append(ISO_8859_1.decode(new AuditLines().of(List.of(notice))));
            }
        }
        // Searches and the age limit treat the file's modification time as the time of its newest record.
        long lastMs = sources.getLast().lastMs();
        Files.setLastModifiedTime(temporary, FileTime.fromMillis(lastMs));
        Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
        return dropped;
    }

    /**
     * The bytes that each group of records may keep. Small groups keep everything, and the others divide the rest
     * equally.
     */
    private static long share(List<Long> ascendingSizes, long bytesMax) {
        long left = bytesMax;
        int groups = ascendingSizes.size();
        for (int at = 0; groups > 1 && ascendingSizes.get(at) <= left / groups; at++, groups--) {
            left -= ascendingSizes.get(at);
        }
        return left / Math.max(1, groups);
    }

    /**
     * Visits complete lines without parsing them. Quotes in client text are escaped, so a client cannot forge the
     * fields by which lines are grouped.
     */
    private void read(Visitor visitor) throws IOException {
        for (AuditFile source : sources) {
            try (BufferedReader lines = Files.newBufferedReader(source.path(), ISO_8859_1)) {
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    int operation = line.indexOf(",\"operation\":");
                    int outcome = line.indexOf(",\"outcome\":", operation);
                    int tenants = line.indexOf(",\"tenants\":", outcome);
                    boolean isRecord = operation >= 0 && outcome >= 0 && line.endsWith("}");
                    if (isRecord && !line.startsWith(NOTICE, operation) && !AuditJson.isBefore(line, cutoff)) {
                        boolean isOk = line.startsWith(",\"outcome\":\"OK\"", outcome);
                        String kind = isOk ? line.substring(operation, outcome) : "";
                        visitor.visit(line, tenants < 0 ? kind : kind + line.substring(tenants), line.length() + 1L);
                    }
                }
            }
        }
    }
}
