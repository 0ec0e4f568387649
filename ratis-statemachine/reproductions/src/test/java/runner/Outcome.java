package runner;

import java.io.PrintWriter;
import java.util.List;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs the reproduction that the argument names. Prints its outcome on one line, and the details as error output. */
final class Outcome {
    private Outcome() {}

    public static void main(String[] arguments) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(arguments[0]))
                                .build(),
                        listener);
        listener.getSummary().printFailuresTo(new PrintWriter(System.err, true));
        System.out.println(describe(listener.getSummary()).lines().findFirst().orElseThrow());
        // A bug can leave threads of Ratis behind, which would keep the JVM alive.
        Runtime.getRuntime().halt(0);
    }

    private static String describe(TestExecutionSummary summary) {
        List<Throwable> failures = summary.getFailures().stream()
                .map(TestExecutionSummary.Failure::getException)
                .toList();
        for (Throwable failure : failures) {
            if (!(failure instanceof AssertionError)) {
                return "BROKEN " + failure;
            }
        }
        if (!failures.isEmpty()) {
            return "PRESENT " + failures.get(0).getMessage();
        }
        long passed = summary.getTestsSucceededCount();
        return passed > 0 && passed == summary.getTestsFoundCount() ? "NOT_REPRODUCED" : "BROKEN not every test ran";
    }
}
