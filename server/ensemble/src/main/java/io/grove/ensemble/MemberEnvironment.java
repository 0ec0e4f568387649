package io.grove.ensemble;

/** The environment in which a member runs, in addition to the launcher, such as its own network or clock. */
@FunctionalInterface
public interface MemberEnvironment {
    /** No special environment. */
    MemberEnvironment NONE = (id, member) -> member;

    /** Changes how a member is started: its command, its environment. */
    ProcessBuilder around(String id, ProcessBuilder member);
}
