package io.grove.api.internal.health;

import io.grove.api.internal.health.Finding.Next;

/**
 * A member that has not responded.
 *
 * @param id its id; empty if it is not known
 * @param name its name in diagnostic messages
 * @param failure the message of the failure; empty if there is none
 */
public record Absent(String id, String name, String failure) {

    ConnectionFault fault() {
        return ConnectionFault.of(failure);
    }

    /** The cause, worded identically for all members with the same problem. */
    String cause() {
        return switch (fault()) {
            case REFUSED -> "connection refused";
            case TIMEOUT -> "timed out";
            case UNKNOWN_HOST -> "the host name cannot be resolved";
            case TLS, WRONG_MEMBER, DISTANT -> failure;
            // Keeps only the first line: gRPC may list its channel's Netty handlers on further lines.
            case OTHER -> failure.lines().findFirst().orElse("");
        };
    }

    /** What the operator should do next. {@code isRunning} is whether other members can reach this member. */
    Next next(boolean isRunning) {
        if (isRunning && (fault() == ConnectionFault.REFUSED || fault() == ConnectionFault.TIMEOUT)) {
            return Next.change("check the client address of " + name + " in the setting members, and the firewall");
        }
        return switch (fault()) {
            case REFUSED ->
                Next.change("start " + name + ", or read in its log why it has exited"
                        + " (with the package: systemctl status grove)");
            case TIMEOUT ->
                Next.change("check that the machine of " + name + " runs, and that no firewall blocks the port");
            case UNKNOWN_HOST -> Next.change("check the DNS record of " + name);
            case TLS -> Next.change("check the certificate files of " + name + ", and the TLS options of this command");
            case WRONG_MEMBER -> Next.change("correct the address of " + name + " in DNS or in the setting members");
            case DISTANT, OTHER -> Next.log(name);
        };
    }
}
