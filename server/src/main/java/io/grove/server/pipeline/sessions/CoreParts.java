package io.grove.server.pipeline.sessions;

import io.grove.server.config.GroveConfig;
import io.grove.server.pipeline.checks.CorePorts;
import io.grove.server.read.ReadPath;
import io.grove.server.state.LocalState;
import io.grove.server.write.WritePath;

/** The parts of a member that streams and unary calls both use. */
public record CoreParts(
        LocalState state,
        WritePath writes,
        ReadPath reads,
        ClientSessions sessions,
        Heartbeats heartbeats,
        GroveConfig config,
        CorePorts ports) {}
