package io.grove.cli.policy;

import io.grove.cli.document.Node;
import io.grove.cli.document.Node.Field;
import io.grove.cli.document.Node.Mapping;
import io.grove.cli.document.Node.Scalar;
import io.grove.cli.document.Node.Sequence;
import io.grove.cli.subtree.Description;
import io.grove.client.AccessPolicy;
import io.grove.client.Duty;
import io.grove.client.Identity;
import io.grove.client.PathMode;
import io.grove.client.Permission;
import io.grove.client.Tenant;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A policy as a file describes it: one document whose only field is {@code access}. It never contains secrets.
 *
 * @param sections which of {@link #USERS}, {@link #ROLES}, {@link #CLOSED}, {@link #REPORTED} and {@link #TENANTS} the
 *     file has
 * @param users the names of users
 * @param roles the roles, each complete
 * @param paths the closed and reported paths
 * @param tenants the tenants, none of them frozen
 * @param owners the owners by tenant, for the tenants that specify owners
 */
public record PolicyFile(
        Set<String> sections,
        Set<String> users,
        Map<String, AccessPolicy.Role> roles,
        Map<String, PathMode> paths,
        Map<String, Tenant> tenants,
        Map<String, Set<Identity>> owners) {
    /** The top-level field. */
    public static final String ACCESS = "access";

    /** The section with the names of users. */
    public static final String USERS = "users";

    /** The section of roles. */
    public static final String ROLES = "roles";

    /** The section of closed paths. */
    public static final String CLOSED = "closed";

    /** The section of paths in the report mode, where missing grants are only recorded in the audit log. */
    public static final String REPORTED = "reported";

    /** The section of tenants. */
    public static final String TENANTS = "tenants";

    /**
     * The limit on a policy's text after YAML aliases are expanded: far more than an ensemble accepts. The aliases of a
     * short file could otherwise exhaust the heap.
     */
    private static final int CHARS_MAX = 8 << 20;

    /** Whether documents are meant as a policy, and not as znodes, whose paths begin with a slash. */
    public static boolean isIn(List<Node> documents) {
        return documents.stream()
                .anyMatch(document -> document instanceof Mapping mapping
                        && mapping.fields().stream()
                                .anyMatch(field -> field.name().equals(ACCESS)));
    }

    /**
     * Reads documents that {@link #isIn} accepts; throws {@link IllegalArgumentException} with the line number of an
     * error.
     */
    public static PolicyFile of(List<Node> documents) {
        Node last = documents.getLast();
        if (documents.size() > 1
                || !(last instanceof Mapping top)
                || top.fields().size() > 1) {
            throw last.wrong("a file with '" + ACCESS
                    + "' can contain nothing else, because the policy and znodes cannot be changed atomically");
        }
        return new Reader().file(top.fields().getFirst().value());
    }

    /** Reads one file. */
    private static final class Reader {
        private final Set<String> sections = new HashSet<>();
        private final Set<String> users = new TreeSet<>();
        private final Map<String, AccessPolicy.Role> roles = new TreeMap<>();
        private final Map<String, PathMode> paths = new TreeMap<>();
        private final Map<String, Tenant> tenants = new TreeMap<>();
        private final Map<String, Set<Identity>> owners = new TreeMap<>();
        private long chars;

        PolicyFile file(Node access) {
            for (Field field : fields(access)) {
                Node value = field.value();
                switch (field.name()) {
                    case USERS -> items(value).forEach(item -> users.add(read(item, PolicyWords::name)));
                    case ROLES ->
                        fields(value)
                                .forEach(role -> roles.put(read(role.key(), PolicyWords::name), role(role.value())));
                    case TENANTS -> fields(value).forEach(this::addTenant);
                    case CLOSED -> addPaths(value, PathMode.CLOSED);
                    case REPORTED -> addPaths(value, PathMode.REPORT);
                    default ->
                        throw field.key()
                                .wrong("'" + ACCESS + "' has the fields users, roles, closed, reported and tenants");
                }
                sections.add(field.name());
            }
            if (sections.isEmpty()) {
                throw access.wrong("'" + ACCESS + "' is empty");
            }
            for (Tenant tenant : tenants.values()) {
                if (owners.containsKey(tenant.name()) && roles.containsKey(tenant.ownerRole())) {
                    throw access.wrong("the owners of " + tenant.name()
                            + " are named twice: by the tenant, and by the role " + tenant.ownerRole());
                }
            }
            return new PolicyFile(sections, users, roles, paths, tenants, owners);
        }

        private void addTenant(Field tenant) {
            String name = read(tenant.key(), PolicyWords::tenantName);
            String root = "/" + name;
            Map<TenantLimit, Long> limits = new EnumMap<>(TenantLimit.class);
            for (Field field : fields(tenant.value())) {
                switch (field.name()) {
                    case "root" -> root = read(field.value(), Reader::path);
                    case "owners" ->
                        owners.put(
                                name,
                                new LinkedHashSet<>(items(field.value()).stream()
                                        .map(item -> read(item, PolicyWords::identity))
                                        .toList()));
                    default -> {
                        TenantLimit limit = Stream.of(TenantLimit.values())
                                .filter(known -> known.word().equals(field.name()))
                                .findFirst()
                                .orElseThrow(() -> field.key()
                                        .wrong("a tenant has the fields root, owners, bytes, znodes,"
                                                + " sessions, watches, requests and burst"));
                        limits.put(limit, read(field.value(), limit::read));
                    }
                }
            }
            try {
                tenants.put(name, new Tenant(name, root, TenantLimit.changed(Tenant.Limits.NONE, limits), false));
            } catch (IllegalArgumentException e) {
                throw tenant.key().wrong(String.valueOf(e.getMessage()));
            }
        }

        private void addPaths(Node list, PathMode mode) {
            for (Node item : items(list)) {
                String path = read(item, Reader::path);
                if (paths.computeIfAbsent(path, absent -> mode) != mode) {
                    throw item.wrong(path + " is both closed and reported");
                }
            }
        }

        private AccessPolicy.Role role(Node role) {
            Set<Identity> members = new LinkedHashSet<>();
            Map<String, Set<Permission>> grants = new HashMap<>();
            Set<Duty> duties = EnumSet.noneOf(Duty.class);
            for (Field field : fields(role)) {
                Node value = field.value();
                switch (field.name()) {
                    case "members" -> items(value).forEach(item -> members.add(read(item, PolicyWords::identity)));
                    case "grants" ->
                        fields(value)
                                .forEach(grant -> grants.put(
                                        read(grant.key(), Reader::path),
                                        read(grant.value(), PolicyWords::permissions)));
                    case "duties" -> items(value).forEach(item -> duties.add(read(item, PolicyWords::duty)));
                    default -> throw field.key().wrong("a role has the fields members, grants and duties");
                }
            }
            return new AccessPolicy.Role(members, grants, duties);
        }

        private static String path(String text) {
            if (!Description.isPath(text)) {
                throw new IllegalArgumentException("this is not the path of a znode, such as /app");
            }
            return text;
        }

        private <T> T read(Node node, Function<String, T> parser) {
            if (!(node instanceof Scalar scalar) || isNothing(node)) {
                throw node.wrong("a string is expected here");
            }
            chars += scalar.text().length() + 1;
            if (chars > CHARS_MAX) {
                throw node.wrong("the policy has more than " + (CHARS_MAX >> 20) + " MiB");
            }
            try {
                return parser.apply(scalar.text());
            } catch (IllegalArgumentException e) {
                throw node.wrong(String.valueOf(e.getMessage()));
            }
        }

        /** A single scalar is treated as a one-element list. */
        private static List<Node> items(Node node) {
            if (node instanceof Mapping) {
                throw node.wrong("a list is expected here");
            }
            if (node instanceof Sequence sequence) {
                return sequence.items();
            }
            return isNothing(node) ? List.of() : List.of(node);
        }

        private static List<Field> fields(Node node) {
            if (isNothing(node)) {
                return List.of();
            }
            if (!(node instanceof Mapping mapping)) {
                throw node.wrong("a mapping is expected here");
            }
            Set<String> names = new HashSet<>();
            for (Field field : mapping.fields()) {
                if (!names.add(field.name())) {
                    throw field.key().wrong("this name occurs twice");
                }
            }
            return mapping.fields();
        }

        private static boolean isNothing(Node node) {
            return node instanceof Scalar scalar && scalar.kind() == Node.Kind.NOTHING;
        }
    }
}
