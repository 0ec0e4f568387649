package io.grove.client.spring;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ClassUtils;

/**
 * A bean's method with {@link LeaderOnly}, and the rules for whether a proxy can intercept its calls.
 *
 * @param bean the bean's name
 * @param type the bean's class, which may inherit the method
 */
record LeaderOnlyMethod(String bean, Class<?> type, Method method, String election) {
    /** The annotation of a method, or of one that it overrides. */
    static @Nullable LeaderOnly annotation(Method method) {
        return AnnotatedElementUtils.findMergedAnnotation(method, LeaderOnly.class);
    }

    /** The methods of a bean, which may be a proxy. */
    static List<LeaderOnlyMethod> of(String name, Object bean) {
        if (bean instanceof ScopedObject) {
            return List.of(); // A scope's proxy only delegates to other beans, which get their own check.
        }
        List<LeaderOnlyMethod> ofTarget = ofType(name, AopProxyUtils.ultimateTargetClass(bean));
        // A proxy such as a Spring Data repository has interfaces that its target does not implement.
        return ofTarget.isEmpty() && Proxy.isProxyClass(bean.getClass()) ? ofType(name, bean.getClass()) : ofTarget;
    }

    /** The methods of all beans. For a bean that is not created yet, only its declared type is known. */
    static List<LeaderOnlyMethod> ofAll(ConfigurableListableBeanFactory beans) {
        return Arrays.stream(beans.getBeanNamesForType(Object.class, true, false))
                .flatMap(name -> {
                    Object singleton = beans.getSingleton(name);
                    if (singleton != null && !(singleton instanceof FactoryBean)) {
                        return of(name, singleton).stream();
                    }
                    Class<?> type = beans.getType(name, false);
                    return type == null ? Stream.empty() : ofType(name, type).stream();
                })
                .toList();
    }

    /** The methods of a bean that has this class, or a subclass. */
    static List<LeaderOnlyMethod> ofType(String name, Class<?> type) {
        if (!AnnotationUtils.isCandidateClass(type, LeaderOnly.class)) {
            return List.of();
        }
        Class<?> own = ClassUtils.getUserClass(type);
        try {
            MethodIntrospector.MetadataLookup<LeaderOnly> lookup = LeaderOnlyMethod::annotation;
            return MethodIntrospector.selectMethods(own, lookup).entrySet().stream()
                    .map(found -> new LeaderOnlyMethod(
                            name, own, found.getKey(), found.getValue().value()))
                    .toList();
        } catch (IllegalStateException | LinkageError e) {
            // The class refers to a library that is missing, so Spring cannot schedule its methods either.
            return List.of();
        }
    }

    /** Why no proxy can enforce the annotation; empty if one can. */
    Optional<String> obstacle(ConfigurableListableBeanFactory beans) {
        if (method.getReturnType() != void.class) {
            return Optional.of("it must return void, because a skipped call has no result");
        }
        if (Modifier.isPrivate(method.getModifiers()) || Modifier.isStatic(method.getModifiers())) {
            return Optional.of("a proxy cannot intercept a private or static method; make it a public instance method");
        }
        if (new LifecycleCallbacks(beans, bean, type).contains(method)) {
            return Optional.of("Spring calls initialization and destruction methods without the proxy; use"
                    + " @EventListener(ApplicationReadyEvent.class) instead");
        }
        return Optional.empty();
    }

    /** Why this proxy of the bean cannot enforce the annotation; empty if it can. */
    Optional<String> obstacleIn(Object proxy) {
        if (Proxy.isProxyClass(proxy.getClass())) {
            return isInInterfaceOf(proxy)
                    ? Optional.empty()
                    : Optional.of("the bean's proxy has only the methods of its interfaces; add the method to one of"
                            + " them, or set spring.aop.proxy-target-class=true");
        }
        int modifiers = method.getModifiers();
        if (Modifier.isFinal(modifiers)) {
            return Optional.of("a proxy cannot intercept a final method; remove the modifier");
        }
        Class<?> declaring = method.getDeclaringClass();
        boolean isOverridable = Modifier.isPublic(modifiers)
                || Modifier.isProtected(modifiers)
                || (declaring.getPackageName().equals(proxy.getClass().getPackageName())
                        && Objects.equals(
                                declaring.getClassLoader(), proxy.getClass().getClassLoader()));
        return isOverridable ? Optional.empty() : Optional.of("the bean's proxy cannot override it; make it public");
    }

    private boolean isInInterfaceOf(Object proxy) {
        return Arrays.stream(proxy.getClass().getInterfaces())
                .flatMap(declaring -> Arrays.stream(declaring.getMethods()))
                .anyMatch(declared -> declared.getName().equals(method.getName())
                        && declared.getParameterCount() == method.getParameterCount());
    }

    /** The exception that stops the application. */
    SetupException unenforceable(String why) {
        return new SetupException("@LeaderOnly cannot be enforced on " + this + ": " + why);
    }

    @Override
    public String toString() {
        return type.getName() + "." + method.getName();
    }
}
