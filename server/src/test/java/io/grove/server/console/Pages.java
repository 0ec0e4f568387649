package io.grove.server.console;

import java.util.EnumSet;
import java.util.List;

/** The console's endpoints, for tests in other packages. */
public final class Pages {
    private Pages() {}

    /** The paths of all endpoints that answer a GET with one response. */
    public static List<String> readingOnce() {
        return EnumSet.complementOf(EnumSet.of(Api.LOGIN, Api.LOGOUT, Api.WATCH)).stream()
                .map(Api::path)
                .toList();
    }
}
