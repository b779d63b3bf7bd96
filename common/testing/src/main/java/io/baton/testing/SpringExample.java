package io.baton.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The Spring Boot example. {@link Need#SPRING_EXAMPLE} also builds it for Spring Boot 4. */
public final class SpringExample implements Prerequisite {
  SpringExample() {}

  /** Returns the example's module. */
  public static Path module() {
    return Checkout.root().resolve("examples/spring-billing");
  }

  /** Returns the executable jar for that major version of Spring Boot. */
  public static Path jar(int boot) {
    return module().resolve(boot == 3 ? "target" : "target/boot-" + boot).resolve("billing.jar");
  }

  /** Packages the example and the modules that it uses, and returns Maven's output. */
  public static String build(int boot, String... options) {
    List<String> command = new ArrayList<>(List.of("mvn", "-B", "-ntp", "-Dstyle.color=never"));
    command.addAll(List.of(options));
    command.addAll(
        List.of(
            "-Dboot=" + boot,
            "-Dmaven.javadoc.skip=true",
            "-pl",
            "examples/spring-billing",
            "-am",
            "package"));
    return Programs.run(Checkout.root(), command);
  }

  /** Every build of the tree writes the jar for Spring Boot 3 again. */
  @Override
  public boolean isMet() {
    return writtenAt(jar(4)).isAfter(writtenAt(jar(3)));
  }

  /** Returns the inode's change time, because a reproducible jar has a fixed modification time. */
  private static Instant writtenAt(Path jar) {
    try {
      return ((FileTime) Files.getAttribute(jar, "unix:ctime")).toInstant();
    } catch (NoSuchFileException e) {
      return Instant.MIN;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void install() {
    build(4, "-DskipTests");
  }
}
