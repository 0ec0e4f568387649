package reproductions.support;

import java.util.Objects;

/** The final assertion of a reproduction. It states the correct behavior, so it fails while the bug is present. */
public final class Verdict {
    private Verdict() {}

    /** {@code symptom} says what Ratis did if it did not behave correctly. */
    public static void expect(boolean isCorrect, String symptom) {
        if (!isCorrect) {
            throw new AssertionError(symptom);
        }
    }

    public static void expectEqual(Object correct, Object actual, String subject) {
        expect(Objects.equals(correct, actual), subject + " should be " + correct + ", but is " + actual);
    }
}
