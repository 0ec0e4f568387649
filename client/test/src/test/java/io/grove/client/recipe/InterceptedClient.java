package io.grove.client.recipe;

import io.grove.client.GroveClient;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.function.UnaryOperator;

/** Intercepts one method of a client and of its {@link GroveClient#patient()} view. */
final class InterceptedClient {
    private InterceptedClient() {}

    /** The same client, except that each result of the named method passes through the interceptor. */
    static GroveClient of(GroveClient client, String name, UnaryOperator<Object> interceptor) {
        return (GroveClient) Proxy.newProxyInstance(
                GroveClient.class.getClassLoader(), new Class<?>[] {GroveClient.class}, (proxy, method, arguments) -> {
                    try {
                        Object result = method.invoke(client, arguments);
                        if (method.getName().equals("patient")) {
                            result = of((GroveClient) result, name, interceptor);
                        }
                        return method.getName().equals(name) ? interceptor.apply(result) : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }
}
