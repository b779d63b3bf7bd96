package io.baton.agent.internal.witness;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Starts the JVM of a member's own witness. Its classes are copied into a small jar, because the
 * application's class path may be one that only its own launcher can read, as in a Spring Boot jar.
 */
final class WitnessLauncher {
  /**
   * The options that minimize resident memory; {@code bin/baton} has the same. The JDK's class data
   * archive would add more than the few classes that the witness loads.
   */
  static final List<String> JVM_OPTIONS =
      List.of(
          "-XX:+IgnoreUnrecognizedVMOptions",
          "-Xint",
          "-Xshare:off",
          "-XX:+UseSerialGC",
          "-Xms2m",
          "-Xmn512k",
          "-Xmx32m",
          "-XX:-TieredCompilation",
          "-XX:StringTableSize=1024",
          "-XX:+UnlockExperimentalVMOptions",
          "-XX:SymbolTableSize=4096",
          "-XX:-UsePerfData",
          "-XX:+DisableAttachMechanism",
          "-XX:+ExitOnOutOfMemoryError");

  /** Other variables are not passed on, because some add agents and options to every JVM. */
  private static final Set<String> INHERITED_VARIABLES =
      Set.of("LD_LIBRARY_PATH", "LANG", "LC_ALL", "LC_CTYPE", "LOCALDOMAIN", "RES_OPTIONS");

  private static final List<String> INHERITED_PROPERTIES =
      List.of("java.net.preferIPv4Stack", "java.net.preferIPv6Addresses", "jdk.net.hosts.file");

  private WitnessLauncher() {}

  /**
   * Writes a jar that only this user can access, to the temporary directory or else to the state
   * directory.
   */
  static Path writeJar(@Nullable Path stateDirectory) throws IOException {
    Path jar = createFile(stateDirectory).toAbsolutePath();
    try (ZipOutputStream out =
        new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
      for (Class<?> topLevel : WitnessMain.classes()) {
        for (Class<?> type : topLevel.getNestMembers()) {
          copyClass(type, out);
        }
      }
    } catch (IOException e) {
      Files.deleteIfExists(jar);
      throw e;
    }
    return jar;
  }

  private static Path createFile(@Nullable Path stateDirectory) throws IOException {
    try {
      return Files.createTempFile("baton-witness-", ".jar");
    } catch (IOException readOnly) {
      if (stateDirectory == null) {
        throw readOnly;
      }
      return Files.createTempFile(stateDirectory, "baton-witness-", ".jar");
    }
  }

  private static void copyClass(Class<?> type, ZipOutputStream out) throws IOException {
    String name = type.getName().replace('.', '/') + ".class";
    try (InputStream in = type.getResourceAsStream("/" + name)) {
      if (in == null) {
        throw new IOException("the class loader does not provide " + name);
      }
      out.putNextEntry(new ZipEntry(name));
      in.transferTo(out);
    }
  }

  /**
   * Starts a witness, which deletes the jar. It has its own session if {@code setsid} is installed,
   * so that signals to the application's process group miss it.
   */
  static Process start(Path jar, @Nullable Path stateDirectory) throws IOException {
    List<String> command = new ArrayList<>();
    Stream.of("/usr/bin/setsid", "/bin/setsid")
        .filter(program -> Files.isExecutable(Path.of(program)))
        .findFirst()
        .ifPresent(command::add);
    command.add(Path.of(System.getProperty("java.home", ""), "bin", "java").toString());
    command.addAll(JVM_OPTIONS);
    for (String name : INHERITED_PROPERTIES) {
      if (System.getProperty(name) != null) {
        command.add("-D" + name + "=" + System.getProperty(name));
      }
    }
    // The JVM reads the boot class path natively, so it needs none of the JDK's classes for jar
    // files.
    command.addAll(
        List.of(
            "-Xbootclasspath/a:" + jar,
            WitnessMain.class.getName(),
            WitnessMain.PARENT,
            jar.toString(),
            stateDirectory == null ? "" : stateDirectory.toAbsolutePath().toString()));
    ProcessBuilder builder =
        new ProcessBuilder(command).directory(new File("/")).redirectErrorStream(true);
    builder.environment().keySet().retainAll(INHERITED_VARIABLES);
    builder.environment().put("MALLOC_ARENA_MAX", "1");
    return builder.start();
  }
}
