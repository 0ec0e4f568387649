package io.grove.ratis;

import org.apache.ratis.util.ExitUtils;

/** Ratis would exit the process, without a message from Grove, when it cannot bind its port. */
public final class RatisExit {
    private RatisExit() {}

    /**
     * Prevents that. At the first call Ratis replaces the default handler of uncaught exceptions by one that only logs
     * them, so a process has to set its own handler afterwards.
     */
    public static void disable() {
        ExitUtils.disableSystemExit();
    }
}
