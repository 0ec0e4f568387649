package io.grove.client.spring;

import io.grove.client.recipe.LeaderElection.Leadership;
import io.grove.client.spring.SelfCallCheck.Callers;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopConfigException;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Adds a leadership check to {@link LeaderOnly} methods, and campaigns in their elections. If a method would run
 * without the check, the application does not start.
 */
final class LeaderOnlyProcessor extends AbstractBeanFactoryAwareAdvisingPostProcessor
        implements SmartInitializingSingleton {
    private static final long serialVersionUID = 1;

    /** Spring's test framework has this bean if a test replaces beans by mocks, which it does not post-process. */
    private static final String TEST_OVERRIDES =
            "org.springframework.test.context.bean.override.internalBeanOverrideRegistry";

    private final transient ConfigurableListableBeanFactory beans;
    private final transient SelfCallCheck selfCalls;
    private final transient Function<String, Candidacy> campaign;
    private final transient Map<String, Candidacy> candidacies = new ConcurrentHashMap<>();
    private final transient Set<String> guardedBeans = ConcurrentHashMap.newKeySet();

    /** @param campaign joins the election with this name; it is called only if a bean has such a method */
    LeaderOnlyProcessor(ConfigurableListableBeanFactory beans, Function<String, Candidacy> campaign) {
        this.beans = beans;
        this.selfCalls = new SelfCallCheck(beans);
        this.campaign = campaign;
        this.advisor = new DefaultPointcutAdvisor(
                new AnnotationMatchingPointcut(null, LeaderOnly.class, true), (MethodInterceptor) this::invoke);
        // Processors that register listeners and jobs run last, and must get the proxy instead of the bean.
        setOrder(LOWEST_PRECEDENCE - 1);
        // A follower must not begin a transaction, or take ShedLock's lock, for which the leader would skip the job.
        setBeforeExistingAdvisors(true);
    }

    /** Rejects a call from a constructor before it runs. */
    @Override
    public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String name) {
        LeaderOnlyMethod.ofType(name, type)
                .forEach(method -> require(method, selfCalls.obstacle(method, Callers.CONSTRUCTORS)));
        return null;
    }

    /** Rejects an initialization method before it runs. */
    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        LeaderOnlyMethod.of(name, bean).forEach(this::requireEnforceable);
        return bean;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        List<LeaderOnlyMethod> methods = LeaderOnlyMethod.of(name, bean);
        if (methods.isEmpty()) {
            return bean;
        }
        Object proxy;
        try {
            proxy = super.postProcessAfterInitialization(bean, name);
        } catch (AopConfigException e) {
            throw methods.getFirst().unenforceable("Spring cannot create a proxy, for example of a final class");
        }
        for (LeaderOnlyMethod method : methods) {
            requireEnforceable(method);
            if (!(proxy instanceof Advised advised && advised.indexOf(Objects.requireNonNull(advisor)) >= 0)) {
                throw method.unenforceable("the bean already has a proxy that accepts no further checks");
            }
            require(method, method.obstacleIn(proxy));
            if (Proxy.isProxyClass(proxy.getClass())) {
                require(method, selfCalls.obstacle(method, Callers.BEHIND_INTERFACE_PROXY));
            }
            guardedBeans.add(name);
            candidacy(method.election());
        }
        return proxy;
    }

    /** Checks the beans that this processor has not seen, and waits for the elections before any job is scheduled. */
    @Override
    public void afterSingletonsInstantiated() {
        for (LeaderOnlyMethod method : LeaderOnlyMethod.ofAll(beans)) {
            requireEnforceable(method);
            // A lazy bean has not joined its election yet, so nothing has checked the path.
            var _ = beans.getBean(GroveProperties.class).electionPath(method.election());
            if (hasBypassedThisProcessor(method.bean())) {
                throw method.unenforceable("the bean " + method.bean() + " was registered as an instance, or created"
                        + " before the post-processors, for example because one of them depends on it");
            }
        }
        candidacies.values().forEach(Candidacy::requireUsable);
    }

    private boolean hasBypassedThisProcessor(String bean) {
        Object singleton = beans.getSingleton(bean);
        return singleton != null
                && !(singleton instanceof FactoryBean)
                && !guardedBeans.contains(bean)
                && !beans.containsBean(TEST_OVERRIDES);
    }

    /** Applies the rules that hold for every kind of proxy. */
    private void requireEnforceable(LeaderOnlyMethod method) {
        require(method, method.obstacle(beans));
        require(method, selfCalls.obstacle(method, Callers.BEHIND_CLASS_PROXY));
    }

    private static void require(LeaderOnlyMethod method, Optional<String> obstacle) {
        if (obstacle.isPresent()) {
            throw method.unenforceable(obstacle.get());
        }
    }

    private Candidacy candidacy(String election) {
        return candidacies.computeIfAbsent(election, campaign);
    }

    private @Nullable Object invoke(MethodInvocation call) throws Throwable {
        Optional<Leadership> leadership = candidacy(annotation(call).value()).leadership();
        return leadership.isPresent() ? CurrentLeadership.proceed(call, leadership.get()) : null;
    }

    /** A proxy of interfaces reports the interface's method, while the annotation is usually on the implementation. */
    private static LeaderOnly annotation(MethodInvocation call) {
        Object target = call.getThis();
        Method called = call.getMethod();
        Method implementation =
                target == null ? called : AopUtils.getMostSpecificMethod(called, AopUtils.getTargetClass(target));
        return Optional.ofNullable(LeaderOnlyMethod.annotation(implementation))
                .or(() -> Optional.ofNullable(LeaderOnlyMethod.annotation(called)))
                .orElseThrow();
    }
}
