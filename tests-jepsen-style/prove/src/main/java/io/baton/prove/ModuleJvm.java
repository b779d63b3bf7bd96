package io.baton.prove;

import io.baton.prove.inputs.Fingerprints;
import io.baton.testing.Checkout;
import io.baton.testing.Need;
import io.baton.testing.Programs;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A JVM with the classes, tests and dependencies of one built module.
 *
 * @param needs decide whether the JVM runs in the sandbox
 * @param options options of the JVM, such as system properties
 * @param temporary the directory for temporary files
 */
record ModuleJvm(Path module, Set<Need> needs, List<String> options, Path temporary) {
  /** Saves the CPU time of the optimizing compiler, which a short or idle JVM never wins back. */
  static final String QUICK_START = "-XX:TieredStopAtLevel=1";

  /** Returns the command that runs a main class, with the overrides first on the class path. */
  ProcessBuilder builder(List<Path> overrides, String mainClass, List<String> arguments)
      throws IOException {
    List<String> command = new ArrayList<>();
    // The kernel shares the CPUs between sessions, so a busy check cannot starve the other lane.
    Programs.find("setsid").ifPresent(setsid -> command.add(setsid.toString()));
    if (needs.contains(Need.NAMESPACES)) {
      command.add(Checkout.root().resolve("scripts/prove.d/sandbox.sh").toString());
    }
    command.add(Path.of(System.getProperty("java.home"), "bin/java").toString());
    command.addAll(List.of("-ea", "-Xmx2g", "-XX:+UseSerialGC", "-Djava.io.tmpdir=" + temporary));
    command.add("-Dbaton.home=" + Checkout.root().resolve("deploy/target/baton"));
    command.addAll(options);
    command.addAll(List.of("-cp", classPath(overrides), mainClass));
    command.addAll(arguments);

    ProcessBuilder builder = new ProcessBuilder(command).directory(module.toFile());
    // A developer's own cluster and credentials must stay out of the tests' reach.
    builder.environment().keySet().removeIf(name -> name.matches("BATON_.*|KUBECONFIG"));
    builder.environment().put("PATH", String.join(File.pathSeparator, Programs.searchPath()));
    builder.environment().put("TMPDIR", temporary.toString());
    return builder;
  }

  /** The runner's libraries come last, so that a module's own version of JUnit is used. */
  String classPath(List<Path> overrides) throws IOException {
    List<String> entries = new ArrayList<>(overrides.stream().map(Path::toString).toList());
    entries.add(module.resolve("target/test-classes").toString());
    entries.add(module.resolve("target/classes").toString());
    entries.add(Files.readString(module.resolve(Fingerprints.CLASS_PATH)).strip());
    entries.add(System.getProperty("java.class.path"));
    return String.join(File.pathSeparator, entries);
  }
}
