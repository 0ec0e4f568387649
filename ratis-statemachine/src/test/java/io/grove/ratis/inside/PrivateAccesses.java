package io.grove.ratis.inside;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the {@link PrivateAccess} constants of this package's classes, and resolves them against the Ratis on the class
 * path. The CI stage {@code ratis} runs it as a program, so it uses no test library.
 */
final class PrivateAccesses {
    private static final String PACKAGE = PrivateAccess.class.getPackageName();

    /** The failure is empty if the access resolves. */
    record Lookup(String user, String access, String failure) {}

    private PrivateAccesses() {}

    public static void main(String[] arguments) throws Exception {
        for (Lookup lookup : lookUpAll()) {
            String result = lookup.failure().isEmpty() ? "resolves" : "UNRESOLVED";
            System.out.println("%-11s %-14s %s  %s"
                    .formatted(result, lookup.user(), lookup.access(), lookup.failure())
                    .strip());
        }
    }

    static List<Lookup> lookUpAll() throws IOException, URISyntaxException {
        List<Lookup> lookups = new ArrayList<>();
        for (String user : classNames()) {
            try {
                for (Field field : Class.forName(PACKAGE + "." + user).getDeclaredFields()) {
                    if (Modifier.isStatic(field.getModifiers())
                            && PrivateAccess.class.isAssignableFrom(field.getType())) {
                        field.setAccessible(true);
                        lookups.add(lookUp(user, (PrivateAccess) field.get(null)));
                    }
                }
            } catch (ReflectiveOperationException | LinkageError e) {
                lookups.add(new Lookup(user, "the whole class", e.toString()));
            }
        }
        return lookups;
    }

    static Lookup lookUp(String user, PrivateAccess access) {
        try {
            access.resolve();
            return new Lookup(user, access.toString(), "");
        } catch (ReflectiveOperationException | LinkageError e) {
            return new Lookup(user, access.toString(), e.toString());
        }
    }

    private static List<String> classNames() throws IOException, URISyntaxException {
        Path directory = Path.of(
                        PrivateAccess.class.getResource("PrivateAccess.class").toURI())
                .getParent();
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".class"))
                    .map(name -> name.replace(".class", ""))
                    .sorted()
                    .toList();
        }
    }
}
