package io.baton.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.run.os.NativeText;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the options that {@code bin/baton} passes to the JVM, using a fake {@code java} that prints
 * its arguments. When called to create an AppCDS archive, the fake blocks while a file named {@code
 * wait} exists, and then writes an empty archive. In the training run, it records its arguments and
 * environment, and fails if a file named {@code fail} exists.
 */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag(Tier.GATE)
@Tag(Area.OPERATIONS)
final class LauncherTest {
  private static final Path SOURCES = Path.of("../../deploy/src/main/dist");
  private static final String SERIAL = "-XX:+UseSerialGC";
  private static final String SMALL_YOUNG_GENERATION = "-XX:MaxNewSize=32m";
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Map<String, String> SUPERVISED = Map.of("BATON_GROUP", "jobs");
  private static final String JAVA =
      """
      #!/bin/sh
      printf '%s\n' "$@"
      case "$*" in *TrainingRun*) echo "$*" >"${0%/*}/training-arguments" ;; esac
      case "$*" in
        *TrainingRun*)
          : >guard.classes
          env >"${0%/*}/training-environment"
          [ -e "${0%/*}/fail" ] || exit 0
          echo "the reason" >&2
          echo "a late line of the coordinators' log"
          exit 1 ;;
        *-Xshare:dump*) ;;
        *) exit 0 ;;
      esac
      while [ -e "${0%/*}/wait" ]; do sleep 0.05; done
      for option; do
        case $option in -XX:SharedArchiveFile=*) : >"${option#*=}" ;; esac
      done
      """;

  @TempDir Path directory;
  private Path home;

