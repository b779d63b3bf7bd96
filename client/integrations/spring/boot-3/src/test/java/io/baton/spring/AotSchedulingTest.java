package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.spring.internal.jobs.JobsConfiguration;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.aot.generate.ClassNameGenerator;
import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.GeneratedFiles;
import org.springframework.aot.generate.InMemoryGeneratedFiles;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.javapoet.ClassName;

/** Ahead-of-time processing of scheduling. It is not shared, since Spring 7.1 changed the API. */
final class AotSchedulingTest {
  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.FRAMEWORKS)
  void theReplacedSchedulingProcessorIsKept() {
    InMemoryGeneratedFiles files = new InMemoryGeneratedFiles();
    var generation =
        new DefaultGenerationContext(
            new ClassNameGenerator(ClassName.get(JobApplication.class)), files);
    try (var context = new AnnotationConfigApplicationContext()) {
      context.register(JobApplication.Scheduling.class, JobsConfiguration.class);

      new ApplicationContextAotGenerator().processAheadOfTime(context, generation);
    }
    generation.writeGeneratedContent();

    assertThat(files.getGeneratedFiles(GeneratedFiles.Kind.SOURCE).keySet())
        .anyMatch(path -> path.contains("RunOnceScheduling"));
  }
}
