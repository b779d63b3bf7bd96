package io.baton.run;

import io.baton.run.os.ProcessInfo;
import io.baton.run.os.ThisProcess;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Work that a command hands to a process which the guard cannot kill, as {@code systemctl start}
 * does.
 *
 * @param client the name of the program that hands the work over
 */
public record DelegatedWork(String client, Receiver receiver) {
  private static final long CAP_KILL = 1L << 5;
  private static final String SSH_VALUE_OPTIONS = "BbcDEeFIiJLlmOoPpQRSWw";

  /** What runs the work in the command's place. */
  public enum Receiver {
    SYSTEMD("systemd", "use baton run --unit UNIT instead"),
    CONTAINER("a container", "run baton inside the container instead"),
    DAEMON("a daemon", "make the program itself the command"),
    HOST("another host", "run baton on that host instead"),
    USER("another user", "run baton as that user, or as root");

    private final String text;
    private final String remedy;

    Receiver(String text, String remedy) {
      this.text = text;
      this.remedy = remedy;
    }
  }

  /** A daemon's client, which starts work if one of its arguments is among the verbs. */
  private record Client(String names, Set<String> verbs, Receiver receiver) {}

  private static final List<Client> CLIENTS =
      List.of(
          new Client(
              "systemctl",
              Set.of("start", "restart", "reload-or-restart", "--now"),
              Receiver.SYSTEMD),
          new Client(
              "service|invoke-rc\\.d|/etc/init\\.d/.+",
              Set.of("start", "restart"),
              Receiver.SYSTEMD),
          new Client(
              "(docker|podman)(-compose)?|nerdctl|ctr|lxc|incus|machinectl",
              Set.of("run", "start", "restart", "up", "exec", "launch", "shell"),
              Receiver.CONTAINER),
          new Client("kubectl|oc", Set.of("run", "exec", "rsh"), Receiver.CONTAINER),
          new Client(
              "supervisorctl|pm2|sv|rc-service|monit|circusctl",
              Set.of("start", "restart", "up"),
              Receiver.DAEMON),
          new Client(
              "tmux",
              Set.of(
                  "new",
                  "new-session",
                  "new-window",
                  "neww",
                  "split-window",
                  "splitw",
                  "send",
                  "send-keys",
                  "run",
                  "run-shell",
                  "respawn-pane",
                  "respawn-window"),
              Receiver.DAEMON));

  /** Returns the first delegation in a command that this process would start. */
  public static Optional<DelegatedWork> find(List<String> command) {
    return find(command, (ProcessInfo.statusMask(ThisProcess.PID, "CapEff") & CAP_KILL) != 0);
  }

  /**
   * Returns the first delegation in a command.
   *
   * @param privileged whether the processes of other users can be killed
   */
  public static Optional<DelegatedWork> find(List<String> command, boolean privileged) {
    return Invocation.allIn(command).stream()
        .flatMap(each ->
            receiverOf(each, privileged).map(to -> new DelegatedWork(each.name(), to)).stream())
        .findFirst();
  }

  /**
   * Returns the delegation with which a shell script of the command ends. An earlier one may only
   * prepare the service.
   *
   * @param locate returns the file that a program's name stands for
   */
  static Optional<DelegatedWork> findInScripts(List<String> command, UnaryOperator<String> locate) {
    return Invocation.allIn(command).stream()
        .flatMap(each -> each.script(locate).stream())
        .flatMap(script -> find(Invocation.lastStepOf(script)).stream())
        .findFirst();
  }

  private static Optional<Receiver> receiverOf(Invocation program, boolean privileged) {
    List<String> arguments = program.arguments();
    return switch (program.name()) {
      case "sudo", "doas", "su", "pkexec" -> onlyIf(!privileged, Receiver.USER);
      case "at" -> Optional.of(Receiver.DAEMON);
      case "screen" ->
          onlyIf(
              arguments.stream().anyMatch(each -> each.matches("-[a-zA-Z]*X[a-zA-Z]*"))
                  && !arguments.contains("quit"),
              Receiver.DAEMON);
      case "run0" -> Optional.of(Receiver.SYSTEMD);
      case "systemd-run" -> onlyIf(!arguments.contains("--scope"), Receiver.DAEMON);
      case "ssh" -> onlyIf(hasRemoteCommand(arguments, SSH_VALUE_OPTIONS), Receiver.HOST);
      case "autossh" -> onlyIf(hasRemoteCommand(arguments, SSH_VALUE_OPTIONS + "M"), Receiver.HOST);
      default ->
          CLIENTS.stream()
              .filter(client ->
                  program.name().matches(client.names()) || program.path().matches(client.names()))
              .filter(client -> !Collections.disjoint(arguments, client.verbs()))
              .map(Client::receiver)
              .findFirst();
    };
  }

  private static Optional<Receiver> onlyIf(boolean condition, Receiver receiver) {
    return condition ? Optional.of(receiver) : Optional.empty();
  }

  /** Without a remote command, as for a tunnel, the local process does all the work. */
  private static boolean hasRemoteCommand(List<String> arguments, String valueOptions) {
    String withValue = "-[^%1$s]*[%1$s]".formatted(valueOptions);
    List<String> fromHost = Invocation.skipOptions(arguments, withValue);
    return !fromHost.isEmpty()
        && !Invocation.skipOptions(fromHost.subList(1, fromHost.size()), withValue).isEmpty();
  }

  /** Returns a clause such as "ssh hands the work to another host". */
  public String describe() {
    return client + " hands the work to " + receiver.text;
  }

  /** Returns the safe way to run the work. */
  public String remedy() {
    return receiver.remedy;
  }
}