  @BeforeEach
  void install() throws IOException, InterruptedException {
    home = directory.resolve("baton home");
    Files.createDirectories(home.resolve("lib"));
    Files.createDirectories(home.resolve("bin"));
    Files.copy(SOURCES.resolve("bin/baton"), home.resolve("bin/baton"));
    try (Stream<Path> files = Files.list(SOURCES.resolve("lib"))) {
      for (Path file : files.toList()) {
        Files.copy(file, home.resolve("lib").resolve(file.getFileName()));
      }
    }
    Path jdk = Files.createDirectories(directory.resolve("jdk/bin"));
    Files.writeString(jdk.resolve("java"), JAVA);
    assertThat(jdk.resolve("java").toFile().setExecutable(true)).isTrue();
    Files.writeString(directory.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
    start(Map.of(), "server", "--prepare");
  }

  @Test
  void aServerMayReplaceFinalFieldsOnEveryJavaThatKnowsTheOption() throws Exception {
    String option = "--enable-final-field-mutation=ALL-UNNAMED";

    assertThat(start(Map.of(), "server")).doesNotContain(option);
    Files.writeString(directory.resolve("jdk/release"), "JAVA_VERSION=\"26\"\n");
    assertThat(start(Map.of(), "server")).contains(option);
  }

  @Test
  void printsTheVersionWithoutStartingJava() throws IOException, InterruptedException {
    Files.createFile(home.resolve("lib/baton-cli-1.2.3-SNAPSHOT.jar"));
    Files.delete(directory.resolve("jdk/bin/java"));

    assertThat(start(Map.of(), "version")).containsExactly("baton 1.2.3-SNAPSHOT");
  }

  @Test
  void aServerStartsOnASystemWithoutProc() throws IOException, InterruptedException {
    for (String script : List.of("bin/baton", "lib/archive.sh")) {
      String text = Files.readString(home.resolve(script));
      Files.writeString(
          home.resolve(script), text.replace("/proc/", "/no-proc/").replace("/sys/", "/no-sys/"));
    }
    removeArchive();

    assertThat(start(Map.of(), "server", "--dev")).endsWith("io.baton.coordinator.Main", "--dev");

    await().atMost(TIMEOUT).until(this::hasOnlyAFinishedArchive);
  }

  private boolean hasOnlyAFinishedArchive() throws IOException {
    return hasOnly(".cds");
  }

  private boolean hasOnly(String suffix) throws IOException {
    List<Path> archives = archives();
    return archives.size() == 1 && archives.get(0).toString().endsWith(suffix);
  }

  /** Lists the archives, including unfinished ones. */
  private List<Path> archives() throws IOException {
    try (Stream<Path> files = Files.list(home.resolve("archive"))) {
      return files.toList();
    }
  }

  private void removeArchive() throws IOException {
    Files.move(archives().get(0), directory.resolve("removed"));
  }

  @Test
  void eachKindOfProcessMapsItsOwnArchiveWithoutRelocation() throws Exception {
    String option = "-XX:SharedArchiveFile=" + archives().get(0).toRealPath();
    String shared = "-XX:ArchiveRelocationMode=0";

    assertThat(start(Map.of(), "server")).contains("-Xshare:auto", shared, option + "/server.jsa");
    assertThat(start(Map.of(), "status")).contains("-Xshare:auto", shared, option + "/cli.jsa");
    assertThat(start(Map.of(), "run", "jobs", "true"))
        .contains(
            shared, option + "/supervisor.jsa", "-Dbaton.guard.option=" + option + "/guard.jsa");
  }

  @Test
  void aSubcommandGetsOnlyTheJarsThatItCanUse() throws Exception {
    for (String jar : List.of("baton-cli", "ratis-server", "micrometer-core")) {
      Files.createFile(home.resolve("lib/" + jar + "-1.jar"));
    }
    String lib = home.toRealPath() + "/lib/";

    assertThat(start(Map.of(), "status")).contains(lib + "baton-cli-1.jar");
    for (String offline : List.of("snapshot", "recover")) {
      assertThat(start(Map.of(), offline)).contains(lib + "baton-cli-1.jar:" + lib + "*");
    }
    assertThat(start(Map.of(), "proxy"))
        .contains(lib + "baton-cli-1.jar:" + lib + "micrometer-core-1.jar");
  }

  @Test
  void aJvmThatUsesMuslNeverLoadsNettysTlsLibrary() throws Exception {
    String grpc = "-Dio.grpc.netty.shaded.io.netty.handler.ssl.noOpenSsl=true";
    String ratis = "-Dorg.apache.ratis.thirdparty.io.netty.handler.ssl.noOpenSsl=true";
    assertThat(start(Map.of(), "server")).doesNotContain(grpc, ratis);

    Files.writeString(directory.resolve("jdk/bin/java"), JAVA + "# /lib/ld-musl-aarch64.so.1\n");
    start(Map.of(), "server", "--prepare");

    assertThat(directory.resolve("jdk/bin/training-arguments")).content().contains(grpc, ratis);
    for (String subcommand : List.of("server", "status", "run", "proxy")) {
      assertThat(start(Map.of(), subcommand)).contains(grpc, ratis);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"run jobs true", "proxy jobs", "lb kubernetes jobs"})
  void aSidecarsHeapStartsSmallUnlessTheUserSizesIt(String line) throws Exception {
    assertThat(start(Map.of(), line.split(" ", -1)))
        .anyMatch(option -> option.startsWith("-Xmn"))
        .anyMatch(option -> option.startsWith("-Xms"))
        .noneMatch(option -> option.startsWith("-Xmx"));
    assertThat(start(Map.of("BATON_JAVA_OPTS", "-Xmx10m"), line.split(" ", -1)))
        .noneMatch(option -> option.startsWith("-Xms"));
  }

  @Test
  void theServerLoadsTheNativeLibraryUnpackedInTheArchive() throws Exception {
    Path libraries = archives().get(0).toRealPath().resolve("lib");

    assertThat(libraries).isDirectory();
    assertThat(start(Map.of(), "server")).contains("-Djava.library.path=" + libraries);
  }

  @Test
  void aChangedJarInvalidatesTheArchiveEvenWithTheSameSizeAndTimestamp() throws Exception {
    writeJar("one");
    start(Map.of(), "server", "--prepare");
    assertThat(start(Map.of(), "status")).anyMatch(option -> option.contains("SharedArchive"));
    writeJar("two");
    assertThat(start(SUPERVISED, "status")).noneMatch(option -> option.contains("SharedArchive"));
  }

  @Test
  void aRebuildWithIdenticalJarsKeepsTheArchive() throws Exception {
    Path directory = Files.createDirectory(home.resolve("lib/kubernetes"));
    start(Map.of(), "server", "--prepare");
    Files.setLastModifiedTime(directory, FileTime.fromMillis(0));

    assertThat(start(Map.of(), "status")).anyMatch(option -> option.contains("SharedArchive"));
  }

  private void writeJar(String content) throws IOException {
    Path jar = Files.writeString(home.resolve("lib/baton-cli.jar"), content);
    Files.setLastModifiedTime(jar, FileTime.fromMillis(0));
  }

  @Test
  void theServerCreatesAMissingArchiveInTheBackground() throws Exception {
    removeArchive();
    Path wait = Files.createFile(directory.resolve("jdk/bin/wait"));

    assertThat(start(Map.of(), "server")).noneMatch(option -> option.contains("SharedArchive"));
    Files.delete(wait);

    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (archives().stream().noneMatch(file -> file.toString().endsWith(".cds"))
        || archives().size() > 1) {
      assertThat(System.nanoTime()).as("time to create an archive").isLessThan(end);
      Thread.onSpinWait();
    }
    assertThat(start(Map.of(), "server")).contains("-Xshare:auto");
  }

  @ParameterizedTest
  @ValueSource(strings = {"status", "lock jobs name true"})
  void aClientCreatesAMissingArchiveInTheBackground(String line) throws Exception {
    removeArchive();

    start(Map.of(), line.split(" ", -1));

    assertThat(archives()).isNotEmpty();
    await().atMost(TIMEOUT).until(this::hasOnlyAFinishedArchive);
  }

  /** A supervisor would take the build for a daemon that the command has left behind. */
  @Test
  void aSupervisedCommandCreatesNoArchive() throws Exception {
    removeArchive();

    start(SUPERVISED, "status");

    assertThat(archives()).isEmpty();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aBuildInTheBackgroundDoesNotKeepTheCallersLock() throws Exception {
    removeArchive();
    Path wait = Files.createFile(directory.resolve("jdk/bin/wait"));
    Path started = directory.resolve("jdk/bin/training-environment");
    Files.delete(started);

    run(Map.of(), "bash", "-c", "exec 200>lock; flock 200; 'baton home/bin/baton' status");
    await().atMost(TIMEOUT).until(() -> Files.exists(started));

    try {
      run(Map.of(), "flock", "--nonblock", "lock", "true");
    } finally {
      Files.delete(wait);
      await().atMost(TIMEOUT).until(this::hasOnlyAFinishedArchive);
    }
  }

  @Test
  void aFailedBuildIsRepeatedOnlyAfterADay() throws Exception {
    Path mark = failInTheBackground();
    Files.delete(directory.resolve("jdk/bin/fail"));

    FileTime recently = setAge(mark, Duration.ofHours(23));
    start(Map.of(), "status");
    assertThat(Files.getLastModifiedTime(mark)).isEqualTo(recently);

    setAge(mark, Duration.ofHours(25));
    start(Map.of(), "status");
    await().atMost(TIMEOUT).until(this::hasOnlyAFinishedArchive);
  }

  private static FileTime setAge(Path file, Duration age) throws IOException {
    Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(age)));
    return Files.getLastModifiedTime(file);
  }

