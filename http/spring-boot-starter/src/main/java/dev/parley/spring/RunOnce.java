package dev.parley.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a {@code @Scheduled} method run on at most one instance for each time of its cron expression, or in each period of its fixed rate or
 * delay. A run is skipped while the previous one is under way or the cluster is unavailable, and a failed run is not repeated.
 *
 * <p>The method's thread is interrupted if the instance loses its {@linkplain CurrentRun#term term}. The cluster reports a job whose method
 * throws, or whose next run is overdue.
 *
 * <p>The method must return {@code void}, and must not be private, static or final.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface RunOnce {
    /** The job's name in the whole cluster, such as {@code orders-report}. It may contain placeholders. */
    String value();
}
