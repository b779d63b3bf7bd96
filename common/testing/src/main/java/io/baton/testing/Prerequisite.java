package io.baton.testing;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** One part of a {@link Need}. */
interface Prerequisite {
  boolean isMet();

  /** Returns whether an installation would help. */
  default boolean isInstallable() {
    return !isMet();
  }

  /** Installs the prerequisite, or throws an {@link IllegalStateException} that says why not. */
  void install();

  /** Returns a property of the test's process, which no installation changes. */
  static Prerequisite given(BooleanSupplier condition) {
    return new Prerequisite() {
      @Override
      public boolean isMet() {
        return condition.getAsBoolean();
      }

      @Override
      public boolean isInstallable() {
        return false;
      }

      @Override
      public void install() {}
    };
  }

  /** Returns a program, or a file if the name is absolute, that a Debian package provides. */
  static Prerequisite debian(String file, String debianPackage) {
    return of(
        () -> file.startsWith("/") ? Files.exists(Path.of(file)) : Programs.find(file).isPresent(),
        () -> {
          if (!Programs.isRoot() || Programs.find("apt-get").isEmpty()) {
            throw new IllegalStateException("install the Debian package " + debianPackage);
          }
          Programs.run(Checkout.root(), List.of("apt-get", "-q", "update"));
          Programs.run(
              Checkout.root(),
              List.of(
                  "env",
                  "DEBIAN_FRONTEND=noninteractive",
                  "apt-get",
                  "-qy",
                  "-oDPkg::Lock::Timeout=300",
                  "--no-install-recommends",
                  "install",
                  debianPackage));
        });
  }

  /** Returns a program from conda-forge, which is installed in an environment in the cache. */
  static Prerequisite conda(String environment, String program, String... packages) {
    return of(
        () -> Programs.find(program).isPresent(),
        () -> installFromConda(Programs.environments().resolve(environment), packages));
  }

  static void installFromConda(Path directory, String... packages) {
    Path installer =
        Stream.of("micromamba", "mamba", "conda")
            .flatMap(name -> Programs.find(name).stream())
            .findFirst()
            .orElseThrow(
                () -> new IllegalStateException("install micromamba, to get " + List.of(packages)));
    List<String> command = new ArrayList<>(List.of(installer.toString(), "create", "-q", "-y"));
    command.addAll(List.of("-p", directory.toString(), "--override-channels", "-c", "conda-forge"));
    command.addAll(List.of(packages));
    Programs.run(Checkout.root(), command);
  }

  static Prerequisite of(BooleanSupplier condition, Runnable installation) {
    return new Prerequisite() {
      @Override
      public boolean isMet() {
        return condition.getAsBoolean();
      }

      @Override
      public void install() {
        installation.run();
      }
    };
  }
}
