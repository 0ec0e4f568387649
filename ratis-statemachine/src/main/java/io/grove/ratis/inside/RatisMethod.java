package io.grove.ratis.inside;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A method of Ratis's server that is not public. Correctness depends on it, so calling a missing one is an error. */
final class RatisMethod implements PrivateAccess {
    private final String owner;
    private final String result;
    private final String name;
    private final List<String> parameters;
    private volatile @Nullable Method resolved;

    /** {@code owner} is as in {@link PrivateAccess#serverClass}, and the other types are simple class names. */
    RatisMethod(String owner, String result, String name, String... parameters) {
        this.owner = owner;
        this.result = result;
        this.name = name;
        this.parameters = List.of(parameters);
    }

    /** Calls a method that always returns a value. */
    Object get(Object target) {
        return Objects.requireNonNull(call(target), name);
    }

    /** Calls the method; its IOException is thrown as an UncheckedIOException. */
    @Nullable Object call(Object target, Object... arguments) {
        try {
            return method().invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof IOException failure
                    ? new UncheckedIOException(failure)
                    : new IllegalStateException(name + " has failed", e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of Ratis has no method " + this, e);
        }
    }

    @Override
    public void resolve() throws ReflectiveOperationException {
        method();
    }

    private Method method() throws ReflectiveOperationException {
        Method method = resolved;
        if (method == null) {
            method = Arrays.stream(PrivateAccess.serverClass(owner).getDeclaredMethods())
                    .filter(this::matches)
                    .findFirst()
                    .orElseThrow(() -> new NoSuchMethodException(result + " " + this));
            method.setAccessible(true);
            resolved = method;
        }
        return method;
    }

    private boolean matches(Method method) {
        return method.getName().equals(name)
                && method.getReturnType().getSimpleName().equals(result)
                && Arrays.stream(method.getParameterTypes())
                        .map(Class::getSimpleName)
                        .toList()
                        .equals(parameters);
    }

    @Override
    public String toString() {
        return owner + "." + name + "(" + String.join(", ", parameters) + ")";
    }
}