  /** Lets a coordinator begin a build that fails, and returns the file that is left. */
  private Path failInTheBackground() throws Exception {
    removeArchive();
    Files.createFile(directory.resolve("jdk/bin/fail"));
    Path environment = directory.resolve("jdk/bin/training-environment");
    Files.delete(environment);
    assertThat(start(Map.of(), "server", "--dev")).endsWith("io.baton.coordinator.Main", "--dev");
    await().atMost(TIMEOUT).until(() -> Files.exists(environment) && hasOnly(".attempt"));
    return archives().getFirst();
  }

  @Test
  void theServerGetsItsJarsInTheOrderOfItsArchive() throws Exception {
    for (String jar : List.of("b", "c", "a")) {
      Files.createFile(home.resolve("lib/" + jar + ".jar"));
    }
    start(Map.of(), "server", "--prepare");

    assertThat(start(Map.of(), "server"))
        .contains("-cp \"%1$s/a.jar:%1$s/b.jar:%1$s/c.jar\"".formatted(home.toRealPath() + "/lib"))
        .doesNotContain("-cp");
  }

  @Test
  void aShortLivedSupervisorMapsTheArchiveThatHasTls() throws Exception {
    String option = "-XX:SharedArchiveFile=" + archives().get(0).toRealPath();

    assertThat(start(Map.of(), "lock", "jobs", "name", "true"))
        .contains(option + "/cli.jsa", "-Dbaton.guard.option=" + option + "/guard.jsa");
  }

  @Test
  void theUsersClassDataSharingOptionOverridesTheDefault() throws Exception {
    assertThat(start(Map.of("BATON_JAVA_OPTS", "-Xshare:off"), "server"))
        .contains("-Xshare:off")
        .doesNotContain("-Xshare:auto");
  }

  @Test
  void prepareCreatesAnArchiveRegardlessOfTheUsersJvmOptions() throws Exception {
    removeArchive();

    start(Map.of("BATON_JAVA_OPTS", "-Xshare:off"), "server", "--prepare");

    assertThat(archives()).hasSize(1);
  }

  @Test
  void theTrainingRunDoesNotSeeTheUsersSettings() throws Exception {
    removeArchive();

    start(Map.of("BATON_BACKUP_DIR", "backups", "NOTIFY_SOCKET", "notify"), "server", "--prepare");

    assertThat(directory.resolve("jdk/bin/training-environment"))
        .content()
        .doesNotContain("BATON_BACKUP_DIR", "NOTIFY_SOCKET");
  }

