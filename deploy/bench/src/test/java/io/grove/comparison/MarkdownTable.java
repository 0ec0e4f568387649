package io.grove.comparison;

import java.util.List;
import java.util.Locale;

/** A table with labels in its first columns, and figures in the others. */
final class MarkdownTable {
    private final StringBuilder text = new StringBuilder();

    MarkdownTable(int labels, List<String> head) {
        add(head);
        text.append('|')
                .append("---|".repeat(labels))
                .append("---:|".repeat(head.size() - labels))
                .append('\n');
    }

    void add(List<String> cells) {
        text.append(row(cells));
    }

    /** One line of a table, with its line break. */
    static String row(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }

    /** Formats a figure with two or three significant digits, or a dash for NaN. */
    static String figure(double value) {
        if (!Double.isFinite(value)) {
            return "-";
        }
        double size = Math.abs(value);
        int decimals = size >= 99.5 || size == 0 ? 0 : size >= 0.995 ? 1 : 2;
        return String.format(Locale.ROOT, "%,." + decimals + "f", value);
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
