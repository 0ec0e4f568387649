package io.grove.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.properties.HasModifiers;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.grove.style.Repository;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The public surface that users' applications and scripts can depend on, one line per item. */
final class Surface {
    /** The class files of the public packages, and of the one interface of the server that users implement. */
    private static final Pattern API = Pattern.compile(".*/io/grove/((test/|client/((grpc|otel|recipe|spring)/)?)?[^/]+"
            + "|server/security/AuthenticationProvider)\\.class");

    /** The interfaces that applications implement, so that a new abstract method would break them. */
    private static final Pattern CALLBACK =
            Pattern.compile(".*(Listener|TokenSource|Tracing|Tracing\\$Span|\\$Work|AuthenticationProvider)");

    private static final Set<String> OBJECT_METHODS = Set.of("equals", "hashCode", "toString");
    private static final List<String> MODULES = List.of("client", "client/spring", "client/test", "server");
    private static final String PROPERTIES = "org.springframework.boot.context.properties.ConfigurationProperties";
    private static final String BEAN = "org.springframework.context.annotation.Bean";

    /** The first three columns of a table row. */
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([a-z0-9_.]+)` \\| ([^|]*) \\|(?: ([^|]*) \\|)?");

    private static final Pattern LABEL = Pattern.compile("`(\\w+)`");

    private final SortedSet<String> lines = new TreeSet<>();

    SortedSet<String> lines() {
        return lines;
    }

    /**
     * Adds the public types with their fields and methods, and the Spring Boot starter's properties and beans. It reads
     * class files, because the starter's classes cannot be loaded without Spring.
     */
    Surface withTypes() {
        for (JavaClass type : new ClassFileImporter()
                .withImportOption(location -> location.matches(API))
                .importPaths(MODULES.stream()
                        .map(module -> Repository.ROOT.resolve(module + "/target/classes"))
                        .toList())) {
            if (isVisible(type)) {
                addType(type);
            }
            addSpring(type);
        }
        return this;
    }

    private static boolean isVisible(JavaClass type) {
        return isPublic(type)
                && type.getEnclosingClass().map(Surface::isVisible).orElse(true);
    }

    private static boolean isPublic(HasModifiers part) {
        return part.getModifiers().contains(JavaModifier.PUBLIC);
    }

    private void addType(JavaClass type) {
        String name = type.getName();
        lines.add("type " + name);
        type.getConstructors().stream()
                .filter(Surface::isPublic)
                .forEach(constructor -> lines.add("new " + name + parameters(constructor)));
        type.getAllFields().stream()
                .filter(Surface::isPublic)
                .forEach(field -> lines.add("constant " + name + "." + field.getName()));
        Stream.concat(type.getAllRawSuperclasses().stream(), type.getAllRawInterfaces().stream())
                .filter(parent -> isPublic(parent) && !type.isEnum())
                .filter(parent -> !parent.isEquivalentTo(Object.class) && !parent.isEquivalentTo(Record.class))
                .forEach(parent -> lines.add("extends " + name + " " + parent.getName()));
        for (JavaMethod method : methods(type)) {
            String separator = method.getModifiers().contains(JavaModifier.STATIC) ? "::" : "#";
            lines.add("call " + name + separator + signature(method) + " " + name(method.getRawReturnType()));
        }
        if (type.isInterface() && CALLBACK.matcher(name).matches()) {
            lines.add("implement " + name + " " + abstractMethods(type));
        }
    }

    private static String abstractMethods(JavaClass type) {
        return methods(type).stream()
                .filter(method -> method.getModifiers().contains(JavaModifier.ABSTRACT))
                .map(Surface::signature)
                .sorted()
                .collect(Collectors.joining(" "));
    }

    private static String signature(JavaMethod method) {
        return method.getName() + parameters(method);
    }

    /** The public methods that a type declares, or inherits from another Grove type. */
    private static List<JavaMethod> methods(JavaClass type) {
        List<JavaMethod> methods = new ArrayList<>(type.getMethods());
        type.getAllRawSuperclasses().forEach(parent -> methods.addAll(parent.getMethods()));
        type.getAllRawInterfaces().stream()
                .flatMap(parent -> parent.getMethods().stream())
                .filter(method -> !method.getModifiers().contains(JavaModifier.STATIC))
                .forEach(methods::add);
        Set<String> overriding = new HashSet<>();
        return methods.stream()
                .filter(method -> isPublic(method) && overriding.add(method.getName() + method.getDescriptor()))
                .filter(method -> !method.getModifiers().contains(JavaModifier.SYNTHETIC))
                .filter(method -> !OBJECT_METHODS.contains(method.getName()))
                .filter(method -> method.getOwner().getName().startsWith("io.grove."))
                .toList();
    }

    private static String parameters(JavaCodeUnit unit) {
        return unit.getRawParameterTypes().stream().map(Surface::name).collect(Collectors.joining(",", "(", ")"));
    }

    private static String name(JavaClass type) {
        return type.isArray() ? name(type.getComponentType()) + "[]" : type.getName();
    }

    private void addSpring(JavaClass type) {
        type.getMethods().stream()
                .filter(method -> method.isAnnotatedWith(BEAN))
                .forEach(method -> lines.add("bean " + name(method.getRawReturnType())));
        if (type.isAnnotatedWith(PROPERTIES)) {
            Object prefix = type.getAnnotationOfType(PROPERTIES).get("value").orElseThrow();
            for (JavaField field : type.getFields()) {
                String key = field.getName().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
                lines.add("property " + prefix + "." + key);
            }
        }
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

    /** Adds the settings from a page's tables. Another test compares that page with the code. */
    Surface withSettings(String page) {
        ROW.matcher(page).results().forEach(row -> lines.add("setting " + row.group(1)));
        return this;
    }

    /** Adds the metrics and their labels from a page's tables. */
    Surface withMetrics(String page) {
        for (Matcher row = ROW.matcher(page); row.find(); ) {
            String metric = row.group(1);
            lines.add("metric " + metric + " " + row.group(2));
            LABEL.matcher(row.group(3)).results().forEach(label -> lines.add("label " + metric + " " + label.group(1)));
        }
        return this;
    }
}
