package reproductions.support;

import java.lang.reflect.Field;
import java.lang.reflect.Method;

/** Reflective access to Ratis, to force a schedule or to observe. A missing name breaks the scenario. */
public final class Internals {
    private Internals() {}

    /** Follows a chain of fields, such as {@code get(division, "state", "votedFor")}. */
    public static Object get(Object target, String... names) {
        Object value = target;
        for (String name : names) {
            Object owner = value;
            value = Scenario.call(() -> field(owner, name).get(owner));
        }
        return value;
    }

    public static void set(Object target, String name, Object value) {
        Scenario.call(() -> {
            field(target, name).set(target, value);
            return null;
        });
    }

    /** Calls the method that has this name and this number of parameters. */
    public static Object call(Object target, String name, Object... arguments) {
        for (Class<?> type = target.getClass(); type != null; type = type.getSuperclass()) {
            for (Method method : type.getDeclaredMethods()) {
                if (method.getName().equals(name) && method.getParameterCount() == arguments.length) {
                    method.setAccessible(true);
                    return Scenario.call(() -> method.invoke(target, arguments));
                }
            }
        }
        throw new BrokenScenarioException(target.getClass().getName() + " has no method " + name);
    }

    private static Field field(Object target, String name) {
        for (Class<?> type = target.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    field.setAccessible(true);
                    return field;
                }
            }
        }
        throw new BrokenScenarioException(target.getClass().getName() + " has no field " + name);
    }
}
