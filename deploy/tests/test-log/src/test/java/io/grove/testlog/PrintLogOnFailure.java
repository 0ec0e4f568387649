package io.grove.testlog;

import ch.qos.logback.classic.Logger;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.slf4j.LoggerFactory;

/**
 * Prints a test's log only if the test fails. Many tests provoke errors, whose log output would make a passing run look
 * like a failure.
 */
public final class PrintLogOnFailure implements TestExecutionListener {
    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        if (root.getAppender("stdout") instanceof BufferedConsole console) {
            if (result.getStatus() == TestExecutionResult.Status.FAILED) {
                console.print();
            } else {
                console.discard();
            }
        }
    }
}
