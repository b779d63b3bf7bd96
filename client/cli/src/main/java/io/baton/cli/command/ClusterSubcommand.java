package io.baton.cli.command;

import io.baton.files.Spelling;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.ListGroupsRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The base class of subcommands that connect to the cluster. */
public abstract class ClusterSubcommand extends Subcommand implements Callable<Integer> {

  private static final Pattern UNKNOWN_NAME =
      Pattern.compile("(there is no (?:group|job|lock)) ([^;]+?)(?= in group |;|$)");

  @Spec private @Nullable CommandSpec parsed;

  @Override
  public final Integer call() {
    context.findProfile(namedGroups());
    Duration timeout = requestTimeout();
    try (ClusterClient cluster =
        timeout == null ? context.connectForOperator() : context.connect(timeout)) {
      try {
        return run(cluster).number();
      } catch (CommandFailure failure) {
        throw failure.code() == ExitCode.NOT_FOUND
            ? withQuotedName(withSuggestion(failure, cluster))
            : failure;
      }
    }
  }

  /** Quotes the name that was not found, which could otherwise be read as part of the sentence. */
  private static CommandFailure withQuotedName(CommandFailure failure) {
    return new CommandFailure(
        failure.code(),
        failure.lines().stream()
            .map(line -> UNKNOWN_NAME.matcher(line).replaceFirst("$1 \"$2\""))
            .toList());
  }

  /**
   * Adds a suggestion to the failure if the command line names an unknown group and a group with a
   * similar name exists.
   */
  private CommandFailure withSuggestion(CommandFailure failure, ClusterClient cluster) {
    List<String> named = namedGroups();
    if (named.isEmpty()) {
      return failure;
    }
    try {
      ListGroupsRequest request = ListGroupsRequest.newBuilder().setLocal(true).build();
      List<String> names =
          cluster.read(true, stub -> stub.listGroups(request)).getGroupsList().stream()
              .map(Group::getName)
              .toList();
      return named.stream()
          .filter(name -> !names.contains(name))
          .findFirst()
          .flatMap(unknown -> Spelling.nearest(unknown, names))
          .map(name -> failure.withSuffix("did you mean " + name + "?"))
          .orElse(failure);
    } catch (CommandFailure unavailable) {
      return failure;
    }
  }

  /** Returns the groups on the command line: each GROUP, and the NAME of {@code baton group}. */
  protected List<String> namedGroups() {
    if (parsed == null) {
      return List.of();
    }
    String label = parsed.parent().name().equals("group") ? "NAME" : "GROUP";
    return parsed.args().stream()
        .filter(argument -> argument.paramLabel().equals(label))
        .flatMap(argument -> argument.stringValues().stream())
        .toList();
  }

  /** Returns this subcommand's request timeout, or null to use the global timeout. */
  public @Nullable Duration requestTimeout() {
    return null;
  }

  public abstract ExitCode run(ClusterClient cluster);
}
