package io.baton.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.Group;
import io.baton.proto.v1.Member;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks in a new JVM that {@code baton status} initializes nothing expensive that it does not use.
 */
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
@Timeout(120)
final class LoadedClassesTest {
  @Test
  void statusLoadsNoSecurityProvidersOrMetrics() throws Exception {
    try (SingleCoordinator server = new SingleCoordinator(Credentials.NONE)) {
      server.groups = List.of(Group.newBuilder().setName("jobs").build());
      server.members =
          List.of(Member.newBuilder().setGroup("jobs").setId("worker-a").setEpoch(1).build());

      String output = runAndListClasses("status", "-e", server.address());

      assertThat(output).contains("worker-a");
      assertThat(
              List.of(
                  "sun.security.provider.NativePRNG",
                  "java.lang.runtime.ObjectMethods",
                  "io.micrometer."))
          .noneMatch(output::contains);
    }
  }

  private static String runAndListClasses(String... arguments) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-verbose:class",
                "-XX:TieredStopAtLevel=1",
                "-Dio.grpc.netty.shaded.io.netty.transport.noNative=true",
                "-Dio.grpc.netty.shaded.io.netty.jfr.enabled=false",
                "-Dslf4j.provider=org.slf4j.simple.SimpleServiceProvider",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "--timeout",
                "1m"));
    command.addAll(List.of(arguments));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).isZero();
    return output;
  }
}
