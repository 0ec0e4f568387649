package io.grove.client.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a bean method, such as a scheduled job, that runs only in the instance that is the elected leader. In other
 * instances, and while leadership is uncertain, calls return immediately. Startup waits for the election's first
 * answer, for at most 10 s. {@link CurrentLeadership} gives the method its fencing token.
 *
 * <p>A proxy makes the check. The application does not start if the proxy cannot intercept the method, if the bean
 * calls the method on {@code this} without having passed the check for that election, or if the method does not return
 * {@code void}.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface LeaderOnly {
    /**
     * The name of the election. Methods with the same election name have the same leader. Placeholders are
     * rejected; use {@code grove.root} to separate deployments.
     */
    String value() default "leader";
}
