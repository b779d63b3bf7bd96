package io.baton.coordinator;

import ch.qos.logback.classic.LoggerContext;
import io.baton.coordinator.config.ConfigLoader;
import io.baton.coordinator.config.ConfigSources;
import io.baton.coordinator.config.CoordinatorEntry;
import io.baton.coordinator.config.DataPath;
import io.baton.coordinator.config.ServerConfig;
import io.baton.coordinator.disk.FileErrors;
import io.baton.coordinator.launch.BuildVersion;
import io.baton.coordinator.launch.DevMode;
import io.baton.coordinator.launch.ServerArguments;
import io.baton.coordinator.launch.ServerArguments.UsageException;
import io.baton.coordinator.launch.ServerMode;
import io.baton.coordinator.launch.StartupChecks;
import io.baton.coordinator.logs.GrpcLogBridge;
import io.baton.coordinator.logs.LogLevelController;
import io.baton.coordinator.logs.LogSetup;
import io.baton.coordinator.process.HaltingFaultHandler;
import io.baton.coordinator.wiring.CoordinatorServer;
import io.baton.coordinator.wiring.RaftWiring;
import io.baton.files.InputLimit;
import io.baton.files.InvalidSettingsException;
import io.baton.files.YamlText;
import io.baton.tls.TerminalText;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The entry point of {@code baton server}. On any error, the process prints the cause as its last
 * line and exits with status 2 for invalid arguments or configuration, or with status 1 otherwise.
 */
public final class Main {
  private static final Logger LOG = LoggerFactory.getLogger(Main.class);
  private static final String DATA_DIR = "node.data-dir";
  private static final int EXIT_FAILURE = 1;
  private static final int EXIT_USAGE = 2;
  private static final long STOP_TIMEOUT_SECONDS = 8;

  private static volatile boolean stopping;

  private Main() {}

  /** Starts the server, which runs until the process is signaled to stop. */
  public static void main(String[] arguments) {
    GrpcLogBridge.install();
    Thread.setDefaultUncaughtExceptionHandler(Main::onUncaughtException);
    try {
      run(ServerArguments.parse(List.of(arguments)));
    } catch (UsageException e) {
      exit(EXIT_USAGE, "baton: " + e.getMessage() + " (try --help)");
    } catch (InvalidSettingsException e) {
      exit(EXIT_USAGE, String.join("\n", e.mistakes()));
    } catch (IOException e) {
      exit(EXIT_FAILURE, "baton: cannot start: " + e.getMessage());
    } catch (InterruptedException e) {
      exit(EXIT_FAILURE, "baton: interrupted");
    } catch (Throwable e) {
      LOG.error("startup failed", e);
      exit(EXIT_FAILURE, "baton: cannot start: " + e);
    }
  }

  private static void run(ServerArguments arguments)
      throws UsageException, InvalidSettingsException, IOException, InterruptedException {
    if (arguments.help()) {
      System.out.print(ServerArguments.USAGE);
    } else if (arguments.version()) {
      System.out.println("baton " + BuildVersion.current());
    } else if (arguments.dev()) {
      serveDev(arguments);
    } else if (arguments.check()) {
      check(load(arguments));
    } else {
      serve(load(arguments), ServerMode.CONFIGURED, () -> {});
    }
  }

  // ------------------------------------------------------------------ configuration

  /**
   * Validates the TLS settings and the addresses, and prints the effective configuration and any
   * warnings.
   */
  private static void check(ConfigLoader.LoadedConfig loaded) throws IOException {
    List<String> warnings = new ArrayList<>(loaded.warnings());
    warnings.addAll(validate(loaded.config()));
    StartupChecks.checkBackupDirectory(loaded.config()).ifPresent(warnings::add);
    loaded.effective().stream().map(TerminalText::escape).forEach(System.out::println);
    warnings.forEach(
        warning -> System.err.println("baton: warning: " + TerminalText.escape(warning)));
  }

  /** Checks the certificates and the addresses on this machine, and returns the warnings. */
  public static List<String> validate(ServerConfig config) throws IOException {
    return StartupChecks.checkAddresses(
        config, RaftWiring.readTrust(config), InetAddress::getByName);
  }

  public static ConfigLoader.LoadedConfig load(ServerArguments arguments)
      throws InvalidSettingsException, UsageException {
    String file = arguments.config();
    if (file == null) {
      throw new UsageException("--config is missing");
    }
    try {
      boolean piped = file.equals("-");
      String name = piped ? "stdin" : file;
      InputLimit limit = InputLimit.SMALL_FILE;
      byte[] bytes = piped ? limit.read(System.in) : limit.read(Path.of(file));
      return load(name, YamlText.decode(name, bytes), arguments.flags());
    } catch (IOException e) {
      throw new UsageException(
          "cannot read the configuration: " + FileErrors.format(Path.of(file), e));
    }
  }

  private static ConfigLoader.LoadedConfig load(String name, String text, Map<String, String> flags)
      throws InvalidSettingsException {
    DataPath.BaseDirectories places = DataPath.BaseDirectories.ofThisProcess(Path.of(name));
    return ConfigLoader.load(
        new ConfigSources(name, text, System.getenv(), flags, hostname(), places));
  }

