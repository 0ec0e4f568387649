package io.grove.api.internal.text;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the word that was probably meant. */
public final class Spelling {
    private Spelling() {}

    /** The message for a word that is not a known one of its kind, with the nearest word or else all of them. */
    public static String unknown(String kind, String word, List<String> known) {
        String near = nearest(word, known, 2);
        return "there is no " + kind + " '" + Secrets.shown(word) + "'; "
                + (near == null ? "there are " + String.join(", ", known) : "did you mean " + near + "?");
    }

    /** Returns the known word with the smallest edit distance, at most {@code changesMax}; null if there is none. */
    public static @Nullable String nearest(String word, List<String> known, int changesMax) {
        String nearest = null;
        int least = changesMax + 1;
        for (String candidate : known) {
            // The length difference is a lower bound of the edit distance, and rules out most words.
            if (Math.abs(word.length() - candidate.length()) >= least) {
                continue;
            }
            int changes = changes(word, candidate);
            if (changes < least) {
                least = changes;
                nearest = candidate;
            }
        }
        return nearest;
    }

    /** The Levenshtein distance. */
    private static int changes(String from, String to) {
        int[] row = new int[to.length() + 1];
        for (int j = 0; j <= to.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= from.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int replaced = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
            }
        }
        return row[to.length()];
    }
}
