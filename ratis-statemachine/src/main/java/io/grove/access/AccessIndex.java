package io.grove.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.collection.PersistentSortedMap;
import io.grove.tree.Identity;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A policy, indexed for checking requests. Roles are numbered in name order. The index is derived from the policy
 * alone, and never changed after its construction.
 */
final class AccessIndex {
    /** How many entries a tenant's limits add to the policy's entry count. */
    private static final int TENANT_ENTRIES = 2;

    private final List<String> names = new ArrayList<>();
    private final List<Role> roles = new ArrayList<>();
    private final Map<Identity, Numbers> rolesByMember = new LinkedHashMap<>();
    private final List<Identity> networks = new ArrayList<>();
    private final Map<String, Secret> secretsById = new LinkedHashMap<>();
    private final Node root = new Node(ZnodePath.ROOT.value(), 1);
    private final List<Tenant> frozen = new ArrayList<>();
    private boolean hasClosedPaths;
    private boolean hasReportedPaths;
    private long entries;
    private long textBytes;

    /** A sorted set of role numbers, each with a mask of permissions. */
    static final class Numbers {
        private int[] numbers = new int[1];
        private byte[] masks = new byte[1];
        private int size;

        private void add(int number, int mask) {
            if (size == numbers.length) {
                numbers = Arrays.copyOf(numbers, 2 * size);
                masks = Arrays.copyOf(masks, 2 * size);
            }
            numbers[size] = number;
            masks[size++] = (byte) mask;
        }

        int size() {
            return size;
        }

        int number(int position) {
            return numbers[position];
        }

        /** The first role in both this set and {@code others} whose mask has one of the bits; -1 for none. */
        int firstOf(Numbers others, int bits) {
            boolean isShorter = size <= others.size;
            for (int i = 0; i < Math.min(size, others.size); i++) {
                int position = isShorter ? i : Arrays.binarySearch(numbers, 0, size, others.numbers[i]);
                boolean isShared = isShorter
                        ? Arrays.binarySearch(others.numbers, 0, others.size, numbers[i]) >= 0
                        : position >= 0;
                if (isShared && (masks[position] & bits) != 0) {
                    return numbers[position];
                }
            }
            return -1;
        }
    }

    /** A path that the policy names, or an ancestor of one. */
    static final class Node {
        // A path that begins with this node's path, and is shared between nodes. A copy for each ancestor would take
        // memory quadratic in the depth.
        private final String text;
        private final int length;

        private @Nullable Map<Name, Node> children;
        private @Nullable Numbers grants;
        private @Nullable Numbers grantsBelow;
        private PathMode mode = PathMode.OPEN;
        private boolean hasModeBelow;
        private int pathsBelow;
        private @Nullable Tenant tenant;

        private Node(String text, int length) {
            this.text = text;
            this.length = length;
        }

        ZnodePath path() {
            return new ZnodePath(text.substring(0, length));
        }

        PathMode mode() {
            return mode;
        }

        /** The roles with a grant at this path, with their permissions. */
        @Nullable Numbers grants() {
            return grants;
        }

        /** The roles with a grant somewhere below this path. */
        @Nullable Numbers grantsBelow() {
            return grantsBelow;
        }

        /** Whether some path below this one has the mode REPORT or CLOSED. */
        boolean hasModeBelow() {
            return hasModeBelow;
        }

        /** How often the policy names a path below this one. */
        int pathsBelow() {
            return pathsBelow;
        }

        Iterable<Node> children() {
            return children == null ? List.of() : children.values();
        }

        /** The next node on the way to a path that is at or below this one; null if there is none. */
        @Nullable Node towards(String path) {
            return children == null || length == path.length() ? null : children.get(nextName(path));
        }

        /** Whether this node, which must be on the way to the path, is the path's own node. */
        boolean isAt(String path) {
            return length == path.length();
        }

        private Name nextName(String path) {
            return Name.at(path, length == 1 ? 1 : length + 1);
        }
    }

    /** One component of a path, as a range instead of a copy, because every request looks up several. */
    private record Name(String path, int start, int end, int hash) implements Comparable<Name> {
        static Name at(String path, int start) {
            int end = start;
            int hash = 0;
            while (end < path.length() && path.charAt(end) != '/') {
                hash = 31 * hash + path.charAt(end++);
            }
            return new Name(path, start, end, hash);
        }

