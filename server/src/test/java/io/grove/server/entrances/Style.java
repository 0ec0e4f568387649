package io.grove.server.entrances;

/** The calls with which a client writes, reads and waits. */
enum Style {
    /** Requests of a session that is attached to the connection. */
    ATTACHED("create", "delete", "get", "add_watch"),
    /** {@code TreeService}, and {@code Watch} where the protocol can stream, otherwise {@code Poll}. */
    SESSIONLESS("create", "delete", "get", "poll"),
    /** {@code Write} in a session, {@code Get} and {@code Poll}. */
    NUMBERED("create", "delete", "get", "poll"),
    /** {@code Lock} and {@code Unlock} in a session, {@code GetHolders}, and a {@code Lock} that waits. */
    LOCKING("lock", "unlock", "get_holders", "lock");

    // The names of the operations in metrics, spans and the load report.
    final String create;
    final String delete;
    final String read;
    final String watch;

    Style(String create, String delete, String read, String watch) {
        this.create = create;
        this.delete = delete;
        this.read = read;
        this.watch = watch;
    }
}
