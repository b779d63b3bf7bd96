package io.baton.spring;

import io.baton.spring.internal.jobs.DisabledJobsAutoConfiguration;
import java.util.function.Consumer;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;

/** A minimal application for tests of jobs, which needs no coordinator. */
@ImportAutoConfiguration({
  BatonAutoConfiguration.class,
  DisabledJobsAutoConfiguration.class,
  TaskSchedulingAutoConfiguration.class,
  PropertyPlaceholderAutoConfiguration.class
})
final class JobApplication {
  @EnableScheduling
  static class Scheduling {}

  private JobApplication() {}

  static ConfigurableApplicationContext start(
      Consumer<GenericApplicationContext> beans, String... properties) {
    ApplicationContextInitializer<GenericApplicationContext> initializer = beans::accept;
    return new SpringApplicationBuilder(Scheduling.class, JobApplication.class)
        .web(WebApplicationType.NONE)
        .bannerMode(Banner.Mode.OFF)
        .registerShutdownHook(false)
        .initializers(initializer)
        .properties("baton.group=reports")
        .properties(properties)
        .run();
  }
}
