package io.grove.client.spring.internal;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AccessFlag;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the class files of a class loader. A class that was generated at run time has none. Not thread-safe. */
final class ClassFiles {
    private final ClassLoader loader;
    private final Map<ClassDesc, Optional<ClassModel>> models = new HashMap<>();

    ClassFiles(ClassLoader loader) {
        this.loader = loader;
    }

    static ClassDesc name(Class<?> type) {
        // The name of a lambda's class contains a slash, which is not valid in a class file.
        return ClassDesc.of(type.getName().replace('/', '$'));
    }

    static boolean isOfJdk(ClassDesc type) {
        return type.descriptorString().startsWith("Ljava/");
    }

    /** The methods of a class in the order in which a call looks for them: its own, then the inherited ones. */
    Stream<MethodModel> methods(ClassDesc type) {
        List<ClassModel> classes = withSuperclasses(type).toList();
        return Stream.concat(classes.stream(), classes.stream().flatMap(this::interfaces))
                .flatMap(model -> model.methods().stream());
    }

    /** The code that a call runs on an object of the method's owner; empty if the method is abstract. */
    Optional<MethodModel> implementation(MethodName method) {
        return methods(method.owner())
                .filter(found -> found.methodName().equalsString(method.name())
                        && found.methodTypeSymbol().equals(method.type())
                        && found.code().isPresent())
                .findFirst();
    }

    /** The only abstract method of an interface, or of a JDK class such as {@code TimerTask}; empty for other types. */
    Optional<MethodName> functionalMethod(ClassDesc type) {
        boolean isInterface = model(type)
                .filter(model -> model.flags().has(AccessFlag.INTERFACE))
                .isPresent();
        if (!isInterface && !isOfJdk(type)) {
            return Optional.empty();
        }
        List<MethodName> open = methods(type)
                .filter(method -> method.flags().has(AccessFlag.ABSTRACT))
                .map(method -> MethodName.of(method).in(type))
                .distinct()
                .filter(method -> implementation(method).isEmpty())
                .toList();
        return open.size() == 1 ? Optional.of(open.getFirst()) : Optional.empty();
    }

    /** The class that declares a field which code accesses through this type. */
    ClassDesc fieldOwner(ClassDesc type, String field) {
        return withSuperclasses(type)
                .filter(model -> model.fields().stream()
                        .anyMatch(declared -> declared.fieldName().equalsString(field)))
                .map(model -> model.thisClass().asSymbol())
                .findFirst()
                .orElse(type);
    }

    private Stream<ClassModel> withSuperclasses(ClassDesc type) {
        return model(type).stream()
                .flatMap(model -> Stream.concat(
                        Stream.of(model),
                        model.superclass().stream().flatMap(parent -> withSuperclasses(parent.asSymbol()))));
    }

    private Stream<ClassModel> interfaces(ClassModel type) {
        return type.interfaces().stream()
                .flatMap(entry -> model(entry.asSymbol()).stream())
                .flatMap(model -> Stream.concat(Stream.of(model), interfaces(model)));
    }

    private Optional<ClassModel> model(ClassDesc type) {
        return type.isClassOrInterface() ? models.computeIfAbsent(type, this::read) : Optional.empty();
    }

    private Optional<ClassModel> read(ClassDesc type) {
        String descriptor = type.descriptorString();
        String file = descriptor.substring(1, descriptor.length() - 1) + ".class";
        try (InputStream bytes = loader.getResourceAsStream(file)) {
            return bytes == null ? Optional.empty() : Optional.of(ClassFile.of().parse(bytes.readAllBytes()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the class file " + file, e);
        }
    }
}
