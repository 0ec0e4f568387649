package io.grove.client.recipe;

import io.grove.client.MemberAddress;
import io.grove.client.recipe.TreeCache.Change;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Service discovery: the running instances of each service, and their addresses. An instance is an ephemeral with its
 * address as name, such as {@code /services/orders/10.0.0.7:8080}. It disappears with the session of its process, and
 * is recreated in the next session. Thread-safe.
 *
 * <p>{@code GroveNameResolverProvider} gives these addresses to gRPC channels.
 */
public final class ServiceDirectory implements AutoCloseable {
    private final LastingClient client;
    private final String prefix;
    private final TreeCache<Object> addresses;
    private final Map<String, List<Consumer<List<InetSocketAddress>>>> listeners = new ConcurrentHashMap<>();

    /**
     * Whether the addresses have been read. Unlike {@link #loaded()}, this also covers a read that succeeds after the
     * first read was denied. Guarded by this object.
     */
    private boolean isKnown;

    /**
     * Begins to read.
     *
     * @param path the znode above the services, such as {@code /services}; it need not exist
     */
    public ServiceDirectory(LastingClient client, String path) {
        this.client = client;
        this.prefix = RecipePaths.prefix(RecipePaths.checked(path));
        // Each znode gets a distinct value, so that the cache reports an instance that restarts under the same name.
        this.addresses =
                new TreeCache<>(client, path, data -> Optional.of(new Object()), this::changed, this::becameKnown);
    }

    /** Completes when the directory is read for the first time; fails like {@link TreeCache#loaded()}. */
    public CompletableFuture<Void> loaded() {
        return addresses.loaded();
    }

    /**
     * Registers an instance until the returned znode or the client is closed. Throws {@link IllegalArgumentException}
     * for an empty host and a port out of range.
     *
     * @param service the name of the service, without {@code /}
     * @param host the host name or address at which others reach the instance
     */
    public LastingEphemeral register(String service, String host, int port) {
        return new LastingEphemeral(client, directory(service) + new MemberAddress(host, port), new byte[0]);
    }

    private String directory(String service) {
        if (service.isEmpty() || service.indexOf('/') >= 0) {
            throw new IllegalArgumentException("'" + service + "' is not a valid service name");
        }
        return prefix + service + "/";
    }

    /**
     * The unresolved addresses of the running instances, in a fixed order. Until the directory has been read, waits and
     * fails like {@link TreeCache#values()}.
     */
    public List<InetSocketAddress> instances(String service) {
        String directory = directory(service);
        return addresses.values().tailMap(directory).keySet().stream()
                .takeWhile(znode -> znode.startsWith(directory))
                .flatMap(znode -> address(znode.substring(directory.length())))
                .toList();
    }

    /** Parses an instance's address; znodes with other names are ignored. */
    private static Stream<InetSocketAddress> address(String name) {
        try {
            MemberAddress address = MemberAddress.parse(name);
            return Stream.of(InetSocketAddress.createUnresolved(address.host(), address.port()));
        } catch (IllegalArgumentException e) {
            return Stream.empty();
        }
    }

    /**
     * Passes the addresses to the listener as soon as they are known, and again after every change, on the callback
     * thread; if they are already known, the first call is on the caller's thread. An instance that restarts is a
     * change even if the list stays the same, because its host name may have a new IP address. The listener must not
     * block.
     *
     * @return a task that removes the listener
     */
    public Runnable watch(String service, Consumer<List<InetSocketAddress>> listener) {
        directory(service);
        List<Consumer<List<InetSocketAddress>>> all =
                listeners.computeIfAbsent(service, name -> new CopyOnWriteArrayList<>());
        synchronized (this) {
            all.add(listener);
            if (isKnown) {
                pass(service, List.of(listener));
            }
        }
        return () -> all.remove(listener);
    }

    private synchronized void becameKnown() {
        if (!isKnown) {
            isKnown = true;
            listeners.forEach(this::pass);
        }
    }

    private void changed(List<Change<Object>> changes) {
        changes.stream()
                .filter(change -> change.path().length() > prefix.length())
                .map(change -> change.path().substring(prefix.length()).split("/", 2)[0])
                .distinct()
                // Skips services without listeners, because the first changes can arrive during the constructor, before
                // `addresses` is assigned.
                .filter(listeners::containsKey)
                .forEach(service -> pass(service, listeners.getOrDefault(service, List.of())));
    }

    /** Reads the addresses under the lock, so that no listener gets an earlier list after a later one. */
    private synchronized void pass(String service, List<Consumer<List<InetSocketAddress>>> to) {
        List<InetSocketAddress> now = instances(service);
        to.forEach(listener -> ApplicationCode.run(() -> listener.accept(now)));
    }

    /** Ends the updates. Registered instances stay until they or the client are closed. */
    @Override
    public void close() {
        addresses.close();
    }
}
