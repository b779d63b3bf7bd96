package io.baton.jepsen.kubernetes;

import static io.baton.jepsen.kubernetes.ChartFixture.cluster;
import static io.baton.jepsen.kubernetes.ChartFixture.shell;

import io.baton.testing.Checkout;
import java.nio.file.Path;
import java.util.List;

/** Builds the images that the examples name, from the applications in the tests' resources. */
final class ApplicationImages {
  private static final Path RESOURCES =
      Checkout.root()
          .resolve("tests-jepsen-style/faults/src/test/resources/io/baton/jepsen/kubernetes");

  private ApplicationImages() {}

  static void add(List<Application> applications) {
    for (String name : List.of("my-scheduler", "my-service")) {
      shell("install -D %s/service.py python/usr/bin/%s".formatted(RESOURCES, name));
    }
    cluster.script("image", "jobs", "python");
    if (applications.stream().anyMatch(Application::usesSpring)) {
      addSpring();
    }
  }

  /** The application takes the few libraries that it needs from the billing example. */
  private static void addSpring() {
    shell(
        """
        mkdir -p spring/app
        unzip -qj %s/examples/spring-billing/target/billing.jar -d spring/app \\
          BOOT-INF/lib/{baton,slf4j,logback,jakarta.annotation,micrometer-{commons,observation}}'-*' \\
          BOOT-INF/lib/spring-{aop,beans,boot,boot-autoconfigure,context,core,expression,jcl}'-[0-9]*'
        %s/bin/javac -proc:none -cp 'spring/app/*' -d spring/app %s/EmbeddedApplication.java
        """
            .formatted(Checkout.root(), System.getProperty("java.home"), RESOURCES));
    String java = "java -XX:TieredStopAtLevel=1 -cp /app:/app/* jobs.EmbeddedApplication";
    cluster.script(("image jobs-spring spring --java -- " + java).split(" "));
  }
}