  @Test
  void theTrainingRunHasTheSamePropertiesAsTheCli() throws Exception {
    assertThat(optionsIn(home.resolve("lib/training.args")))
        .filteredOn(option -> option.startsWith("-D"))
        .isNotEmpty()
        .isSubsetOf(start(Map.of(), "status"));
  }

  @Test
  void aFailedTrainingRunLeavesOnlyAMarkAndDoesNotPreventAStart() throws Exception {
    failInTheBackground();

    assertThat(start(Map.of(), "status")).endsWith("io.baton.cli.Main", "status");
  }

  @Test
  void aFailedTrainingRunGivesItsReasonInsteadOfALogLine() throws Exception {
    removeArchive();
    Files.createFile(directory.resolve("jdk/bin/fail"));

    List<String> output =
        run(Map.of(), "sh", "-c", "! \"$0\" server --prepare", home + "/bin/baton");

    assertThat(output).singleElement().asString().contains("the training run failed: the reason.");
  }

  @Test
  void helpDoesNotCreateAnArchive() throws Exception {
    removeArchive();

    start(Map.of(), "server", "--help");

    assertThat(archives()).isEmpty();
  }

  @Test
  void theServerAndTheCliGetOptionsForFastStartup() throws Exception {
    for (String subcommand : List.of("server", "run", "watch", "status")) {
      assertThat(start(Map.of(), subcommand)).contains("-XX:TieredStopAtLevel=1", SERIAL);
    }
    assertThat(start(Map.of(), "server")).contains(SMALL_YOUNG_GENERATION);
  }

  @Test
  void theProxyGetsTheOptimizingCompilerAndTheSmallerArchive() throws Exception {
    assertThat(start(Map.of(), "proxy", "jobs"))
        .containsSubsequence("-XX:TieredStopAtLevel=1", "-XX:TieredStopAtLevel=4")
        .anyMatch(option -> option.endsWith("/supervisor.jsa"));
  }

  @Test
  void refusesAJavaThatIsTooOld() throws Exception {
    Files.writeString(directory.resolve("jdk/release"), "JAVA_VERSION=\"24.0.2\"\n");

    assertThatThrownBy(() -> start(Map.of(), "status"))
        .hasMessageContaining("Java 25 or later is needed");
  }

  @Test
  void aUsersOptionsComeLast() throws Exception {
    List<String> options =
        start(Map.of("BATON_JAVA_OPTS", "-XX:TieredStopAtLevel=4 -Xmx1g"), "server");

    assertThat(options)
        .containsSubsequence("-XX:TieredStopAtLevel=1", "-XX:TieredStopAtLevel=4")
        .containsSubsequence("-Xmx512m", "-Xmx1g");
  }

  @Test
  void aUserCanMakeTheServerVisibleToJps() throws Exception {
    assertThat(start(Map.of("BATON_JAVA_OPTS", "-XX:-PerfDisableSharedMem"), "server"))
        .containsSubsequence("-XX:+PerfDisableSharedMem", "-XX:-PerfDisableSharedMem");
  }

  @Test
  void theUsersGarbageCollectorReplacesTheDefault() throws Exception {
    for (String variable : List.of("BATON_JAVA_OPTS", "JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS")) {
      for (String options : List.of("-Da=b -XX:+UseG1GC", "-Da=b\n-XX:+UseG1GC", "@jvm.args")) {
        assertThat(start(Map.of(variable, options), "server"))
            .doesNotContain(SERIAL, SMALL_YOUNG_GENERATION);
      }
    }
  }

  @Test
  void aLargeHeapUsesTheJvmsDefaultGarbageCollector() throws Exception {
    for (String large : List.of("1g", "2048m", "16G")) {
      assertThat(start(Map.of("BATON_HEAP", large), "server")).doesNotContain(SERIAL);
      assertThat(start(Map.of("BATON_JAVA_OPTS", "-Xmx" + large), "server")).doesNotContain(SERIAL);
    }
    assertThat(start(Map.of("BATON_HEAP", "768m"), "server")).contains(SERIAL, "-Xmx768m");
  }

