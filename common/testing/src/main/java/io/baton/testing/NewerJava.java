package io.baton.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** A Java runtime of version 21 or later, for {@link Need#JAVA_21}. */
public final class NewerJava implements Prerequisite {
  private static final int VERSION = 21;

  /** The latest release with long-term support, which warns of the most. */
  private static final int INSTALLED_VERSION = 25;

  NewerJava() {}

  /** Returns the home directory of such a runtime, if one is installed. */
  public static Optional<Path> home() {
    return Stream.of(
            Stream.of(Path.of(System.getProperty("java.home"))),
            Programs.entriesOf(Path.of("/usr/lib/jvm")).stream(),
            Stream.of(Checkout.cache().resolve("java/lib/jvm")))
        .flatMap(homes -> homes)
        .filter(NewerJava::isNewEnough)
        .findFirst();
  }

  private static boolean isNewEnough(Path home) {
    Path release = home.resolve("release");
    try {
      return Files.exists(release)
          && Files.readAllLines(release).stream()
              .filter(line -> line.startsWith("JAVA_VERSION="))
              .anyMatch(line -> Integer.parseInt(line.replaceAll("\\D*(\\d+).*", "$1")) >= VERSION);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public boolean isMet() {
    return Runtime.version().feature() >= VERSION;
  }

  @Override
  public boolean isInstallable() {
    return home().isEmpty();
  }

  @Override
  public void install() {
    Prerequisite.installFromConda(Checkout.cache().resolve("java"), "openjdk=" + INSTALLED_VERSION);
  }
}
