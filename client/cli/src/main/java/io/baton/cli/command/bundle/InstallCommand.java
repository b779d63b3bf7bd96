package io.baton.cli.command.bundle;

import io.baton.cli.bundle.Bundle;
import io.baton.cli.command.FileArgument;
import io.baton.cli.command.Subcommand;
import io.baton.cli.command.sidecar.ServiceFile;
import io.baton.cli.install.CoordinatorInstallation;
import io.baton.cli.install.InstallTarget;
import io.baton.cli.install.ServiceInstallation;
import io.baton.cli.install.StagedBundle;
import io.baton.cli.install.Workload;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.Endpoint;
import io.baton.tls.CredentialDirectory;
import io.baton.tls.Credentials;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Installs a bundle on this machine. Every check comes before the first change. */
@Command(
    name = "install",
    description = {
      "Install or renew a bundle on this machine, and start its service.",
      "Run it as root. A renewal replaces only the credentials, and restarts nothing. Without a"
          + " service file in it, a COMMAND or --unit, a service's bundle installs only its credentials, for an embedded"
          + " agent."
    },
    footer = {"", "The default --timeout for a service to start is 2m."})
public final class InstallCommand extends Subcommand implements Callable<Integer> {
  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

  /** Parses another command line of {@code baton}, and throws if it is invalid. */
  private final Consumer<String[]> parser;

  @Parameters(
      index = "0",
      paramLabel = "BUNDLE",
      converter = FileArgument.class,
      description = "The bundle's file, or - for standard input.")
  Path file = Path.of("-");

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "COMMAND",
      description = "The program that baton-run@GROUP runs, and its arguments, after --.")
  List<String> command = new ArrayList<>();

  @Option(
      names = "--unit",
      paramLabel = "UNIT",
      description = "An existing systemd unit to run in place of a command. May be repeated.")
  List<String> units = new ArrayList<>();

  @Option(
      names = "--user",
      paramLabel = "USER",
      description =
          "The user who runs the service and may read its credentials. Default: root, or baton for"
              + " a coordinator.")
  String user = "";

  @Option(
      names = "--run-option",
      paramLabel = "NAME[=VALUE]",
      description = "An option of baton run without its dashes, such as zone=a. May be repeated.")
  List<String> runOptions = new ArrayList<>();

  @Option(
      names = "--replace",
      description =
          "Change an installed service's file, command, options or user, and restart it. For a"
              + " coordinator, take the list of coordinators from the bundle.")
  boolean replace;

  @Option(names = "--no-start", description = "Install the files, but do not call systemd.")
  boolean noStart;

  @Option(
      names = "--skip-host-check",
      description = "Install a coordinator although its host name does not lead to this machine.")
  boolean skipHostCheck;

  @Option(
      names = "--to",
      paramLabel = "DIR",
      description = "Only write a service's credentials to this directory. Needs no root.")
  @Nullable Path to;

  public InstallCommand(Consumer<String[]> parser) {
    this.parser = parser;
  }

  /** Returns the command line that installs a bundle from the workstation. */
  static String overSsh(String host, Path bundle) {
    return "ssh root@" + host + " baton install - < " + bundle;
  }

  @Override
  public Integer call() throws InterruptedException {
    try (StagedBundle staged = StagedBundle.of(read())) {
      context.printText(install(staged));
      return ExitCode.OK.number();
    } catch (IllegalArgumentException e) {
      throw CommandFailure.usage(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw new CommandFailure(
          ExitCode.FAILED, e instanceof FileSystemException ? e.toString() : "" + e.getMessage());
    }
  }

  private Bundle read() {
    boolean piped = FileArgument.isStandardInput(file);
    String name = piped ? "standard input" : file.toString();
    try (InputStream in = piped ? context.streams().in() : Files.newInputStream(file)) {
      return Bundle.read(in);
    } catch (NoSuchFileException e) {
      throw new CommandFailure(ExitCode.NOT_FOUND, name + " does not exist");
    } catch (IOException | IllegalArgumentException e) {
      throw CommandFailure.usage(name + " is not a usable bundle: " + e.getMessage());
    }
  }

  private String install(StagedBundle staged) throws IOException, InterruptedException {
    String serviceFile = to == null ? staged.bundle().serviceFile() : "";
    if (!serviceFile.isEmpty() && !(command.isEmpty() && units.isEmpty() && user.isEmpty())) {
      throw new IllegalArgumentException(
          "the bundle's service file says what to run, so omit the command, --unit and --user");
    }
    List<String> options = options();
    Workload workload =
        new Workload(command, units, serviceFile.isEmpty() ? options : List.of(), user);
    boolean isCoordinator = staged.bundle().kind() == Bundle.Kind.COORDINATOR;
    if (isCoordinator && (workload.isGiven() || to != null)) {
      throw new IllegalArgumentException(
          "a command, --unit and --to apply only to a service's bundle");
    }
    if (to != null && (workload.isGiven() || !user.isEmpty())) {
      throw new IllegalArgumentException("--to cannot be used with a command, --unit or --user");
    }
    if (!isCoordinator) {
      requireAccepted(staged);
    }
    if (to != null) {
      staged.requireCanReplace(to);
      return "The credentials in " + to + " " + staged.install(to);
    }
    InstallTarget target =
        new InstallTarget(Path.of("/"), !noStart, context.timeoutOr(START_TIMEOUT));
    Closeable lock = target.lock();
    try (lock) {
      if (!serviceFile.isEmpty()) {
        ServiceFile service =
            ServiceFile.forInstallation(
                context, serviceFile, target.variablesOf(staged.bundle().name()), options);
        workload =
            new Workload(
                service.command(),
                service.values("unit"),
                options,
                service.user(),
                serviceFile,
                service.options());
      }
      return isCoordinator
          ? new CoordinatorInstallation(target, staged, user)
              .install(skipHostCheck ? null : context.streams().host(), replace)
          : new ServiceInstallation(target, staged, workload).install(replace, context::notice);
    }
  }

  /** Parses the options now, because the service would report a mistake only in its log. */
  private List<String> options() {
    List<String> options =
        runOptions.stream().map(option -> option.replaceFirst("^-*", "--")).toList();
    String[] words =
        Stream.concat(Stream.of("run", "group"), options.stream()).toArray(String[]::new);
    try {
      parser.accept(words);
    } catch (ParameterException e) {
      throw new IllegalArgumentException("--run-option: " + e.getMessage(), e);
    }
    return options;
  }

  /** A revoked token would replace one that works, and stop the service. */
  private void requireAccepted(StagedBundle staged) {
    try (Credentials credentials = Credentials.in(staged.directory());
        ClusterClient cluster =
            new ClusterClient(
                Endpoint.parseList(staged.bundle().file(CredentialDirectory.ENDPOINTS).strip()),
                credentials,
                context.timeout(),
                context::notice)) {
      var _ = cluster.hello();
    } catch (CommandFailure failure) {
      if (failure.code() == ExitCode.PERMISSION) {
        throw new CommandFailure(
            failure.code(),
            "the cluster refuses the bundle's credentials, so nothing was installed: "
                + failure.getMessage());
      }
      context.notice("warning: cannot test the credentials: " + failure.getMessage());
    }
  }
}
