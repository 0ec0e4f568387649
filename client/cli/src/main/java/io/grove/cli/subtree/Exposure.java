package io.grove.cli.subtree;

import io.grove.cli.subtree.Grants.Holders;
import io.grove.client.Acl;
import io.grove.client.AclEntry;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.Identity;
import io.grove.client.Permission;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The rule of every command that copies, moves, restores or exports: the result keeps the protection of its source, or
 * the command fails before it writes. A command adds its znodes, and then calls {@link #require}.
 *
 * <p>A client needs both a role's grant and an ACL entry. So data is not exposed if everyone with a grant afterwards,
 * or everyone in the ACL afterwards, was already admitted.
 */
public final class Exposure {
    /** The option with which the user accepts an exposure. */
    public static final String OPTION = "--allow-exposure";

    /** The remedy for a destination in the tree. */
    public static final String CLOSE_THE_DESTINATION =
            "make the destination a closed path with the data's original grants";

    private static final Set<Permission> TO_CHANGE = EnumSet.complementOf(EnumSet.of(Permission.READ));

    private static final Identity LOCAL_USERS = new Identity("file", "anyone");

    private final Set<Identity> trusted;

    /** The identities that could newly read each znode or file. */
    private final Map<String, Set<Identity>> readers = new LinkedHashMap<>();

    /** The identities that could newly change each znode. */
    private final Map<String, Set<Identity>> writers = new LinkedHashMap<>();

    /**
     * The user's choice.
     *
     * @param isGiven whether the user accepts an exposure
     * @param warnings receives a sentence for each group of clients that gain access
     */
    public record Consent(boolean isGiven, Consumer<String> warnings) {}

    /** Begins a check in which these identities are never new readers or writers. */
    public Exposure(Set<Identity> trusted) {
        this.trusted = Set.copyOf(trusted);
    }

    /** Begins a check for a caller with these identities, who has read the source already. */
    public static Exposure ofCaller(List<Identity> identities) {
        return new Exposure(identities.stream().filter(Caller::isProven).collect(Collectors.toSet()));
    }

    /** Adds a znode that keeps its ACL, and comes under other grants. */
    public void addCopy(String path, Holders before, Holders after, Acl acl) {
        addReaders(path, before.of(Permission.READ), after.of(Permission.READ), acl);
        for (Permission permission : TO_CHANGE) {
            add(writers, path, beyond(before.of(permission), after.of(permission), listed(permission, acl)));
        }
    }

    /**
     * Adds protected data whose readers are not known, such as a private file, and that gets this ACL at a place where
     * no grant is needed.
     */
    public void addPrivate(String name, Acl acl) {
        addReaders(name, Set.of(), Set.of(Identity.ANYONE), acl);
    }

    /** Adds a protected znode that is written to a file that every user of this machine can read. */
    public void addPublicFile(String path) {
        add(readers, path, Set.of(LOCAL_USERS));
    }

    /** Adds data that only the admitted identities could read, and that gets these grants and this ACL. */
    void addReaders(String path, Set<Identity> admitted, Set<Identity> granted, Acl acl) {
        add(readers, path, beyond(admitted, granted, listed(Permission.READ, acl)));
    }

    /**
     * Warns about the clients that gain access, and fails unless there are none or the user consents.
     *
     * @param remedy how the user can keep the protection
     * @throws GroveException BAD_ARGUMENTS
     */
    public void require(Consent consent, String remedy) {
        obstacle(consent, remedy).ifPresent(advice -> {
            throw new GroveException(Reason.BAD_ARGUMENTS, "nothing was changed: " + advice);
        });
    }

    /** Like {@link #require}, but returns the advice instead of failing. */
    public Optional<String> obstacle(Consent consent, String remedy) {
        Losses exposed = new Losses();
        readers.forEach((path, who) -> exposed.add("protected data becomes readable to " + names(who), List.of(path)));
        writers.forEach((path, who) -> {
            if (!readers.containsKey(path)) {
                exposed.add("protected znodes become writable by " + names(who), List.of(path));
            }
        });
        List<String> sentences = exposed.sentences();
        sentences.forEach(consent.warnings());
        return sentences.isEmpty() || consent.isGiven() ? Optional.empty() : Optional.of(remedy + ", or add " + OPTION);
    }

    /** Whether an ACL lets every client read. */
    public static boolean isPublic(Acl acl) {
        return listed(Permission.READ, acl).contains(Identity.ANYONE);
    }

    static Set<Identity> listed(Permission permission, Acl acl) {
        return acl.entries().stream()
                .filter(entry -> entry.permissions().contains(permission))
                .map(AclEntry::identity)
                .collect(Collectors.toSet());
    }

    private static void add(Map<String, Set<Identity>> gains, String path, Set<Identity> identities) {
        if (!identities.isEmpty()) {
            gains.computeIfAbsent(path, _ -> new HashSet<>()).addAll(identities);
        }
    }

    /** The identities that pass these grants and ACL entries, but that an earlier policy or ACL did not admit. */
    private Set<Identity> beyond(Set<Identity> admitted, Set<Identity> granted, Set<Identity> listed) {
        if (admitted.contains(Identity.ANYONE) || admitted.equals(granted)) {
            return Set.of();
        }
        Set<Identity> byGrant = others(granted, admitted);
        Set<Identity> byAcl = others(listed, admitted);
        if (byGrant.isEmpty() || byAcl.isEmpty()) {
            return Set.of();
        }
        return byAcl.contains(Identity.ANYONE) ? byGrant : byAcl;
    }

    private Set<Identity> others(Set<Identity> identities, Set<Identity> admitted) {
        return identities.stream()
                .filter(identity -> !admitted.contains(identity) && !trusted.contains(identity))
                .collect(Collectors.toSet());
    }

    /** Lists identities without their password hashes. */
    private static String names(Set<Identity> identities) {
        if (identities.contains(Identity.ANYONE)) {
            return "every client";
        }
        if (identities.contains(LOCAL_USERS)) {
            return "every user of this machine";
        }
        List<String> named = identities.stream()
                .filter(identity -> !identity.equals(Grants.HIDDEN))
                .map(identity -> identity.toString().replaceFirst("^(digest:[^:]*):.*", "$1"))
                .sorted()
                .toList();
        if (!identities.contains(Grants.HIDDEN)) {
            return Losses.first(named);
        }
        return (named.isEmpty() ? "" : Losses.first(named) + " and ")
                + "any other clients of the destination (listing them needs the observe duty)";
    }
}
