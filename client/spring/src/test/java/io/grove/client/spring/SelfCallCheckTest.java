package io.grove.client.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.client.spring.SelfCallCheck.Callers;
import java.util.List;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.scheduling.annotation.Scheduled;

/** Which calls of a bean bypass its proxy, and which only look as if they did. */
class SelfCallCheckTest {
    static class Base {
        @LeaderOnly
        public void job() {}

        @LeaderOnly
        public void job(long number, Object other, double[] more) {}
    }

    static class Inherited extends Base {
        public void tick() {
            job();
        }
    }

    static class Super extends Base {
        public void tick() {
            super.job();
        }
    }

    static class PrivateHelper extends Base {
        public void tick() {
            help();
        }

        private void help() {
            job();
        }
    }

    static class PrivateScheduled extends Base {
        @Scheduled(fixedRate = 1)
        @SuppressWarnings("UnusedMethod") // Spring's scheduler calls private methods.
        private void tick() {
            job();
        }
    }

    static class Lambda extends Base {
        public void tick(Executor executor) {
            executor.execute(() -> executor.execute(() -> job()));
        }
    }

    static class Reference extends Base {
        final Runnable task = this::job;
    }

    static class Anonymous extends Base {
        public Thread tick() {
            return new Thread() {
                @Override
                public void run() {
                    job();
                }
            };
        }
    }

    static class InnerOfInner extends Base {
        final Outer outer = new Outer();

        class Outer {
            final Inner inner = new Inner();

            class Inner {
                void tick() {
                    job();
                }
            }
        }
    }

    static class Alias extends Base {
        public void tick(Base other, int kind, long[] numbers) {
            Object alias = kind > 0 ? this : other;
            ((Base) alias)
                    .job(
                            numbers[kind]++ << 2,
                            switch (kind) {
                                case 1 -> "a" + kind;
                                case 1_000 -> new int[kind][2];
                                default -> numbers[0] < 1.5 ? List.of(-kind) : other instanceof Alias;
                            },
                            new double[] {numbers.length});
        }
    }

    static class InHandler extends Base {
        public void tick(Runnable work) {
            try {
                work.run();
            } catch (IllegalStateException e) {
                self().job();
            }
        }

        private Base self() {
            return this;
        }
    }

    static class StoredLater extends Base {
        private Base self;

        public void tick() {
            self.job();
            self = this;
        }
    }

    record Worker(Base owner) {
        void work() {
            owner.job();
        }
    }

    static class Helper extends Base {
        final Worker worker = new Worker(this);
    }

    static class HandedOver implements Runnable {
        public void tick(Executor executor) {
            executor.execute(this);
        }

        @Override
        @LeaderOnly
        public void run() {}
    }

    static class HandedToTimer extends TimerTask {
        public void tick(Timer timer) {
            timer.schedule(this, 1);
        }

        @Override
        @LeaderOnly
        public void run() {}
    }

    interface Ticking<T> {
        void handle(T item);

        default void tick(T item) {
            handle(item);
        }
    }

    static class GenericDefault implements Ticking<String> {
        @Override
        @LeaderOnly
        public void handle(String item) {}
    }

    static class OtherElection extends Base {
        @LeaderOnly("other")
        public void tick() {
            job();
        }
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                Inherited.class,
                Super.class,
                PrivateHelper.class,
                PrivateScheduled.class,
                Lambda.class,
                Reference.class,
                Anonymous.class,
                InnerOfInner.class,
                Alias.class,
                InHandler.class,
                StoredLater.class,
                Helper.class,
                HandedOver.class,
                HandedToTimer.class,
                GenericDefault.class,
                OtherElection.class
            })
    void aCallOnThisIsFound(Class<?> bean) {
        assertThat(obstacles(bean)).singleElement().asString().contains("bypasses the proxy");
    }

    static class SameElection extends Base {
        @LeaderOnly
        public void tick(Executor executor) {
            help();
            executor.execute(this::job);
            executor.execute(new Worker(this)::work);
        }

        private void help() {
            job();
        }
    }

    static class Overriding extends Base {
        @Override
        @LeaderOnly("other")
        public void job() {
            super.job();
        }
    }

    static class Overload extends Base {
        public void tick() {
            job(1);
        }

        public void job(int times) {}
    }

    static class OtherReferences extends Base {
        private final Base injected;

        OtherReferences(Base injected) {
            this.injected = injected;
        }

        public void tick(Supplier<Base> provider, Executor executor) {
            Base local = this;
            injected.job(1, local, new double[0]);
            local = provider.get();
            local.job();
            executor.execute(() -> injected.job());
            executor.execute(new Worker(injected)::work);
        }
    }

    record Observer(Base owner) {
        String describe() {
            return owner.toString();
        }
    }

    static class HarmlessHelper extends Base {
        final Observer observer = new Observer(this);
    }

    /** It has a bridge method, and inherits {@code andThen}, which calls {@code accept}. */
    static class Generic implements Consumer<String> {
        @Override
        @LeaderOnly
        public void accept(String item) {}
    }

    abstract static class Handler<T> {
        public void handle(T item) {}
    }

    static class GenericOverride extends Handler<String> {
        @Override
        @LeaderOnly
        public void handle(String item) {}
    }

    static class ReplacedCaller extends Inherited {
        @Override
        public void tick() {}
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                SameElection.class,
                Overriding.class,
                Overload.class,
                OtherReferences.class,
                HarmlessHelper.class,
                Generic.class,
                GenericOverride.class,
                ReplacedCaller.class
            })
    void otherCallsAreAllowed(Class<?> bean) {
        assertThat(obstacles(bean)).isEmpty();
    }

    interface Task {
        @LeaderOnly
        void run();
    }

    @Test
    void aBeanWithoutAClassFileIsAllowed() {
        Task lambda = () -> {};

        assertThat(obstacles(lambda.getClass())).isEmpty();
    }

    private static List<String> obstacles(Class<?> bean) {
        SelfCallCheck check = new SelfCallCheck(new DefaultListableBeanFactory());
        List<LeaderOnlyMethod> methods = LeaderOnlyMethod.ofType("bean", bean);
        assertThat(methods).isNotEmpty();
        return methods.stream()
                .flatMap(method -> check.obstacle(method, Callers.BEHIND_CLASS_PROXY).stream())
                .toList();
    }
}
