package io.grove.tree;

import java.util.List;

/**
 * An access control list (ACL): it allows what any of its entries allows. It is not inherited.
 *
 * @param entries the entries
 */
public record Acl(List<AclEntry> entries) {
    /** Everyone may do everything. */
    public static final Acl OPEN = new Acl(List.of(new AclEntry(Identity.ANYONE, Permission.ALL)));

    /** Everyone may read; no one may do anything else. */
    public static final Acl WORLD_READ = new Acl(List.of(new AclEntry(Identity.ANYONE, Permission.READ.bit())));

    /** Copies the list, unless it is immutable. */
    public Acl {
        entries = entries instanceof ExpandedEntries ? entries : List.copyOf(entries);
    }

    /** Returns the shared instance for a common ACL, otherwise this instance. Millions of znodes may refer to it. */
    public Acl canonical() {
        return isOpen() ? OPEN : this;
    }

    /**
     * Whether it equals {@link #OPEN}. Compares references first, because a record's {@code equals} is slow until it is
     * JIT-compiled.
     */
    @SuppressWarnings("ReferenceEquality")
    public boolean isOpen() {
        return this == OPEN || entries.equals(OPEN.entries);
    }

    /** Whether it denies anything to anyone. */
    public boolean restricts() {
        if (isOpen()) {
            return false;
        }
        int ofAnyone = 0;
        for (AclEntry entry : entries) {
            ofAnyone |= entry.identity().equals(Identity.ANYONE) ? entry.permissions() : 0;
        }
        return ofAnyone != Permission.ALL;
    }

    /** Whether it contains the hash of a password. */
    public boolean hasPasswordHashes() {
        return entries.stream().anyMatch(entry -> entry.identity().scheme().equals(Identity.DIGEST));
    }

    /** This ACL as shown to callers without ADMIN: password digests are left out. */
    public Acl masked() {
        return new Acl(entries.stream().map(Acl::masked).toList());
    }

    private static AclEntry masked(AclEntry entry) {
        return new AclEntry(entry.identity().masked(), entry.permissions());
    }

    /**
     * The ACL's size: the bytes of each entry's scheme and id, plus one byte per entry for its permissions; 0 for
     * {@link #OPEN}.
     */
    public long bytes() {
        if (isOpen()) {
            return 0;
        }
        long bytes = entries.size();
        for (AclEntry entry : entries) {
            bytes += Utf8.length(entry.identity().scheme())
                    + Utf8.length(entry.identity().id());
        }
        return bytes;
    }
}
