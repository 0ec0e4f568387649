package io.grove.ratis.inside;

/**
 * A field or method of Ratis that is not public. Each one is a constant of the class that uses it, so that all of them
 * can be found and checked against another version of Ratis without starting a server.
 */
sealed interface PrivateAccess permits RatisField, RatisMethod {
    /** Looks the member up, and fails unless it exists with the expected type. */
    void resolve() throws ReflectiveOperationException;

    /** Loads a class of Ratis, whose name is relative to the package {@code org.apache.ratis.server}. */
    static Class<?> serverClass(String name) throws ClassNotFoundException {
        return Class.forName("org.apache.ratis.server." + name, false, PrivateAccess.class.getClassLoader());
    }
}
