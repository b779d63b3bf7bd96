package io.baton.cli.command;

import com.google.gson.JsonElement;
import com.google.protobuf.Message;
import io.baton.cli.output.OutputFormat;
import io.baton.cli.output.PlainJson;
import io.baton.cli.output.PlainYaml;
import io.baton.cli.output.ProcessStreams;
import io.baton.cli.spec.SpecText;
import io.baton.cli.text.Display;
import io.baton.cli.text.WrappedText;
import io.baton.files.Spelling;
import io.baton.operator.Operator;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.ClusterOperator;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.Endpoint;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.HelloResponse;
import io.baton.tls.CredentialDirectory;
import io.baton.tls.Credentials;
import io.baton.tls.HostPort;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Gives subcommands access to the global options, the cluster connection and the output streams.
 */
public final class CliContext {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration SLOW_RESPONSE_LIMIT = Duration.ofSeconds(20);

  private static final String ENDPOINTS = "BATON_ENDPOINTS";

  private final ProcessStreams streams;
  private final BatonCommand options;
  private Optional<ClusterProfile> profile = Optional.empty();

  CliContext(ProcessStreams streams, BatonCommand options) {
    this.streams = streams;
    this.options = options;
  }

  public ProcessStreams streams() {
    return streams;
  }

  /** Returns whether the output format is meant for programs (JSON or YAML). */
  public boolean isMachineReadable() {
    return switch (options.output) {
      case json, yaml -> true;
      case table, wide -> false;
    };
  }

  /**
   * Fails if {@code --output} asks for a result on standard output, which is needed for the given
   * content.
   */
  public void reserveStandardOutput(String content) {
    if (isMachineReadable()) {
      throw CommandFailure.usage(
          "--output cannot be used if " + content + " is written to standard output");
    }
  }

  public Display display() {
    Display display = streams.display();
    return options.output == OutputFormat.wide ? display.wide() : display;
  }

  /** Returns the value of {@code --timeout}, or the given default if the option was not set. */
  public Duration timeoutOr(Duration defaultTimeout) {
    return options.timeout.isZero() ? defaultTimeout : options.timeout;
  }

  /**
   * Lets this machine's profiles supply the endpoints and credentials that were not specified. Only
   * an operator's subcommands call this: a member must not work with an admin's credentials.
   *
   * @param groups the groups that the command names
   */
  public void findProfile(List<String> groups) {
    String given =
        options.endpoints.isEmpty() ? streams.environment().get(ENDPOINTS) : options.endpoints;
    HostPort fallback = HostPort.parse(BatonCommand.DEFAULT_ENDPOINTS);
    profile =
        new ProfileSearch(streams.environment(), Path.of("/etc/baton"), fallback, groups)
            .find(given == null ? List.of() : Endpoint.parseList(given));
    profile.map(ClusterProfile::notice).filter(text -> !text.isEmpty()).ifPresent(this::notice);
  }

  public ClusterClient connect() {
    return connect(timeout());
  }

  public Duration timeout() {
    return timeoutOr(TIMEOUT);
  }

  /** Connects for an operator's command, which should not fail merely because a machine is busy. */
  ClusterClient connectForOperator() {
    ClusterClient cluster = connect();
    cluster.awaitSlowResponses(timeoutOr(SLOW_RESPONSE_LIMIT));
    return cluster;
  }

  ClusterClient connect(Duration timeout) {
    return new ClusterClient(parsedEndpoints(), credentials(), timeout, this::notice);
  }

  /**
   * Returns whether the endpoints come from {@code BATON_ENDPOINTS}, rather than from {@code
   * --endpoints} or the default.
   */
  public boolean hasEnvironmentEndpoints() {
    return options.endpoints.isEmpty() && streams.environment().containsKey(ENDPOINTS);
  }

  /** Fails if no endpoints were specified, and no coordinator responds at the default address. */
  public void requireConfiguredOrReachable() {
    if (configuredEndpoints().isEmpty()) {
      try (ClusterClient cluster = connect()) {
        var _ = cluster.hello();
      }
    }
  }

  public List<HostPort> parsedEndpoints() {
    if (options.endpoints.isEmpty() && !streams.environment().containsKey(ENDPOINTS)) {
      Spelling.nearest(ENDPOINTS, streams.environment().keySet())
          .ifPresent(
              name -> notice("warning: " + name + " is ignored (did you mean " + ENDPOINTS + "?)"));
    }
    return Endpoint.parseList(endpoints());
  }

  public Credentials credentials() {
    try {
      return Credentials.forCommand(
              profile
                  .map(ClusterProfile::credentials)
                  .orElse(streams.environment().getOrDefault(Credentials.VARIABLE, "")))
          .startReloading(renewed -> {}, this::notice);
    } catch (IllegalArgumentException e) {
      throw CommandFailure.usage(e.getMessage() + "; see " + Credentials.VARIABLE);
    }
  }

  /** Returns the coordinator endpoints as a comma-separated list. */
  public String endpoints() {
    return configuredEndpoints().orElse(BatonCommand.DEFAULT_ENDPOINTS);
  }

