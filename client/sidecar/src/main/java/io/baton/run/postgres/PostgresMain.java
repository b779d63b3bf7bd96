package io.baton.run.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.baton.run.guard.Program;
import io.baton.run.recipe.BuiltInRecipe;
import io.baton.run.recipe.ProgramRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Runs one action of the {@link PostgresRecipe}, for the script {@code recipes/postgres}.
 *
 * <p>A JVM cannot replace its process, so {@code start} prints the server's command for the script
 * to run. The script also leaves one more JVM behind, with the action {@code upkeep PID}.
 */
public final class PostgresMain {
  private PostgresMain() {}

  /** Takes the action and the user's command. */
  public static void main(String[] arguments) throws InterruptedException {
    String action = arguments[0];
    List<String> command =
        List.of(arguments).subList(action.equals("upkeep") ? 2 : 1, arguments.length);
    Consumer<String> log = System.err::println;
    int exitCode = 0;
    try (PostgresRecipe recipe = new PostgresRecipe(command, PostgresMain::run, log)) {
      if (action.equals("start")) {
        System.out.println(toShell(recipe.prepareStart(System.getenv(), log)));
      } else if (action.equals("upkeep")) {
        Optional<ProcessHandle> server = ProcessHandle.of(Long.parseLong(arguments[1]));
        if (server.isPresent()) {
          recipe.keepUp(System.getenv(), server.get());
        }
      } else {
        BuiltInRecipe.Outcome outcome = recipe.run(action, System.getenv(), log);
        System.out.print(outcome.output());
        exitCode = outcome.exitCode();
      }
    } catch (IOException e) {
      log.accept(PostgresRecipe.describe(e));
      exitCode = 1;
    }
    System.out.flush();
    // An orderly exit would wait for the threads that read from child processes.
    Runtime.getRuntime().halt(exitCode);
  }

  private static String toShell(Program program) {
    StringBuilder line = new StringBuilder();
    program
        .variables()
        .forEach((name, value) -> line.append("export " + name + "=" + quote(value) + "; "));
    line.append("exec");
    program.arguments().forEach(word -> line.append(' ').append(quote(word)));
    return line.toString();
  }

  private static String quote(String word) {
    return "'" + word.replace("'", "'\\''") + "'";
  }

  /** Runs a program as a child. Whoever kills this action also kills its children. */
  private static ProgramRunner.Result run(Program program, Duration timeout)
      throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(program.arguments()).redirectErrorStream(true);
    builder.environment().putAll(program.variables());
    Process process = builder.start();
    FutureTask<byte[]> output = new FutureTask<>(process.getInputStream()::readAllBytes);
    new Thread(output, "baton-output").start();
    try {
      byte[] bytes = output.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
      return new ProgramRunner.Result(process.waitFor(), new String(bytes, UTF_8));
    } catch (TimeoutException | ExecutionException e) {
      throw new IOException("timed out", e);
    } finally {
      if (process.isAlive()) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
      }
    }
  }
}
