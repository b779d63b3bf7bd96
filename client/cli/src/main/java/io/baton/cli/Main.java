package io.baton.cli;

import io.baton.cli.command.ArgumentAliases;
import io.baton.cli.command.BatonCommand;
import io.baton.cli.output.ErrorOutput;
import io.baton.cli.output.ProcessStreams;
import io.baton.files.InputLimit;
import io.baton.files.Passwords;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import io.baton.run.os.InheritedEnvironment;
import io.baton.run.os.NativeText;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import picocli.CommandLine;

/**
 * The entry point of the {@code baton} CLI. Runs a command line and maps failures to exit codes.
 */
public final class Main {
  /**
   * A strong reference to the logger, which would otherwise be garbage collected and lose its
   * level.
   */
  private static final Logger GRPC = Logger.getLogger("io.grpc");

  /** The subcommands that make decisions while they run, and must not wait for their log. */
  private static final Set<String> SIDECARS =
      Set.of("run", "cron", "once", "lock", "witness", "proxy", "lb");

  private final SupervisorPreloader preloader = new SupervisorPreloader();
  private final ErrorOutput errors;
  private final ProcessStreams streams;

  /** Creates a CLI that uses the given streams and environment. */
  public Main(ProcessStreams streams) {
    errors = new ErrorOutput(streams.err());
    this.streams = streams.withErr(new PrintStream(errors, true, StandardCharsets.UTF_8));
  }

  /** Runs one command line and exits the process with its exit code. */
  public static void main(String[] args) throws IOException {
    // A member reports its other problems through Agent.problems().
    System.setProperty("org.slf4j.simpleLogger.log.io.baton.agent.credentials", "warn");
    System.setProperty("org.slf4j.simpleLogger.log.io.baton.agent.failures", "warn");
    System.setProperty("org.slf4j.simpleLogger.log.io.baton.agent.outages", "warn");
    Main cli = new Main(ProcessStreams.ofThisProcess());
    String[] arguments = args;
    if (InheritedEnvironment.wasSavedByLauncher()) {
      // The command of "baton run" must get its arguments byte for byte.
      arguments = NativeText.exactArguments(args);
      cli.preloader.start();
    }
    // The libraries and the built-in recipes log to System.err.
    System.setErr(cli.streams.err());
    Runtime.getRuntime().addShutdownHook(new Thread(cli.errors::close, "baton-flush"));
    System.exit(cli.run(arguments));
  }

  /** Runs one command line, blocks until it completes, and returns the exit code. Never throws. */
  public int run(String... args) {
    silenceGrpcLogging();
    Optional<String> dashError = ArgumentAliases.findTypographicDash(args);
    if (dashError.isPresent()) {
      streams.printDiagnostic(dashError.get());
      return ExitCode.USAGE.number();
    }
    if (!InheritedEnvironment.wasSavedByLauncher() && String.join("", args).contains("\ufffd")) {
      streams.printDiagnostic(
          "an argument is not valid in the encoding of the locale; set LC_ALL to a locale that matches it, such as C.UTF-8");
      return ExitCode.USAGE.number();
    }
    int code = execute(ArgumentAliases.translate(args));
    streams.out().flush();
    streams.err().flush();
    errors.close();
    return code;
  }

  /**
   * Turns off gRPC's logging. The CLI reports a failed call in one line, and gRPC would add stack
   * traces. To see them, set {@code BATON_JAVA_OPTS=-Djava.util.logging.config.file=FILE}.
   */
  private static void silenceGrpcLogging() {
    if (System.getProperty("java.util.logging.config.file") == null) {
      GRPC.setLevel(Level.OFF);
    }
  }

  private int execute(String[] words) {
    try {
      return commandLine(words).execute(words);
    } catch (OutOfMemoryError e) {
      streams.printDiagnostic("out of memory; " + InputLimit.HEAP_ADVICE);
      return ExitCode.FAILED.number();
    }
  }

  private CommandLine commandLine(String[] words) {
    return BatonCommand.commandLine(streams, words)
        .setOut(new PrintWriter(streams.out(), true, StandardCharsets.UTF_8))
        .setErr(new PrintWriter(streams.err(), true, StandardCharsets.UTF_8))
        .setExecutionStrategy(this::executeParsed)
        .setExecutionExceptionHandler((failure, line, parsed) -> report(failure))
        .setParameterExceptionHandler((failure, arguments) -> reportUsageError(failure, words));
  }

  private int executeParsed(CommandLine.ParseResult parsed) {
    preloader.await();
    if (parsed.hasSubcommand() && SIDECARS.contains(parsed.subcommand().commandSpec().name())) {
      errors.stopBlocking();
    }
    return new CommandLine.RunLast().execute(parsed);
  }

  private int report(Exception exception) {
    CommandFailure failure =
        exception instanceof CommandFailure known
            ? known
            : new CommandFailure(ExitCode.FAILED, "unexpected error: " + exception);
    failure.lines().stream().map(Passwords::mask).forEach(streams::printDiagnostic);
    return failure.code().number();
  }

  private static String describe(CommandLine.ParameterException failure) {
    if (failure instanceof CommandLine.UnmatchedArgumentException unmatched) {
      String word = unmatched.getUnmatched().get(0);
      if (!word.startsWith("-") && failure.getCommandLine().getParent() == null) {
        return BatonCommand.unknownSubcommandMessage(word);
      }
      List<String> suggestions = unmatched.getSuggestions();
      String hint = suggestions.isEmpty() ? "" : " (did you mean '" + suggestions.get(0) + "'?)";
      return (word.startsWith("-") ? "unknown option: '" : "unexpected argument: '")
          + word
          + "'"
          + hint;
    }
    return String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
  }

  /** Returns a hint if the options of a wrapped command may have been parsed as Baton's own. */
  private static String separatorHint(CommandLine.ParameterException failure, String[] words) {
    boolean wrapsCommand =
        failure.getCommandLine().getCommandSpec().positionalParameters().stream()
            .anyMatch(parameter -> parameter.paramLabel().equals("COMMAND"));
    return wrapsCommand && !List.of(words).contains("--")
        ? "; put -- before the command to run"
        : "";
  }

  private int reportUsageError(CommandLine.ParameterException failure, String[] words) {
    String help = failure.getCommandLine().getCommandSpec().qualifiedName() + " --help";
    streams.printDiagnostic(
        Passwords.mask(describe(failure)) + separatorHint(failure, words) + "; see: " + help);
    return ExitCode.USAGE.number();
  }
}
