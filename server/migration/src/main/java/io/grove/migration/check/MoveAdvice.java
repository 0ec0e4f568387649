package io.grove.migration.check;

import io.grove.cli.JsonLine;
import io.grove.cli.SafeText;
import io.grove.migration.tree.ForeignTree;
import io.grove.migration.tree.Remarks;
import io.grove.server.config.Setting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** The findings of the check before a move. Its text form is a member's configuration file. */
public final class MoveAdvice {
    private final Map<String, Line> settings = new LinkedHashMap<>();
    private final List<String> decisions = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private final List<String> remarks = new ArrayList<>();
    private OptionalInt shortestSessionTimeoutMs = OptionalInt.empty();

    private record Line(String value, String reason) {}

    /**
     * Adds a setting. If members would reject the value, asks the operator to decide instead.
     *
     * @param reason the ZooKeeper settings from which it is derived, or another short reason
     */
    void set(Setting<?> setting, Object value, String reason) {
        String text = value.toString();
        if (isAllowed(setting, text)) {
            put(setting.key(), text, reason);
        } else {
            decide(reason + ": " + setting.key() + " can't have this value; allowed: " + setting.allowed());
        }
    }

    /** Adds a setting that is known to be allowed. */
    void put(String key, String value, String reason) {
        settings.put(key, new Line(value, reason));
    }

    /** The value of a setting that was added; otherwise empty. */
    String value(Setting<?> setting) {
        Line line = settings.get(setting.key());
        return line == null ? "" : line.value();
    }

    private static boolean isAllowed(Setting<?> setting, String text) {
        try {
            var _ = setting.parser().apply(text);
            return SafeText.line(text).equals(text);
        } catch (IllegalArgumentException rejected) {
            return false;
        }
    }

    /** Adds a decision for the operator, about something that no setting covers. */
    public void decide(String sentence) {
        decisions.add(sentence);
    }

    /** Whether a decision names this setting. */
    public boolean asksAbout(Setting<?> setting) {
        return decisions.stream().anyMatch(sentence -> sentence.contains(setting.key()));
    }

    /** Adds something that the operator has to do before members start with these settings. */
    public void step(String sentence) {
        steps.add(sentence);
    }

    public void remark(String sentence) {
        remarks.add(sentence);
    }

    /** Reports how long clients with this tree's sessions may be without service. */
    public void limitPause(ForeignTree tree) {
        shortestSessionTimeoutMs = tree.shortestSessionTimeoutMs();
        Remarks.aboutPause(tree).ifPresent(this::remark);
    }

    public int decisions() {
        return decisions.size();
    }

    /** The settings as flags of a member. */
    public List<String> flags() {
        return settings.entrySet().stream()
                .map(line -> "--" + line.getKey() + "=" + line.getValue().value())
                .toList();
    }

    public List<String> lines(String heap) {
        List<String> lines = new ArrayList<>(List.of(
                "# Start each member with: GROVE_HEAP=" + heap + " grove server --config=THIS-FILE",
                "# Then, once for the ensemble: grove init"));
        comment(lines, "DECIDE", decisions);
        comment(lines, "TO DO", steps);
        comment(lines, "Note", remarks);
        String reason = "";
        for (Map.Entry<String, Line> setting : settings.entrySet()) {
            if (!setting.getValue().reason().equals(reason)) {
                reason = setting.getValue().reason();
                lines.addAll(List.of("", "# " + reason));
            }
            String value = setting.getValue().value();
            boolean needsQuotes = value.contains("#") || value.endsWith("\\");
            lines.add(setting.getKey() + "=" + (needsQuotes ? '"' + value + '"' : value));
        }
        return lines;
    }

    private static void comment(List<String> lines, String label, List<String> sentences) {
        if (!sentences.isEmpty()) {
            lines.add("");
        }
        sentences.forEach(sentence -> lines.add("# " + label + ": " + sentence));
    }

    public JsonLine json(String heap) {
        List<JsonLine> rows = new ArrayList<>();
        settings.forEach((key, line) -> rows.add(
                new JsonLine().put("key", key).put("value", line.value()).put("reason", line.reason())));
        JsonLine json = new JsonLine()
                .put("heap", heap)
                .put("settings", rows)
                .texts("decisions", decisions)
                .texts("steps", steps)
                .texts("notes", remarks);
        shortestSessionTimeoutMs.ifPresent(timeoutMs -> json.put("shortest_session_timeout_ms", timeoutMs));
        return json;
    }
}