  @Test
  void theServerStartsHooksWithoutTheHelperProgramThatAJavaUpgradeReplaces() throws Exception {
    assertThat(start(Map.of(), "server")).contains("-Djdk.lang.Process.launchMechanism=FORK");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void onlySupervisingSubcommandsGetTheSupervisorsJvmOptions() throws Exception {
    assertThat(start(Map.of(), "once", "jobs", "a", "--", "true")).contains("-Xrs");
    assertThat(start(Map.of(), "lock", "jobs", "a", "--", "true")).contains("-Xrs");
    assertThat(start(Map.of(), "run", "jobs", "--", "true")).contains("-Xrs");
    assertThat(start(Map.of(), "-e", "run", "--timeout=1s", "run", "jobs", "true"))
        .contains("-Xrs");
    assertThat(start(Map.of(), "-e", "run", "status")).doesNotContain("-Xrs");
    assertThat(start(Map.of(), "members", "run")).doesNotContain("-Xrs");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void theSupervisorGetsTheOriginalEnvironmentButNotTheServicesJvmOptions() throws Exception {
    Files.writeString(directory.resolve("jdk/bin/java"), "#!/bin/sh\nenv\n");

    List<String> environment =
        start(Map.of("a.b", "c", "JAVA_TOOL_OPTIONS", "-Dx=y"), "run", "jobs", "--", "true");

    assertThat(environment).noneMatch(entry -> entry.startsWith("JAVA_TOOL_OPTIONS="));
    String prefix = "BATON_INHERITED_ENVIRONMENT_0=";
    String saved = environment.stream().filter(e -> e.startsWith(prefix)).findAny().orElseThrow();
    assertThat(NativeText.decodeAll(Base64.getDecoder().decode(saved.substring(prefix.length()))))
        .contains("a.b=c", "JAVA_TOOL_OPTIONS=-Dx=y");
  }

  @Test
  void theHeapSizeIsWrittenLikeAnyOtherSize() throws Exception {
    assertThat(start(Map.of("BATON_HEAP", "1GB"), "server"))
        .contains("-Xmx1g")
        .doesNotContain(SERIAL);
    assertThat(start(Map.of("BATON_HEAP", "256 Mi\r", "BATON_JAVA_OPTS", "-Da=b\r"), "server"))
        .contains("-Xmx256m", "-Da=b");
    for (String invalid : List.of("512", "1.5g", "lots")) {
      assertThatThrownBy(() -> start(Map.of("BATON_HEAP", invalid), "server"))
          .hasMessageContaining("BATON_HEAP: '" + invalid + "'");
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void theJvmUsesUtf8IfTheLocaleIsMissingOrAscii() throws Exception {
    Files.writeString(directory.resolve("jdk/bin/java"), "#!/bin/sh\nenv\n");

    for (String locale : List.of("", "POSIX", "xx_XX.UTF-8")) {
      assertThat(start(Map.of("LANG", locale), "status")).contains("LC_ALL=C.UTF-8");
    }
    assertThat(start(Map.of("LANG", "C.UTF-8"), "status")).doesNotContain("LC_ALL=C.UTF-8");
  }

  @Test
  void batonJavaHomeOverridesTheJavaHomeOfTheService() throws Exception {
    Path other = Files.createDirectories(directory.resolve("other/bin")).resolve("java");
    Files.writeString(other, "#!/bin/sh\necho other\n");
    assertThat(other.toFile().setExecutable(true)).isTrue();
    Files.copy(directory.resolve("jdk/release"), directory.resolve("other/release"));

    assertThat(start(Map.of("BATON_JAVA_HOME", directory.resolve("other").toString()), "status"))
        .containsExactly("other");
  }

  /**
   * Runs the launcher and returns the lines that it printed, which normally are the JVM's arguments
   * in order. The launcher's argument files are replaced with their options.
   */
  private List<String> start(Map<String, String> environment, String... arguments)
      throws IOException, InterruptedException {
    String[] command = new String[arguments.length + 1];
    command[0] = home.resolve("bin/baton").toString();
    System.arraycopy(arguments, 0, command, 1, arguments.length);
    return run(environment, command);
  }

  private List<String> run(Map<String, String> environment, String... command)
      throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
    Map<String, String> all = new HashMap<>(environment);
    all.put("JAVA_HOME", directory.resolve("jdk").toString());
    all.put("PATH", System.getenv("PATH"));
    builder.environment().clear();
    builder.environment().putAll(all);
    Process process = builder.start();
    String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(printed).isZero();
    List<String> lines = new ArrayList<>();
    for (String line : printed.split("\n", -1)) {
      lines.addAll(line.startsWith("@/") ? optionsIn(Path.of(line.substring(1))) : List.of(line));
    }
    return lines.stream().filter(line -> !line.isEmpty()).toList();
  }

  private static List<String> optionsIn(Path argumentFile) throws IOException {
    return Files.readAllLines(argumentFile).stream()
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .toList();
  }
}
