package reproductions.support;

/** A step that prepares the bug has failed, so the test says nothing about whether the bug is present. */
public final class BrokenScenarioException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public BrokenScenarioException(String message) {
        super(message);
    }

    public BrokenScenarioException(String message, Throwable cause) {
        super(message, cause);
    }
}
