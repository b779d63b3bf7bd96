package io.baton.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The artifacts that {@code scripts/release} builds from HEAD, for {@link Need#BUILT_RELEASE}. To
 * test an existing release instead, set the environment variable {@code TEST_RELEASE} to its
 * absolute path.
 */
public final class BuiltRelease implements Prerequisite {
  private static final String VARIABLE = "TEST_RELEASE";

  BuiltRelease() {}

  /** Returns the directory with the artifacts. */
  public static Path directory() {
    return Checkout.root().resolve(System.getenv().getOrDefault(VARIABLE, "target/tested-release"));
  }

  @Override
  public boolean isMet() {
    try {
      return System.getenv(VARIABLE) != null
          || (Files.exists(stamp()) && Files.readString(stamp()).equals(inputs()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void install() {
    Need.PACKAGING.install();
    try {
      String inputs = inputs();
      Files.deleteIfExists(stamp());
      Programs.run(Checkout.root(), List.of("scripts/release", "--out", directory().toString()));
      Files.writeString(stamp(), inputs);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path stamp() {
    return Path.of(directory() + ".inputs");
  }

  /** The working tree's scripts package the commit. */
  private static String inputs() {
    String script = "git rev-parse HEAD; git diff HEAD -- 'scripts/release*' deploy/debian";
    return Programs.run(Checkout.root(), List.of("sh", "-ec", script));
  }
}
