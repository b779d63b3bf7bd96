package io.baton.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.aot.hint.annotation.Reflective;

/**
 * Runs each due time of a {@code @Scheduled} method on one instance, whether active or passive. The
 * latest due time that passed while all instances were down is made up, and the coordinators report
 * runs that were missed, failed or were interrupted.
 *
 * <pre>
 * &#64;Scheduled(cron = "0 0 6 * * *", zone = "Europe/Berlin")
 * &#64;RunOnce(name = "invoices", maxAttempts = 3)
 * &#64;Transactional
 * public void createInvoices(JobRun run) { ... }
 * </pre>
 *
 * <p>The method may take its {@link io.baton.agent.job.JobRun}, which has the due time. {@link
 * CurrentGrant#run} returns the same run. A result is ignored. Without a {@code zone}, the job's
 * record fixes the time zone for all instances. The annotation's strings may have placeholders.
 *
 * <p>The transaction of a method that is itself {@code Transactional} rolls back after any
 * exception. On a fenced database it commits at most once per due time, even if the run is retried.
 *
 * <p>A direct call of the method through its bean is an extra run that is neither recorded nor
 * retried. It waits for the job's lock, is fenced, and is interrupted if it loses the lock. Its due
 * time is that of its argument, such as {@link DirectRun#now}. Without a parameter, it is that of
 * the calling job, or else the current time. These rules apply:
 *
 * <ul>
 *   <li>If a run or another call has the lock, the call waits without a limit, and logs a warning
 *       every minute.
 *   <li>If the calling thread has the lock, also through {@code Locks} or {@code Jobs.runOnce}, the
 *       call runs under that grant.
 *   <li>A caller that is in a transaction keeps the lock until that transaction ends.
 *   <li>If no coordinator responds, the member is drained, or the agent is closed, the call throws
 *       {@link io.baton.agent.lock.LocksUnavailableException}, and the method does not run.
 *   <li>If a fenced database is unreachable, the call throws after the connection pool's timeout.
 *   <li>The call loses the lock after {@code maxRunTime}. {@code haltWhenStuck} applies only to
 *       runs.
 * </ul>
 *
 * <p>Startup fails if the method:
 *
 * <ul>
 *   <li>has no {@code Scheduled} annotation, or has an invalid attribute;
 *   <li>would never run, because {@code EnableScheduling} is missing or its bean's scope is not
 *       active;
 *   <li>has the same job name as another method, or as a second bean of its class;
 *   <li>has other parameters than its run, or is asynchronous;
 *   <li>has a transaction with {@code noRollbackFor};
 *   <li>also has {@code OnlyWhileActive} or {@code SchedulerLock}. The property {@code
 *       baton.while-active.scheduled} ignores the method.
 * </ul>
 *
 * <p>Startup also fails if a direct call could bypass the lock, because:
 *
 * <ul>
 *   <li>the bean calls the method on {@code this};
 *   <li>the method is final or static, or is private in a bean that has a proxy;
 *   <li>the class is final or sealed, has only private constructors, or has a {@code Scheduled} or
 *       {@code EventListener} method that a proxy cannot call;
 *   <li>the bean is part of a circular reference, or has a frozen or opaque proxy.
 * </ul>
 */
@Documented
@Reflective
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface RunOnce {
  /**
   * The job's name in {@code baton.group}. The default is {@code SimpleClassName.methodName}, with
   * which renaming the class or the method creates a new job.
   */
  String name() default "";

  /** How long after its due time a run may start, such as {@code 90s} or {@code PT6H}. */
  String maxLateness() default "1h";

  /** The number of attempts per due time. More than 1 retries a failed or interrupted run. */
  int maxAttempts() default 1;

  /** The delay before a failed attempt is retried. An interrupted attempt is retried at once. */
  String retryDelay() default "10s";

  /**
   * How long a run or a direct call may take, such as {@code 30m}. It then loses the job's lock and
   * is interrupted, and the next run can start. By default, there is no limit.
   */
  String maxRunTime() default "";

  /**
   * Whether to halt the JVM if a run has lost the job's lock, and ignores the interrupt. Use it if
   * two runs must never overlap, and their work cannot be fenced.
   */
  boolean haltWhenStuck() default false;
}