        @Override
        public int hashCode() {
            return hash;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Name name
                    && end - start == name.end - name.start
                    && path.regionMatches(start, name.path, name.start, end - start);
        }

        /** Comparable, so that hash map lookups stay fast when hashes collide. */
        @Override
        public int compareTo(Name other) {
            return path.substring(start, end).compareTo(other.path.substring(other.start, other.end));
        }
    }

    AccessIndex(
            PersistentSortedMap<String, List<Secret>> users,
            PersistentSortedMap<String, Role> allRoles,
            PersistentSortedMap<ZnodePath, PathMode> paths,
            PersistentSortedMap<String, Tenant> tenants) {
        users.forEach((name, secrets) -> {
            count(name);
            for (Secret secret : secrets) {
                count("");
                secretsById.put(secret.identity(name).id(), secret);
            }
        });
        allRoles.forEach(this::addRole);
        paths.forEach((path, mode) -> {
            count(path.value());
            Node node = root;
            for (; !node.isAt(path.value()); node = next(node, path.value())) {
                node.hasModeBelow = true;
            }
            node.mode = mode;
            hasClosedPaths |= mode == PathMode.CLOSED;
            hasReportedPaths |= mode == PathMode.REPORT;
        });
        tenants.forEach((name, tenant) -> addTenant(tenant));
    }

    private void addTenant(Tenant tenant) {
        String path = tenant.root().value();
        count(tenant.name() + path);
        entries += TENANT_ENTRIES;
        Node node = root;
        while (!node.isAt(path)) {
            node = next(node, path);
        }
        node.tenant = tenant;
        if (tenant.isFrozen()) {
            frozen.add(tenant);
        }
    }

    @Nullable Tenant tenantAt(String path) {
        Node node = root;
        while (node != null && node.tenant == null) {
            node = node.towards(path);
        }
        return node == null ? null : node.tenant;
    }

    /** The tenants that are frozen. */
    List<Tenant> frozen() {
        return frozen;
    }

    private void addRole(String name, Role role) {
        int number = roles.size();
        count(name);
        names.add(name);
        roles.add(role);
        role.members().forEach((member, _) -> {
            count(member.toString());
            if (member.scheme().equals(Identity.IP) && !rolesByMember.containsKey(member)) {
                networks.add(member);
            }
            rolesByMember.computeIfAbsent(member, first -> new Numbers()).add(number, 0);
        });
        role.grants().forEach((path, mask) -> addGrant(number, path.value(), mask));
    }

    private void addGrant(int role, String path, int mask) {
        count(path);
        Node node = root;
        for (; !node.isAt(path); node = next(node, path)) {
            Numbers below = node.grantsBelow == null ? new Numbers() : node.grantsBelow;
            if (below.size == 0 || below.number(below.size - 1) != role) {
                below.add(role, 1);
            }
            node.grantsBelow = below;
        }
        node.grants = node.grants == null ? new Numbers() : node.grants;
        node.grants.add(role, mask);
    }

    private Node next(Node node, String path) {
        entries++;
        node.pathsBelow++;
        Name name = node.nextName(path);
        node.children = node.children == null ? new LinkedHashMap<>(2) : node.children;
        return node.children.computeIfAbsent(name, first -> new Node(path, name.end()));
    }

    private void count(String text) {
        entries++;
        textBytes += text.getBytes(UTF_8).length;
    }

    Node root() {
        return root;
    }

    /** The node of a path; null if the policy names neither that path nor one below it. */
    @Nullable Node find(ZnodePath path) {
        Node node = root;
        while (node != null && !node.isAt(path.value())) {
            node = node.towards(path.value());
        }
        return node;
    }

    String name(int role) {
        return names.get(role);
    }

    Role role(int role) {
        return roles.get(role);
    }

    @Nullable Numbers rolesOf(Identity member) {
        return rolesByMember.get(member);
    }

    /** The role members with the scheme {@code ip}. */
    List<Identity> networks() {
        return networks;
    }

    boolean hasSecret(Identity secret) {
        return secretsById.containsKey(secret.id());
    }

    boolean hasClosedPaths() {
        return hasClosedPaths;
    }

    boolean hasReportedPaths() {
        return hasReportedPaths;
    }

    long entries() {
        return entries;
    }

    long textBytes() {
        return textBytes;
    }
}