  private static String hostname() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      return "";
    }
  }

  private static Path temporaryDirectory() throws IOException {
    try {
      return DevMode.temporaryDirectory();
    } catch (IOException e) {
      throw new IOException(
          "cannot create a temporary directory for --dev: "
              + FileErrors.format(Path.of(System.getProperty("java.io.tmpdir")), e)
              + "; choose another location with --node.data-dir=DIRECTORY",
          e);
    }
  }

  /** Loads the generated configuration. Errors name flags, because the user has no file. */
  private static ConfigLoader.LoadedConfig loadDev(String api, Map<String, String> flags)
      throws UsageException, InvalidSettingsException {
    String configuration = DevMode.configuration(api, hostname());
    try {
      return load("--dev", configuration, flags);
    } catch (InvalidSettingsException e) {
      Map<String, String> insecure = new HashMap<>(flags);
      insecure.put("insecure", "true");
      if (load("--dev", configuration, insecure).config().isExposed()) {
        throw DevMode.exposed(api);
      }
      throw e;
    }
  }

  private static void serveDev(ServerArguments arguments)
      throws UsageException, InvalidSettingsException, IOException, InterruptedException {
    String api =
        arguments.apiGiven()
            ? arguments.devApi()
            : DevMode.defaultApi(System.getProperty("os.name"), DevMode::isFree);
    Map<String, String> flags = new HashMap<>(arguments.flags());
    System.err.println(DevMode.BANNER);
    if (!api.equals(arguments.devApi())) {
      System.err.println(DevMode.FALLBACK_NOTICE);
    }
    if (flags.containsKey(DATA_DIR)) {
      serve(loadDev(api, flags), ServerMode.DEV_PERSISTENT, () -> {});
      return;
    }
    Path directory = temporaryDirectory();
    flags.put(DATA_DIR, directory.toString());
    try {
      serve(loadDev(api, flags), ServerMode.DEV_TEMPORARY, () -> DevMode.delete(directory));
    } catch (UsageException
        | InvalidSettingsException
        | IOException
        | InterruptedException
        | RuntimeException e) {
      DevMode.delete(directory);
      throw e;
    }
  }

  // ------------------------------------------------------------------ lifecycle

  private static void serve(ConfigLoader.LoadedConfig loaded, ServerMode mode, Runnable cleanup)
      throws IOException, InterruptedException {
    ServerConfig config = loaded.config();
    // If SLF4J is bound to a provider other than Logback, that provider controls the levels.
    LoggerContext logback =
        LoggerFactory.getILoggerFactory() instanceof LoggerContext context
            ? context
            : new LoggerContext();
    LogLevelController levels = LogSetup.apply(logback, config.log());
    loaded.effective().forEach(line -> LOG.info("config {}", line));
    loaded.warnings().forEach(LOG::warn);
    if (config.isExposed()) {
      LOG.warn("insecure: the ports are reachable from other hosts, and are not protected by TLS");
    }
    CoordinatorServer server =
        new CoordinatorServer(
            config,
            RaftWiring.of(config),
            mode,
            BuildVersion.current(),
            new HaltingFaultHandler(),
            levels);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(server, cleanup), "baton-stop"));
    start(server, mode);
    CoordinatorEntry own = config.localEntry();
    System.out.println(
        "serving: cluster="
            + config.cluster()
            + " id="
            + own.id()
            + " api="
            + own.api().advertise()
            + " http="
            + own.http().advertise()
            + " raft="
            + own.raft().advertise());
  }

  private static void start(CoordinatorServer server, ServerMode mode)
      throws IOException, InterruptedException {
    try {
      server.start();
    } catch (IOException e) {
      throw mode == ServerMode.CONFIGURED ? e : DevMode.withRemedy(e);
    }
  }

  /**
   * Runs as the shutdown hook, on SIGTERM or Ctrl-C. Halting after a close that hangs loses no
   * data, because the Raft log is the source of truth.
   */
  private static void stop(CoordinatorServer server, Runnable cleanup) {
    stopping = true;
    Thread closing = new Thread(server::stop, "baton-close");
    closing.start();
    try {
      closing.join(TimeUnit.SECONDS.toMillis(STOP_TIMEOUT_SECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    cleanup.run();
    LogSetup.flush();
    Runtime.getRuntime().halt(0);
  }

  /**
   * Prints the cause as the last line of output and halts. Does nothing during shutdown, because a
   * startup that fails due to the shutdown is not an error.
   */
  private static void exit(int code, String lastLine) {
    if (stopping) {
      return;
    }
    LogSetup.flush();
    System.err.println(TerminalText.escapeLines(lastLine));
    Runtime.getRuntime().halt(code);
  }

  /**
   * Halts the process after an uncaught exception. The thread's work would remain undone, so a
   * restart is safer than continuing.
   */
  private static void onUncaughtException(Thread thread, Throwable cause) {
    if (stopping) {
      LOG.warn("thread {} failed during shutdown", thread.getName(), cause);
      return;
    }
    throw new HaltingFaultHandler().fatal("thread " + thread.getName() + " failed", cause);
  }
}
