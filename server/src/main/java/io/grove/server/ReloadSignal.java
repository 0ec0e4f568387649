package io.grove.server;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;

/** Takes SIGHUP, which asks a daemon to read its files again, from the Java VM, which would end the process. */
public final class ReloadSignal {
    private ReloadSignal() {}

    /**
     * Runs an action for each signal from now on, on a thread of its own. Java has no public interface for signals, and
     * the compiler warns of the internal one, so this class uses reflection.
     *
     * @return false if the VM does not hand the signal over, as with {@code -Xrs}
     */
    public static boolean handle(Runnable action) {
        InvocationHandler calls = (proxy, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
                return method.invoke(action, arguments);
            }
            action.run();
            return null;
        };
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            signal.getMethod("handle", signal, handler)
                    .invoke(
                            null,
                            signal.getConstructor(String.class).newInstance("HUP"),
                            Proxy.newProxyInstance(
                                    ReloadSignal.class.getClassLoader(), new Class<?>[] {handler}, calls));
            return true;
        } catch (ReflectiveOperationException e) {
            return false;
        }
    }
}
