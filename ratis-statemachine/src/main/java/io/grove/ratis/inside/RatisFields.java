package io.grove.ratis.inside;

import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes private fields of Ratis's objects, where Ratis has no setting. Safety never depends on
 * such a write: if the JVM rejects it, the member logs that and keeps Ratis's default behavior.
 */
final class RatisFields {
    private static final Logger LOG = LoggerFactory.getLogger(RatisFields.class);

    private RatisFields() {}

    /** The value of a field; null if it cannot be read. */
    static @Nullable Object read(@Nullable Object owner, String name) {
        try {
            return owner == null ? null : field(owner, name).get(owner);
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.warn("event=ratis_field_not_read name={} reason=\"{}\"", name, e.toString());
            return null;
        }
    }

    /** Sets a field; returns whether that was possible. */
    static boolean replace(Object owner, String name, Object value) {
        try {
            field(owner, name).set(owner, value);
            return true;
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.warn("event=ratis_field_not_replaced name={} reason=\"{}\"", name, e.toString());
            return false;
        }
    }

    private static Field field(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
