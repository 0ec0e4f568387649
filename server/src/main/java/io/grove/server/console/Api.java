package io.grove.server.console;

import java.util.Locale;

/** The addresses below {@code api/}, except those of the {@linkplain CallGate calls}. */
enum Api {
    SELF,
    LOGIN,
    LOGOUT,
    WATCH,
    SEARCH,
    LOAD,
    LOCKS,
    SESSIONS,
    MEMBERS,
    AUDIT,
    HISTORY,
    TIMELINE,
    UNDELETE;

    /** The address, relative to the console. */
    String path() {
        return "api/" + name().toLowerCase(Locale.ROOT);
    }
}
