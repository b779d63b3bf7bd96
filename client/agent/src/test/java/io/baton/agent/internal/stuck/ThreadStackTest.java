package io.baton.agent.internal.stuck;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ThreadStackTest {
  private static String firstFrames(String... methods) {
    return new ThreadStack(
            "GET /accounts/secret",
            Stream.of(methods)
                .map(each -> each.split("#", -1))
                .map(each -> new StackTraceElement(each[0], each[1], "File.java", 7))
                .toArray(StackTraceElement[]::new))
        .firstFrames();
  }

  @Test
  void theApplicationsMethodsAreFoundBetweenLibrariesAndFrameworks() {
    assertThat(
            firstFrames(
                "jdk.internal.misc.Unsafe#park",
                "java.util.concurrent.SynchronousQueue#poll",
                "com.zaxxer.hikari.util.ConcurrentBag#borrow",
                "com.zaxxer.hikari.pool.HikariPool#getConnection",
                "org.springframework.jdbc.core.JdbcTemplate#update",
                "com.shop.db.Orders#save",
                "com.shop.Billing#run",
                "java.lang.reflect.Method#invoke",
                "org.springframework.aop.support.AopUtils#invoke",
                "io.baton.agent.internal.runtime.GroupRuntime#runUnder",
                "com.shop.Billing$$SpringCGLIB$$0#run",
                "org.apache.catalina.core.StandardWrapperValve#invoke",
                "java.lang.Thread#run"))
        .isEqualTo(
            "SynchronousQueue.poll < ConcurrentBag.borrow:7 < Orders.save:7 < Billing.run:7");
  }

  @Test
  void aProgramWithoutAPackageIsNamedToo() {
    assertThat(
            firstFrames(
                "Scheduler#work", "io.baton.agent.internal.runtime.TaskLoop#run", "Scheduler#main"))
        .isEqualTo("Scheduler.work:7");
  }

  @Test
  void anyStackGivesABoundedLine() {
    assertThat(firstFrames()).isEmpty();
    assertThat(firstFrames("java.lang.Thread#run")).isEqualTo("Thread.run");
    assertThat(firstFrames("A#" + "x".repeat(5_000))).hasSizeLessThan(256);
  }
}
