package io.grove.testlog;

import java.io.InputStream;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Gives tests an empty standard input. Surefire sends its own messages to the test JVM's input, and a command that runs
 * inside a test would take them for the user's data.
 */
public final class EmptyInput implements LauncherSessionListener {
    @Override
    public void launcherSessionOpened(LauncherSession session) {
        System.setIn(InputStream.nullInputStream());
    }
}
