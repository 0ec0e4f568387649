package io.grove.ratis.inside;

import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A private field of Ratis, which Grove reads or writes where Ratis has no setting. Safety never depends on such a
 * write: if the JVM rejects it, the member logs that and keeps Ratis's default behavior.
 */
final class RatisField implements PrivateAccess {
    private static final Logger LOG = LoggerFactory.getLogger(RatisField.class);

    private final String owner;
    private final String type;
    private final String name;

    /** {@code owner} is as in {@link PrivateAccess#serverClass}, and {@code type} is a simple class name. */
    RatisField(String owner, String type, String name) {
        this.owner = owner;
        this.type = type;
        this.name = name;
    }

    /** The field's value; null if it cannot be read. */
    @Nullable Object read(@Nullable Object target) {
        try {
            return target == null ? null : field().get(target);
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.warn("event=ratis_field_not_read name={} reason=\"{}\"", name, e.toString());
            return null;
        }
    }

    /** Sets the field; returns whether that was possible. */
    boolean replace(Object target, Object value) {
        try {
            field().set(target, value);
            return true;
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.warn("event=ratis_field_not_replaced name={} reason=\"{}\"", name, e.toString());
            return false;
        }
    }

    @Override
    public void resolve() throws ReflectiveOperationException {
        field();
    }

    private Field field() throws ReflectiveOperationException {
        Field field = PrivateAccess.serverClass(owner).getDeclaredField(name);
        if (!field.getType().getSimpleName().equals(type)) {
            throw new NoSuchFieldException(
                    name + " has the type " + field.getType().getName());
        }
        field.setAccessible(true);
        return field;
    }

    @Override
    public String toString() {
        return owner + "." + name;
    }
}
