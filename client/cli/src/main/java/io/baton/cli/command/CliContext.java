package io.baton.cli.command;

import com.google.gson.JsonElement;
import com.google.protobuf.Message;
import io.baton.cli.output.OutputFormat;
import io.baton.cli.output.PlainJson;
import io.baton.cli.output.PlainYaml;
import io.baton.cli.output.ProcessStreams;
import io.baton.cli.output.ProtoJson;
import io.baton.cli.spec.SpecText;
import io.baton.cli.text.Display;
import io.baton.cli.text.WrappedText;
import io.baton.files.Spelling;
import io.baton.operator.ExitCode;
import io.baton.operator.Operator;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.ClusterOperator;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.Endpoint;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.HelloResponse;
import io.baton.tls.Credentials;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** What the verbs share: the options that all of them take, the way to the cluster, and out. */
public final class CliContext {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final String ENDPOINTS = "BATON_ENDPOINTS";

  private final ProcessStreams shell;
  private final BatonCommand options;

  CliContext(ProcessStreams shell, BatonCommand options) {
    this.shell = shell;
    this.options = options;
  }

  public ProcessStreams shell() {
    return shell;
  }

  /** Whether a program reads what is printed. */
  public boolean json() {
    return switch (options.output) {
      case json, json2, yaml -> true;
      case table, wide -> false;
    };
  }

  public OutputFormat format() {
    return options.output;
  }

  public Display display() {
    Display display = shell.display();
    return options.output == OutputFormat.wide ? display.wide() : display;
  }

  /** What was asked for, or else a default of the verb's. */
  public Duration timeoutOr(Duration byDefault) {
    return options.timeout.isZero() ? byDefault : options.timeout;
  }

  ClusterClient connect() {
    return connect(timeout());
  }

  public Duration timeout() {
    return timeoutOr(TIMEOUT);
  }

  ClusterClient connect(Duration timeout) {
    return new ClusterClient(parsedEndpoints(), credentials(), timeout, this::notice);
  }

  /** Whether they are the environment's, and not this call's or the default. */
  public boolean hasStandingEndpoints() {
    return options.endpoints.isEmpty() && shell.environment().containsKey(ENDPOINTS);
  }

  public List<Endpoint> parsedEndpoints() {
    if (options.endpoints.isEmpty() && !shell.environment().containsKey(ENDPOINTS)) {
      Spelling.nearest(ENDPOINTS, shell.environment().keySet())
          .ifPresent(
              name -> notice("warning: " + name + " is ignored (did you mean " + ENDPOINTS + "?)"));
    }
    return Endpoint.parseList(endpoints());
  }

  /** To the one coordinator at that address. */
  public ClusterClient connectTo(String address) {
    return new ClusterClient(
        List.of(Endpoint.parse(address)), credentials(), timeoutOr(TIMEOUT), this::notice);
  }

  public Credentials credentials() {
    try {
      return Credentials.named(shell.environment().get(Credentials.VARIABLE))
          .renewing(renewed -> {}, this::notice);
    } catch (IllegalArgumentException e) {
      throw new CommandFailure(ExitCode.USAGE, e.getMessage() + "; see " + Credentials.VARIABLE);
    }
  }

  /** Of coordinators, with commas in between. */
  public String endpoints() {
    return options.endpoints.isEmpty()
        ? shell.environment().getOrDefault(ENDPOINTS, BatonCommand.DEFAULT_ENDPOINTS)
        : options.endpoints;
  }

  /** The calls that programs have as well. */
  public Operator operator(ClusterClient cluster) {
    return ClusterOperator.over(cluster, shell.user());
  }

  public Actor actor(String reason) {
    return Actor.newBuilder().setName(shell.user()).setReason(reason).build();
  }

  /** Data: the reply itself, or what people read of it. */
  public void print(Message reply, Supplier<String> text) {
    print(reply, () -> PlainJson.of(reply), display -> text.get());
  }

  /** The same where what people read depends on what it is shown on. */
  public void print(Message reply, Function<Display, String> text) {
    print(reply, () -> PlainJson.of(reply), text);
  }

  /** A list: programs get its items alone. */
  public void print(Message reply, List<? extends Message> items, Function<Display, String> text) {
    print(reply, () -> PlainJson.of(items), text);
  }

  /** One group, which YAML shows as a file that says it. */
  public void printGroup(Message reply, Group group, Function<Display, String> text) {
    if (options.output == OutputFormat.yaml) {
      printGroups(reply, List.of(group), text);
    } else {
      print(reply, () -> PlainJson.of(group), text);
    }
  }

  /** A picture, whose lines are never broken. */
  public void printPicture(Message reply, Supplier<String> picture) {
    if (json()) {
      print(reply, picture);
    } else {
      print(picture.get().stripTrailing());
    }
  }

  /** Groups, which YAML shows as files that say them. */
  public void printGroups(Message reply, List<Group> groups, Function<Display, String> text) {
    if (options.output == OutputFormat.yaml) {
      print(
          groups.stream()
              .map(group -> SpecText.of(group.getName(), group.getSpec()))
              .collect(Collectors.joining("---\n"))
              .stripTrailing());
    } else {
      print(reply, groups, text);
    }
  }

  /**
   * Data in any format.
   *
   * @param first as the first release printed it
   * @param plain for programs since then
   */
  public void print(Message first, Supplier<JsonElement> plain, Function<Display, String> text) {
    if (options.output == OutputFormat.json) {
      print(ProtoJson.pretty(first));
    } else {
      printPlain(plain, text);
    }
  }

  /** Data that is no reply, and that the first release did not print: it has one JSON. */
  public void printPlain(Supplier<JsonElement> plain, Function<Display, String> text) {
    switch (options.output) {
      case json, json2 -> print(PlainJson.pretty(plain.get()));
      case yaml -> print(PlainYaml.of(plain.get()));
      case table, wide -> {
        Display display = display();
        print(WrappedText.fit(text.apply(display), display.columns()).stripTrailing());
      }
    }
  }

  /** One of many messages that come as things happen, each on a line of its own for programs. */
  public void printNext(Message message, Function<Display, String> text) {
    switch (options.output) {
      case json -> print(ProtoJson.line(message));
      case json2 -> print(PlainJson.line(PlainJson.of(message)));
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

  /** Lines for people, as things happen. */
  public void tell(String text) {
    print(WrappedText.fit(text, display().columns()));
  }

  /** A line of data; at once, for whoever reads along. */
  public void print(String line) {
    shell.out().println(line);
    shell.out().flush();
  }

  /** Whoever hears no leader can't know who has become active since, or stopped. */
  public void warnOfOldNews(ClusterClient cluster, ReadOptions read) {
    if (read.local) {
      HelloResponse hello = cluster.hello();
      if (hello.getLeader().getId().isEmpty()) {
        notice(
            "warning: "
                + hello.getCoordinatorId()
                + " hears no leader: this is what it knew last; see since when: baton status"
                + " --local");
      }
    }
  }

  /** What the cluster thinks of a spec that it takes all the same. */
  public void warnings(Group group) {
    group.getWarningsList().forEach(warning -> notice("warning: " + warning));
  }

  /** A line that is no data. */
  public void notice(String line) {
    shell.say(line.replaceAll("\\s*\\R\\s*", " "));
  }
}
