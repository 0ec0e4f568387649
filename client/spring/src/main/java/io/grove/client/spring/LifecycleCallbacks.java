package io.grove.client.spring;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;

/**
 * A bean's initialization and destruction methods, which Spring calls without the proxy.
 *
 * @param bean the bean's name
 * @param type the bean's class
 */
record LifecycleCallbacks(ConfigurableListableBeanFactory beans, String bean, Class<?> type) {
    private static final Set<String> LIFECYCLE_ANNOTATIONS = Set.of("PostConstruct", "PreDestroy");

    boolean contains(Method method) {
        return Arrays.stream(method.getAnnotations())
                        .anyMatch(other -> LIFECYCLE_ANNOTATIONS.contains(
                                other.annotationType().getSimpleName()))
                || (method.getParameterCount() == 0 && callbackNames().anyMatch(method.getName()::equals));
    }

    private Stream<String> callbackNames() {
        Stream.Builder<String> names = Stream.builder();
        if (InitializingBean.class.isAssignableFrom(type)) {
            names.add("afterPropertiesSet");
        }
        if (DisposableBean.class.isAssignableFrom(type)) {
            names.add("destroy");
        }
        if (beans.containsBeanDefinition(bean)
                && beans.getMergedBeanDefinition(bean) instanceof AbstractBeanDefinition definition) {
            Stream.ofNullable(definition.getInitMethodNames())
                    .flatMap(Arrays::stream)
                    .forEach(names);
            destroyMethodNames(definition).forEach(names);
        }
        return names.build();
    }

    /** Unless a definition names its destruction methods, Spring looks for these. */
    private List<String> destroyMethodNames(AbstractBeanDefinition definition) {
        String[] named = definition.getDestroyMethodNames();
        if (named == null) {
            return AutoCloseable.class.isAssignableFrom(type) ? List.of("close") : List.of();
        }
        return List.of(named).contains(AbstractBeanDefinition.INFER_METHOD)
                ? List.of("close", "shutdown")
                : List.of(named);
    }
}
