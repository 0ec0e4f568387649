package io.grove.testing;

import static org.awaitility.Awaitility.await;

import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.assertj.core.util.introspection.FieldSupport;

/** Shows what objects keep in memory, without measuring the heap. */
public final class Memory {
    private static final int OBJECT_BYTES = 16;
    private static final int REFERENCE_BYTES = 4;

    private Memory() {}

    /** Fails if the object is still reachable. */
    public static void awaitCollected(WeakReference<?> reference) {
        await().until(() -> {
            System.gc();
            return reference.refersTo(null);
        });
    }

    /** The approximate size of the texts, collections and Grove's objects that are reachable from an object. */
    public static long reachableBytes(Object root) {
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Object> open = new ArrayDeque<>(List.of(root));
        long bytes = 0;
        while (!open.isEmpty()) {
            Object next = open.pop();
            if (seen.add(next)) {
                Collection<?> parts = parts(next);
                bytes += OBJECT_BYTES + (next instanceof String text ? text.length() : REFERENCE_BYTES * parts.size());
                parts.stream().filter(Objects::nonNull).forEach(open::push);
            }
        }
        return bytes;
    }

    private static Collection<?> parts(Object object) {
        if (!object.getClass().getName().startsWith("io.grove.")) {
            return object instanceof Collection<?> elements ? elements : List.of();
        }
        return Arrays.stream(object.getClass().getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers())
                        && !field.getType().isPrimitive())
                .map(Field::getName)
                .map(name -> FieldSupport.EXTRACTION.fieldValue(name, Object.class, object))
                .toList();
    }
}
