package io.baton.cli.verb;

import com.google.gson.JsonElement;
import com.google.protobuf.Message;
import io.baton.cli.spec.SpecText;
import io.baton.cli.text.Display;
import io.baton.cli.text.Lines;
import io.baton.files.Spelling;
import io.baton.operator.ExitCode;
import io.baton.operator.Operator;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.ClusterOperator;
import io.baton.operator.internal.Endpoint;
import io.baton.operator.internal.Failure;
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
final class Context {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final String ENDPOINTS = "BATON_ENDPOINTS";

  private final Shell shell;
  private final Baton options;

  Context(Shell shell, Baton options) {
    this.shell = shell;
    this.options = options;
  }

  Shell shell() {
    return shell;
  }

  /** Whether a program reads what is printed. */
  boolean json() {
    return switch (options.output) {
      case json, json2, yaml -> true;
      case table, wide -> false;
    };
  }

  Format format() {
    return options.output;
  }

  Display display() {
    Display display = shell.display();
    return options.output == Format.wide ? display.wide() : display;
  }

  /** What was asked for, or else a default of the verb's. */
  Duration timeoutOr(Duration byDefault) {
    return options.timeout.isZero() ? byDefault : options.timeout;
  }

  ClusterClient connect() {
    return connect(timeout());
  }

  Duration timeout() {
    return timeoutOr(TIMEOUT);
  }

  ClusterClient connect(Duration timeout) {
    return new ClusterClient(parsedEndpoints(), credentials(), timeout, this::notice);
  }

  /** Whether they are the environment's, and not this call's or the default. */
  boolean hasStandingEndpoints() {
    return options.endpoints.isEmpty() && shell.environment().containsKey(ENDPOINTS);
  }

  List<Endpoint> parsedEndpoints() {
    if (options.endpoints.isEmpty() && !shell.environment().containsKey(ENDPOINTS)) {
      Spelling.nearest(ENDPOINTS, shell.environment().keySet())
          .ifPresent(
              name -> notice("warning: " + name + " is ignored (did you mean " + ENDPOINTS + "?)"));
    }
    return Endpoint.parseList(endpoints());
  }

  /** To the one coordinator at that address. */
  ClusterClient connectTo(String address) {
    return new ClusterClient(
        List.of(Endpoint.parse(address)), credentials(), timeoutOr(TIMEOUT), this::notice);
  }

  Credentials credentials() {
    try {
      return Credentials.named(shell.environment().get(Credentials.VARIABLE))
          .renewing(renewed -> {}, this::notice);
    } catch (IllegalArgumentException e) {
      throw new Failure(ExitCode.USAGE, e.getMessage() + "; see " + Credentials.VARIABLE);
    }
  }

  /** Of coordinators, with commas in between. */
  String endpoints() {
    return options.endpoints.isEmpty()
        ? shell.environment().getOrDefault(ENDPOINTS, Baton.DEFAULT_ENDPOINTS)
        : options.endpoints;
  }

  /** The calls that programs have as well. */
  Operator operator(ClusterClient cluster) {
    return ClusterOperator.over(cluster, shell.user());
  }

  Actor actor(String reason) {
    return Actor.newBuilder().setName(shell.user()).setReason(reason).build();
  }

  /** Data: the reply itself, or what people read of it. */
  void print(Message reply, Supplier<String> text) {
    print(reply, () -> PlainJson.of(reply), display -> text.get());
  }

  /** The same where what people read depends on what it is shown on. */
  void print(Message reply, Function<Display, String> text) {
    print(reply, () -> PlainJson.of(reply), text);
  }

  /** A list: programs get its items alone. */
  void print(Message reply, List<? extends Message> items, Function<Display, String> text) {
    print(reply, () -> PlainJson.of(items), text);
  }

  /** One group, which YAML shows as a file that says it. */
  void printGroup(Message reply, Group group, Function<Display, String> text) {
    if (options.output == Format.yaml) {
      printGroups(reply, List.of(group), text);
    } else {
      print(reply, () -> PlainJson.of(group), text);
    }
  }

  /** A picture, whose lines are never broken. */
  void printPicture(Message reply, Supplier<String> picture) {
    if (json()) {
      print(reply, picture);
    } else {
      print(picture.get().stripTrailing());
    }
  }

  /** Groups, which YAML shows as files that say them. */
  void printGroups(Message reply, List<Group> groups, Function<Display, String> text) {
    if (options.output == Format.yaml) {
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
  void print(Message first, Supplier<JsonElement> plain, Function<Display, String> text) {
    if (options.output == Format.json) {
      print(Json.pretty(first));
    } else {
      printPlain(plain, text);
    }
  }

  /** Data that is no reply, and that the first release did not print: it has one JSON. */
  void printPlain(Supplier<JsonElement> plain, Function<Display, String> text) {
    switch (options.output) {
      case json, json2 -> print(PlainJson.pretty(plain.get()));
      case yaml -> print(PlainYaml.of(plain.get()));
      case table, wide -> {
        Display display = display();
        print(Lines.fit(text.apply(display), display.columns()).stripTrailing());
      }
    }
  }

  /** One of many messages that come as things happen, each on a line of its own for programs. */
  void printNext(Message message, Function<Display, String> text) {
    switch (options.output) {
      case json -> print(Json.line(message));
      case json2 -> print(PlainJson.line(PlainJson.of(message)));
      case yaml -> print("---\n" + PlainYaml.of(PlainJson.of(message)));
      case table, wide -> {
        Display display = display();
        String lines = Lines.fit(text.apply(display), display.columns());
        if (!lines.isEmpty()) {
          print(lines);
        }
      }
    }
  }

  /** Lines for people, as things happen. */
  void tell(String text) {
    print(Lines.fit(text, display().columns()));
  }

  /** A line of data; at once, for whoever reads along. */
  void print(String line) {
    shell.out().println(line);
    shell.out().flush();
  }

  /** Whoever hears no leader can't know who has become active since, or stopped. */
  void warnOfOldNews(ClusterClient cluster, ReadOptions read) {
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
  void warnings(Group group) {
    group.getWarningsList().forEach(warning -> notice("warning: " + warning));
  }

  /** A line that is no data. */
  void notice(String line) {
    shell.say(line.replaceAll("\\s*\\R\\s*", " "));
  }
}