  private Optional<String> configuredEndpoints() {
    if (!options.endpoints.isEmpty()) {
      return Optional.of(options.endpoints);
    }
    if (profile.isPresent() && !hasEnvironmentEndpoints()) {
      return profile.map(found ->
          found.endpoints().stream().map(HostPort::toString).collect(Collectors.joining(",")));
    }
    String directory = streams.environment().getOrDefault(Credentials.VARIABLE, "");
    if (hasEnvironmentEndpoints() || directory.isEmpty()) {
      return Optional.ofNullable(streams.environment().get(ENDPOINTS));
    }
    try {
      return CredentialDirectory.endpoints(Path.of(directory));
    } catch (IOException e) {
      throw CommandFailure.usage(e.getMessage() + "; see " + Credentials.VARIABLE);
    }
  }

  /** Returns the public admin client, backed by the given connection. */
  public Operator operator(ClusterClient cluster) {
    return ClusterOperator.usingClient(cluster, streams.user());
  }

  public Actor actor(String reason) {
    return Actor.newBuilder().setName(streams.user()).setReason(reason).build();
  }

  /** Prints a response as JSON or YAML, or prints the given text if the format is table or wide. */
  public void print(Message response, Supplier<String> text) {
    print(response, display -> text.get());
  }

  /** Prints a response whose text form depends on the display. */
  public void print(Message response, Function<Display, String> text) {
    printPlain(() -> PlainJson.of(response), text);
  }

  /** Prints a list, which is one array in JSON and YAML. */
  public void printList(List<? extends Message> items, Function<Display, String> text) {
    printPlain(() -> PlainJson.of(items), text);
  }

  /** Prints one group. The YAML form is a group file that {@code baton apply} accepts. */
  public void printGroup(Group group, Function<Display, String> text) {
    if (options.output == OutputFormat.yaml) {
      printGroups(List.of(group), text);
    } else {
      print(group, text);
    }
  }

  /** Prints a response whose text form is a diagram. The diagram's lines are never wrapped. */
  public void printDiagram(Message response, Supplier<String> diagram) {
    if (isMachineReadable()) {
      print(response, diagram);
    } else {
      print(diagram.get().stripTrailing());
    }
  }

  /** Prints several groups. The YAML form is a group file that {@code baton apply} accepts. */
  public void printGroups(List<Group> groups, Function<Display, String> text) {
    if (options.output == OutputFormat.yaml) {
      print(
          groups.stream()
              .map(group -> SpecText.of(group.getName(), group.getSpec()))
              .collect(Collectors.joining("---\n"))
              .stripTrailing());
    } else {
      printList(groups, text);
    }
  }

  /** Prints a result in the selected output format. */
  public void printPlain(Supplier<JsonElement> plain, Function<Display, String> text) {
    switch (options.output) {
      case json -> print(PlainJson.pretty(plain.get()));
      case yaml -> print(PlainYaml.of(plain.get()));
      case table, wide -> {
        Display display = display();
        print(WrappedText.fit(text.apply(display), display.columns()).stripTrailing());
      }
    }
  }

  /** Prints one message of a stream. JSON has one line per message, and YAML one document. */
  public void printNext(Message message, Function<Display, String> text) {
    switch (options.output) {
      case json -> print(PlainJson.line(PlainJson.of(message)));
      case yaml -> print("---\n" + PlainYaml.of(PlainJson.of(message)));
      case table, wide -> {
        Display display = display();
        String lines = WrappedText.fit(text.apply(display), display.columns());
        if (!lines.isEmpty()) {
          print(lines);
        }
      }
    }
  }

  /** Prints human-readable text to standard output, wrapped to the display's width. */
  public void printText(String text) {
    print(WrappedText.fit(text, display().columns()));
  }

  /** Prints a line about the progress of a wait, unless the output is meant for programs. */
  public void printProgress(String text) {
    if (!isMachineReadable()) {
      printText(text);
    }
  }

  /**
   * Prints a line to standard output and flushes it, so that a reader of a pipe receives it
   * immediately. Control characters are escaped.
   */
  public void print(String line) {
    streams.out().println(new Display(0, streams.isColoured()).escape(line));
    streams.out().flush();
  }

  /**
   * Warns if a local read was served by a coordinator that has no leader. Such a coordinator may
   * have missed changes of the active member.
   */
  public void warnIfStale(ClusterClient cluster, ReadOptions read) {
    if (read.local) {
      HelloResponse hello = operator(cluster).cluster().hello();
      if (hello.getLeader().getId().isEmpty()) {
        notice(
            "warning: "
                + hello.getCoordinatorId()
                + " has no leader, so this output may be stale; to see its age: baton status"
                + " --local");
      }
    }
  }

  /** Prints the cluster's warnings about a spec that it accepted. */
  public void printWarnings(Group group) {
    group.getWarningsList().forEach(warning -> notice("warning: " + warning));
  }

  /** Prints a diagnostic message to standard error, with its line breaks replaced by spaces. */
  public void notice(String line) {
    streams.printDiagnostic(line.replaceAll("\\s*\\R\\s*", " "));
  }
}
