package io.grove.server.admin;

import io.grove.server.http.HttpReply;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The pages of the HTTP port.
 *
 * @param metrics creates the metrics page
 * @param live whether the process should continue
 * @param ready whether the member is ready for clients
 * @param commands maps the name of a ZooKeeper command to its response; null if commands are not served
 */
public record AdminPages(
        Supplier<String> metrics,
        Probe live,
        Probe ready,
        @Nullable Function<String, HttpReply> commands) {}
