package io.grove.cli;

import static io.grove.cli.ConnectedCommand.await;

import io.grove.Grove;
import io.grove.cli.subtree.Exposure;
import io.grove.cli.subtree.Grants;
import io.grove.cli.subtree.Grants.Holders;
import io.grove.cli.subtree.Subtree;
import io.grove.client.AccessPolicy;
import io.grove.client.Acl;
import io.grove.client.ClientConfig;
import io.grove.client.Duty;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.PathMode;
import io.grove.client.Permission;
import io.grove.client.Root;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * An ensemble's current policy, for the check of a copy. A caller with the observe duty reads the policy. Any other
 * caller asks a member about each pair of paths, and assumes an exposure if the member does not rule it out. Paths are
 * relative to the client root.
 */
public final class LivePolicy implements AutoCloseable {
    private static final AccessPolicy ALL_CLOSED =
            new AccessPolicy(0, Map.of(), Map.of(), Map.of("/", PathMode.CLOSED), Map.of());

    private final GroveAdmin admin;
    private final Root root;

    /** Connects to the ensemble of a command. */
    public LivePolicy(ConnectionOptions connection) {
        ClientConfig config = connection.clientConfig();
        if (ConnectionOptions.needsSession(config)) {
            // These calls have no session, so they carry one password. With fewer rights, the check is only stricter.
            config = config.withCredentials(config.identity().credentials().stream()
                    .filter(credential -> credential.scheme().equals("digest"))
                    .limit(1)
                    .toList());
        }
        root = connection.root();
        admin = Grove.admin(config);
    }

    /** The whole policy; empty if the caller may not read it. */
    public Optional<AccessPolicy> whole() {
        return await(admin.checkDuty(Duty.OBSERVE, List.of())).isAllowed()
                ? Optional.of(await(admin.policy()))
                : Optional.empty();
    }

    /** The part of the policy that the caller may read. If that is nothing, any path may be a closed path. */
    public AccessPolicy visible() {
        try {
            return await(admin.policy());
        } catch (GroveException rejected) {
            if (rejected.reason() != Reason.NO_AUTH) {
                throw rejected;
            }
            return ALL_CLOSED;
        }
    }

    /**
     * Adds a copy of a subtree to a check.
     *
     * @param acls the ACLs of the copy by relative path
     */
    public void addCopy(Exposure exposure, String from, String to, Map<String, Acl> acls) {
        addCopy(exposure, whole().map(Grants::of), from, to, acls);
    }

    /** Adds a copy of a subtree to a check, with the grants of the whole policy if the caller knows them. */
    public void addCopy(Exposure exposure, Optional<Grants> grants, String from, String to, Map<String, Acl> acls) {
        if (grants.isEmpty()
                && Stream.of(Permission.values()).allMatch(permission -> admitsNoOthers(permission, from, to))) {
            return;
        }
        acls.forEach((end, acl) -> {
            String origin = root.whole(Subtree.join(from, end));
            String path = Subtree.join(to, end);
            exposure.addCopy(
                    path,
                    grants.map(known -> known.at(origin)).orElse(Holders.NOBODY),
                    grants.map(known -> known.at(root.whole(path))).orElse(Holders.UNKNOWN),
                    acl);
        });
    }

    /** The paths at which the policy may keep some clients from reading: all of them if there is no leader to ask. */
    public List<String> possiblyClosed(Collection<String> paths) {
        try {
            Function<String, Optional<Boolean>> isPublic = publicity(paths);
            return paths.stream()
                    .filter(path -> !isPublic.apply(path).orElse(false))
                    .toList();
        } catch (GroveException failure) {
            if (failure.reason() != Reason.NO_LEADER && failure.reason() != Reason.REQUEST_TIMEOUT) {
                throw failure;
            }
            return List.copyOf(paths);
        }
    }

    /** The paths at which the policy may let every client read. */
    public List<String> possiblyPublic(Collection<String> paths) {
        Function<String, Optional<Boolean>> isPublic = publicity(paths);
        return paths.stream().filter(path -> isPublic.apply(path).orElse(true)).toList();
    }

    /** Tells whether the policy lets every client read at one of these paths, if that can be determined. */
    private Function<String, Optional<Boolean>> publicity(Collection<String> paths) {
        Optional<Grants> grants = whole().map(Grants::of);
        if (grants.isPresent()) {
            return path -> Optional.of(grants.get().at(root.whole(path)).isPublic());
        }
        String top = paths.stream().reduce(Subtree::commonAncestor).orElse("/");
        Optional<Boolean> ofTop = ask(Permission.READ, top, "");
        // If the whole subtree has the same readers, one answer serves for all of its paths.
        return ofTop.isEmpty() || admitsNoOthers(Permission.READ, top, top)
                ? _ -> ofTop
                : path -> ask(Permission.READ, path, "");
    }

    private boolean admitsNoOthers(Permission permission, String from, String to) {
        return ask(permission, from, root.whole(to)).orElse(false);
    }

    /** See {@link GroveAdmin#checkCopy}; empty if the member does not know this question. */
    private Optional<Boolean> ask(Permission permission, String path, String destination) {
        try {
            return Optional.of(await(admin.checkCopy(permission, root.whole(path), destination))
                    .isAllowed());
        } catch (GroveException rejected) {
            if (rejected.reason() != Reason.BAD_ARGUMENTS) {
                throw rejected;
            }
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        admin.close();
    }
}
