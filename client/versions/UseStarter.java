import io.grove.client.recipe.LastingClient;
import io.grove.client.spring.CurrentLeadership;
import io.grove.client.spring.LeaderOnly;
import io.grove.test.TestMember;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/** A Spring Boot application that uses the starter against a member in this JVM. */
@EnableAutoConfiguration
class UseStarter {
    public static void main(String[] arguments) throws InterruptedException {
        try (TestMember member = TestMember.start();
                var context = SpringApplication.run(
                        UseStarter.class,
                        "--grove.servers[0]=" + member.address(),
                        "--grove.root=/app",
                        "--grove.session-timeout=1m")) {
            UseClient.writeAndRead(context.getBean(LastingClient.class).client());
            for (String bean :
                    new String[] {"groveHealthIndicator", "groveMetrics", "groveLockRegistry", "groveLockProvider"}) {
                context.getBean(bean);
            }
            AtomicLong token = new AtomicLong();
            context.getBean(UseStarter.class).job(token);
            if (token.get() == 0) {
                throw new AssertionError("the only instance has skipped its job");
            }
        }
    }

    @LeaderOnly
    public void job(AtomicLong token) {
        token.set(CurrentLeadership.get().fencingToken());
    }
}
