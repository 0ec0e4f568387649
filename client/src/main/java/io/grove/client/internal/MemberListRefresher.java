package io.grove.client.internal;

import io.grove.client.MemberAddress;
import io.grove.client.Znode;
import io.grove.client.internal.request.ResponseMapping;
import io.grove.client.internal.transport.Loop;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the member list of a client without a session up to date, by reading the ensemble's config znode every few
 * seconds. A session gets the list from its stream.
 */
final class MemberListRefresher {
    static final String CONFIG = "/zookeeper/config";

    private static final Logger LOG = LoggerFactory.getLogger(MemberListRefresher.class);
    private static final Pattern MEMBER = Pattern.compile("server\\.[^=]+=(.+):\\d+:\\d+:[a-z]+;(\\d+)");
    private static final long INTERVAL_MS = 5_000;

    private final Loop loop;
    private final Supplier<CompletableFuture<Znode>> read;
    private final Consumer<List<MemberAddress>> learned;

    /**
     * @param read reads the znode {@link #CONFIG}
     * @param learned receives the members, on the loop
     */
    MemberListRefresher(Loop loop, Supplier<CompletableFuture<Znode>> read, Consumer<List<MemberAddress>> learned) {
        this.loop = loop;
        this.read = read;
        this.learned = learned;
    }

    /** Starts refreshing; call once. Stops when the event loop stops. */
    void start() {
        loop.execute(() -> loop.after(INTERVAL_MS, this::check));
    }

    private void check() {
        var _ = read.get()
                .whenComplete((znode, failure) -> loop.execute(() -> {
                    if (failure == null) {
                        report(znode);
                    } else {
                        LOG.debug("event=members_not_read", failure);
                    }
                    loop.after(INTERVAL_MS, this::check);
                }));
    }

    private void report(Znode znode) {
        List<MemberAddress> members = addresses(new String(znode.data(), StandardCharsets.UTF_8));
        if (!members.isEmpty()) {
            learned.accept(members);
        }
    }

    /** The client addresses in lines of the form {@code server.id=host:port:port:role;client-port}. */
    static List<MemberAddress> addresses(String text) {
        return ResponseMapping.addresses(text.lines()
                .map(MEMBER::matcher)
                .filter(Matcher::matches)
                .map(line -> line.group(1) + ":" + line.group(2))
                .toList());
    }
}
