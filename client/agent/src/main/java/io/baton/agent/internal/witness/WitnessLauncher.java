package io.baton.agent.internal.witness;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Starts a process's own witness: a shell that stores the {@link PendingReport}s in its variables,
 * and starts a JVM only when its input ends. For a <em>resident</em> witness, the shell replaces
 * itself by that JVM at once, which costs memory, and saves the JVM's start after a death.
 *
 * <p>The witness's classes are copied into a small jar, because the application's class path may be
 * one that only its own launcher can read, as in a Spring Boot jar. The jar is unlinked as soon as
 * it is created, and the shell holds it open. So no file is left behind, and no cleaner removes it.
 */
final class WitnessLauncher {
  /** Is set in the processes of a systemd unit. */
  static final String SYSTEMD_VARIABLE = "INVOCATION_ID";

  /**
   * The jar arrives as the standard error, because Java passes on no other descriptors. SIGTERM is
   * ignored, also by the JVM, because systemd sends it to the rest of a unit as soon as the member
   * has died.
   */
  private static final String PROLOGUE =
      """
      trap '' HUP INT TERM
      exec 3>&2 2>/dev/null
      """;

  /** Keeps the last line of each slot, and passes these lines on when the input ends. */
  private static final String STORE_INPUT =
      """
      slots=0
      while read -r slot report; do
        eval "report$slot=\\$report"
        [ "$slot" -lt "$slots" ] || slots=$((slot + 1))
      done
      [ "$slots" -gt 0 ] || exit 0
      read -r uptime </proc/uptime
      while [ "$slots" -gt 0 ]; do
        slots=$((slots - 1))
        eval "echo $slots \\$report$slots"
      done |\
      """;

  private static final List<String> JVM_OPTIONS =
      List.of(
          "-XX:+IgnoreUnrecognizedVMOptions",
          "-XX:+UseSerialGC",
          "-Xmx64m",
          "-XX:-UsePerfData",
          "-XX:+DisableAttachMechanism",
          "-XX:+ExitOnOutOfMemoryError",
          "-Xbootclasspath/a:/proc/self/fd/3");

  /**
   * Minimizes the memory. The JDK's class data archive is larger than the classes that are used.
   */
  private static final String RESIDENT_OPTIONS =
      "-Xint -Xshare:off -Xms2m -Xmn512k -XX:-TieredCompilation -XX:StringTableSize=1024"
          + " -XX:+UnlockExperimentalVMOptions -XX:SymbolTableSize=4096";

  private static final String QUICK_START_OPTIONS = "-XX:TieredStopAtLevel=1";

  /** Other variables are not passed on, because some add agents and options to every JVM. */
  private static final Set<String> INHERITED_VARIABLES =
      Set.of(
          "LD_LIBRARY_PATH",
          "LANG",
          "LC_ALL",
          "LC_CTYPE",
          "LOCALDOMAIN",
          "RES_OPTIONS",
          SYSTEMD_VARIABLE);

  private static final List<String> INHERITED_PROPERTIES =
      List.of("java.net.preferIPv4Stack", "java.net.preferIPv6Addresses", "jdk.net.hosts.file");

  private static final int MAX_NAME_BYTES = 255;

  private WitnessLauncher() {}

  /** Returns whether the programs exist. A packaged application's runtime may have no launcher. */
  static boolean isInstalled() {
    return Files.isExecutable(java()) && Files.isExecutable(Path.of("/bin/sh"));
  }

  private static Path java() {
    return Path.of(System.getProperty("java.home", ""), "bin", "java");
  }

  /**
   * Starts the shell. It has its own session if {@code setsid} is installed, so that signals to the
   * application's process group miss it.
   *
   * @param stateDirectory is tried for the jar after the temporary directories, unless it is empty
   */
  static Process start(String stateDirectory, boolean resident) throws IOException {
    if (!isInstalled()) {
      throw new IOException("it needs /bin/sh and " + java());
    }
    // The JVM follows the descriptor's link, "NAME (deleted)", if such a file exists. With a name
    // of the maximum length, no other user can create one.
    String name = "baton-witness-" + UUID.randomUUID();
    try (FileChannel jar =
        openUnlinked(name + "-".repeat(MAX_NAME_BYTES - name.length()), stateDirectory)) {
      writeClasses(jar);
      Path link = SocketPath.findDescriptor(target -> target.toString().contains(name));
      return shell(resident).redirectError(ProcessBuilder.Redirect.appendTo(link.toFile())).start();
    }
  }

  private static FileChannel openUnlinked(String name, String stateDirectory) throws IOException {
    IOException failure = new IOException("it needs a writable temporary or state directory");
    for (String directory :
        List.of(System.getProperty("java.io.tmpdir", ""), "/dev/shm", stateDirectory)) {
      try {
        if (!directory.isEmpty()) {
          return FileChannel.open(
              Path.of(directory, name),
              Set.of(
                  StandardOpenOption.CREATE_NEW,
                  StandardOpenOption.WRITE,
                  StandardOpenOption.DELETE_ON_CLOSE), // on Linux, at once
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        }
      } catch (IOException e) {
        failure.addSuppressed(e);
      }
    }
    throw failure;
  }

  /** Leaves the channel open. */
  private static void writeClasses(FileChannel jar) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream out = new ZipOutputStream(bytes)) {
      out.setLevel(Deflater.NO_COMPRESSION);
      for (Class<?> topLevel : WitnessMain.classes()) {
        for (Class<?> type : topLevel.getNestMembers()) {
          copyClass(type, out);
        }
      }
    }
    bytes.writeTo(Channels.newOutputStream(jar));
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

  /** The script is in the environment, so that {@code pkill -f java} does not match the shell. */
  private static ProcessBuilder shell(boolean resident) {
    List<String> command = new ArrayList<>();
    for (String setsid : List.of("/usr/bin/setsid", "/bin/setsid")) {
      if (command.isEmpty() && Files.isExecutable(Path.of(setsid))) {
        command.add(setsid);
      }
    }
    command.addAll(List.of("/bin/sh", "-c", "eval \"$SCRIPT\"", WitnessMain.NAME));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(new File("/"))
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    builder.environment().keySet().retainAll(INHERITED_VARIABLES);
    String script =
        resident
            ? "export MALLOC_ARENA_MAX=1; exec " + jvmCommandLine(RESIDENT_OPTIONS)
            : STORE_INPUT + " " + jvmCommandLine(QUICK_START_OPTIONS) + " \"$uptime\"";
    builder.environment().put("SCRIPT", PROLOGUE + script);
    return builder;
  }

  private static String jvmCommandLine(String options) {
    List<String> words = new ArrayList<>(List.of(java().toString()));
    words.addAll(JVM_OPTIONS);
    words.addAll(List.of(options.split(" ", -1)));
    for (String name : INHERITED_PROPERTIES) {
      if (System.getProperty(name) != null) {
        words.add("-D" + name + "=" + System.getProperty(name));
      }
    }
    words.addAll(List.of(WitnessMain.class.getName(), WitnessMain.OWN));
    StringBuilder line = new StringBuilder();
    for (String word : words) {
      line.append('\'').append(word.replace("'", "'\\''")).append("' ");
    }
    return line.append("$$").toString();
  }
}
