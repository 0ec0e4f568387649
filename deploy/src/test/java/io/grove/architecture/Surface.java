package io.grove.architecture;

import io.grove.Grove;
import io.grove.server.security.AuthenticationProvider;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** What programs and scripts of users can depend on, one line for each thing. */
final class Surface {
    /** Begins the line of a method that a user's own implementation has to have; there must never be a new one. */
    static final String IMPLEMENT = "implement ";

    private static final List<String> PACKAGES = List.of(
            "io.grove", "io.grove.client", "io.grove.client.grpc", "io.grove.client.otel", "io.grove.client.recipe");

    /** The first column of a table row, and the second. */
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([a-z0-9_.]+)` \\| ([^|]*) \\|(?: ([^|]*) \\|)?");

    private final SortedSet<String> lines = new TreeSet<>();

    SortedSet<String> lines() {
        return lines;
    }

    /** Adds the public types with their constructors, methods and constants. */
    Surface withTypes() throws IOException, ReflectiveOperationException {
        Path library = Path.of(URI.create(
                Grove.class.getProtectionDomain().getCodeSource().getLocation().toString()));
        if (Files.isDirectory(library)) {
            addTypes(library);
        } else {
            try (FileSystem jar = FileSystems.newFileSystem(library)) {
                addTypes(jar.getPath("/"));
            }
        }
        add(AuthenticationProvider.class);
        return this;
    }

    private void addTypes(Path root) throws IOException, ReflectiveOperationException {
        for (String packageName : PACKAGES) {
            try (Stream<Path> files = Files.list(root.resolve(packageName.replace('.', '/')))) {
                for (Path file :
                        files.filter(path -> path.toString().endsWith(".class")).toList()) {
                    String name = file.getFileName().toString().replace(".class", "");
                    Class<?> type = Class.forName(packageName + "." + name, false, Surface.class.getClassLoader());
                    if (isPublic(type)) {
                        add(type);
                    }
                }
            }
        }
    }

    private static boolean isPublic(Class<?> type) {
        Class<?> around = type.getEnclosingClass();
        return Modifier.isPublic(type.getModifiers()) && (around == null || isPublic(around));
    }

    private void add(Class<?> type) {
        String name = type.getName();
        lines.add("type " + name);
        for (Executable constructor : type.getConstructors()) {
            lines.add("new " + name + parameters(constructor));
        }
        for (Method method : type.getMethods()) {
            if (method.getDeclaringClass().getName().startsWith("io.grove.") && !method.isSynthetic()) {
                lines.add("call " + name + (Modifier.isStatic(method.getModifiers()) ? "::" : "#") + method.getName()
                        + parameters(method) + " " + method.getReturnType().getTypeName());
                if (Modifier.isAbstract(method.getModifiers())) {
                    lines.add(IMPLEMENT + name + "#" + method.getName() + parameters(method));
                }
            }
        }
        for (Field field : type.getFields()) {
            lines.add("constant " + name + "." + field.getName());
        }
    }

    private static String parameters(Executable executable) {
        return Arrays.stream(executable.getParameterTypes())
                .map(Class::getTypeName)
                .collect(Collectors.joining(",", "(", ")"));
    }

    /** Adds the commands with their options. */
    Surface withCommands(CommandLine line) {
        CommandSpec spec = line.getCommandSpec();
        if (spec.usageMessage().hidden()) {
            return this;
        }
        String command = spec.qualifiedName();
        lines.add("command " + command);
        spec.options().forEach(option -> {
            for (String name : option.names()) {
                lines.add("flag " + command + " " + name);
            }
        });
        line.getSubcommands().values().forEach(this::withCommands);
        return this;
    }

    /** Adds the rows of a page's tables, which other tests compare with the program. */
    Surface withRows(String kind, String page, int columns) {
        for (Matcher row = ROW.matcher(page); row.find(); ) {
            lines.add(kind + " " + row.group(1) + (columns > 1 ? " " + row.group(2) + " " + row.group(3) : ""));
        }
        return this;
    }
}
