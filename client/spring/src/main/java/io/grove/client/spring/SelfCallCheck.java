package io.grove.client.spring;

import io.grove.client.spring.internal.SelfCallSearch;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ReflectionUtils;

/**
 * Rejects a {@link LeaderOnly} method that its own bean calls on {@code this}, which bypasses the proxy. Such a call is
 * allowed if it can be reached only from methods of the same election, because those have passed the check.
 * Thread-safe.
 */
final class SelfCallCheck {
    private final ConfigurableListableBeanFactory beans;

    /** Keeps the results, because a prototype bean is checked for each instance. */
    private final Map<Question, Optional<String>> obstacles = new ConcurrentHashMap<>();

    /** Which code is searched. Each value includes the code of the one before it. */
    enum Callers {
        CONSTRUCTORS,
        /** The code that runs on the bean itself if its proxy is a subclass. */
        BEHIND_CLASS_PROXY,
        /** The code that runs on the bean itself if its proxy has only its interfaces. */
        BEHIND_INTERFACE_PROXY
    }

    private record Question(LeaderOnlyMethod method, Callers callers) {}

    SelfCallCheck(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    /** Describes a call that bypasses the proxy; empty if there is none. */
    Optional<String> obstacle(LeaderOnlyMethod method, Callers callers) {
        if (method.type().isInterface()) {
            return Optional.empty(); // The bean is not created yet, and only its class tells what "this" is.
        }
        return obstacles.computeIfAbsent(new Question(method, callers), this::find);
    }

    private Optional<String> find(Question question) {
        LeaderOnlyMethod target = question.method();
        Stream<Executable> constructors = Arrays.stream(target.type().getDeclaredConstructors());
        Stream<Method> methods =
                question.callers() == Callers.CONSTRUCTORS ? Stream.empty() : uncheckedMethods(question);
        List<Executable> entries = Stream.concat(constructors, methods).toList();
        return SelfCallSearch.caller(target.type(), entries, target.method())
                .map(caller -> caller + " reaches it through \"this\", which bypasses the proxy; call it from another"
                        + " bean, or only from methods with @LeaderOnly(\"" + target.election() + "\")");
    }

    /** The methods that other code can run on the bean without being the leader of the election. */
    private Stream<Method> uncheckedMethods(Question question) {
        LeaderOnlyMethod target = question.method();
        LifecycleCallbacks callbacks = new LifecycleCallbacks(beans, target.bean(), target.type());
        return Arrays.stream(ReflectionUtils.getAllDeclaredMethods(target.type()))
                .filter(method -> !method.isSynthetic() && !Modifier.isStatic(method.getModifiers()))
                .map(method -> AopUtils.getMostSpecificMethod(method, target.type()))
                .distinct()
                .filter(method -> callbacks.contains(method) || isCalledOnBean(method, question.callers()))
                .filter(method -> !isInElection(method, target.election()));
    }

    private static boolean isCalledOnBean(Method method, Callers callers) {
        if (Modifier.isPrivate(method.getModifiers())) {
            return method.getAnnotations().length > 0;
        }
        // A class proxy cannot delegate a final method, so "this" is the proxy there.
        return callers == Callers.BEHIND_INTERFACE_PROXY || !Modifier.isFinal(method.getModifiers());
    }

    private static boolean isInElection(Method method, String election) {
        LeaderOnly annotation = LeaderOnlyMethod.annotation(method);
        return annotation != null && annotation.value().equals(election);
    }
}
