package io.grove.cli;

import io.grove.client.GroveClient;
import io.grove.client.GroveReader;
import java.io.OutputStream;
import java.util.Map;

/**
 * Provides commands with a client: each command with its own, or all commands of the shell with the same one. The root
 * of a command tree implements this.
 */
public interface ClientSource {
    /** The effective options: the command's own, or the shell's. */
    ConnectionOptions effective(ConnectionOptions own);

    /** The environment variables. */
    Map<String, String> environment();

    /** The effective format: that of the command if it names one, otherwise the shell's. */
    OutputFormat effective(OutputOptions own);

    /** A client, which the command has to give back. */
    GroveClient take(ConnectionOptions own);

    /** A reader, which the command has to give back. */
    GroveReader takeReader(ConnectionOptions own);

    /** Gives a client or reader back. */
    void giveBack(GroveReader taken);

    /** A new signal for a command that runs until it is stopped, which has to be given back, too. */
    StopSignal takeStopSignal();

    /** Gives the signal back. */
    void giveBack(StopSignal signal);

    /** Whether an ephemeral outlives its command, because the session continues. */
    boolean isSessionShared();

    /** The output for raw data. */
    OutputStream bytesOut();
}
