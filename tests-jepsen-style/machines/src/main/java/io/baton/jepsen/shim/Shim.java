package io.baton.jepsen.shim;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The {@code LD_PRELOAD} library that injects clock and disk faults into a process, compiled for
 * this machine. Any number of processes can use it, each with its own {@link ShimControl}.
 * Immutable.
 *
 * @param library the path of the shared object
 */
public record Shim(Path library) {
  private static final Path SOURCE = Path.of("src", "main", "native", "shim.c");

  /**
   * Compiles the library, which takes about a second.
   *
   * @param directory the output directory
   * @throws ShimUnavailableException if the system is not 64-bit Linux, the C compiler or the
   *     source is missing, or the directory's path cannot be used in LD_PRELOAD
   */
  public static Shim build(Path directory) throws ShimUnavailableException {
    requireSystem();
    Path source =
        source()
            .orElseThrow(() ->
                new ShimUnavailableException(
                    "cannot find " + SOURCE + " in any parent directory of the compiled classes"));
    Path library = directory.toAbsolutePath().resolve("libbaton-shim.so");
    if (library.toString().matches(".*[ :].*")) {
      throw new ShimUnavailableException(
          "LD_PRELOAD does not allow spaces or colons in a path: " + library);
    }
    Path log = directory.resolve("libbaton-shim.log");
    for (String compiler : List.of("gcc", "cc", "clang")) {
      Optional<Integer> status = run(log, compile(compiler, source, library));
      if (status.isPresent() && status.get() == 0) {
        return new Shim(library);
      }
      if (status.isPresent()) {
        throw new ShimUnavailableException(
            compiler + " failed to compile " + source + "; see " + log);
      }
    }
    throw new ShimUnavailableException("no C compiler found (tried gcc, cc and clang)");
  }

  /**
   * Creates the control file and the handle for a process that has not been started yet.
   *
   * @param control the path of the control file, which must not exist yet and must outlive the
   *     process
   * @param disk the directory tree to which disk faults apply, or null for no disk faults
   * @throws java.io.UncheckedIOException if the file cannot be created
   */
  public ShimControl control(Path control, @Nullable Path disk) {
    return new ShimControl(library, control.toAbsolutePath(), disk);
  }

  private static void requireSystem() throws ShimUnavailableException {
    String system = System.getProperty("os.name");
    String machine = System.getProperty("os.arch").toLowerCase(Locale.ROOT);
    if (!system.equals("Linux") || !List.of("amd64", "aarch64").contains(machine)) {
      throw new ShimUnavailableException(
          "requires Linux on amd64 or aarch64, but this is " + system + " on " + machine);
    }
  }

  private static List<String> compile(String compiler, Path source, Path library) {
    return List.of(
        compiler, "-O2", "-shared", "-fPIC", "-o", library.toString(), source.toString(), "-ldl");
  }

  /** Runs the command and returns its exit code, or empty if the program does not exist. */
  private static Optional<Integer> run(Path log, List<String> command) {
    try {
      Process process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(log.toFile())
              .start();
      return Optional.of(process.waitFor());
    } catch (IOException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while compiling", e);
    }
  }

  /**
   * Searches the parent directories of the compiled classes or jar for the source. This assumes
   * that they run from the checkout in which they were built.
   */
  private static Optional<Path> source() {
    try {
      Path classes =
          Path.of(Shim.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      for (Path directory = classes; directory != null; directory = directory.getParent()) {
        if (Files.isRegularFile(directory.resolve(SOURCE))) {
          return Optional.of(directory.resolve(SOURCE));
        }
      }
      return Optional.empty();
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }
}
