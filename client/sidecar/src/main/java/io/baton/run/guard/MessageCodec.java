package io.baton.run.guard;

import io.baton.run.os.ExitStatus;
import io.baton.run.os.InheritedEnvironment;
import io.baton.run.os.Signal;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts the guard's messages to and from lists of strings: the message's name, then its fields.
 * A list is its size followed by its elements.
 */
final class MessageCodec {
  /**
   * The protocol version, which is sent in the first request. After an upgrade, a running
   * supervisor may start a guard of another version, so this must change whenever an existing
   * message does.
   */
  private static final String VERSION = "1";

  private MessageCodec() {}

  static List<String> encode(GuardRequest request) {
    if (request instanceof GuardRequest.Configure r) {
      InheritedEnvironment inheritance = r.inheritance();
      return fields(
          "configure",
          VERSION,
          inheritance.environment(),
          inheritance.blockedSignals(),
          inheritance.ignoredSignals(),
          inheritance.descriptors(),
          r.containment(),
          r.marker(),
          r.epochFile());
    } else if (request instanceof GuardRequest.Arm r) {
      Program onExpiry = r.onExpiry();
      return onExpiry == null
          ? fields("arm", r.deadlineNanos())
          : fields("arm", r.deadlineNanos(), onExpiry);
    } else if (request instanceof GuardRequest.Disarm) {
      return fields("disarm");
    } else if (request instanceof GuardRequest.StartCommand r) {
      return fields("start", r.program(), r.maxDaemonAge().toMillis());
    } else if (request instanceof GuardRequest.StartDirect r) {
      return fields("start-direct", r.program());
    } else if (request instanceof GuardRequest.RunHook r) {
      return fields("run-hook", r.program(), r.check());
    } else if (request instanceof GuardRequest.RunAction r) {
      return fields("run-action", r.program(), r.logPrefix(), r.mutedLines());
    } else if (request instanceof GuardRequest.KillHook r) {
      return fields("kill-hook", r.hookId());
    } else if (request instanceof GuardRequest.KillHookJobs r) {
      return fields("kill-jobs", r.spareLatest());
    } else if (request instanceof GuardRequest.SendSignal r) {
      return fields("signal", r.signal().number(), r.onlyIfHandled());
    } else if (request instanceof GuardRequest.StopCommand r) {
      return fields("stop", r.signal().number());
    } else if (request instanceof GuardRequest.KillCommand) {
      return fields("kill");
    } else if (request instanceof GuardRequest.LeaveReports r) {
      return fields("reports", r.reports());
    }
    return fields("ping");
  }

  static GuardRequest decodeRequest(List<String> fields) throws IOException {
    Iterator<String> in = fields.iterator();
    return switch (in.next()) {
      case "configure" -> configure(in);
      case "arm" -> new GuardRequest.Arm(number(in), in.hasNext() ? program(in) : null);
      case "disarm" -> new GuardRequest.Disarm();
      case "start" -> new GuardRequest.StartCommand(program(in), Duration.ofMillis(number(in)));
      case "start-direct" -> new GuardRequest.StartDirect(program(in));
      case "run-hook" -> new GuardRequest.RunHook(program(in), flag(in));
      case "run-action" -> new GuardRequest.RunAction(program(in), in.next(), list(in));
      case "kill-hook" -> new GuardRequest.KillHook(number(in));
      case "kill-jobs" -> new GuardRequest.KillHookJobs(flag(in));
      case "signal" -> new GuardRequest.SendSignal(new Signal((int) number(in)), flag(in));
      case "stop" -> new GuardRequest.StopCommand(new Signal((int) number(in)));
      case "kill" -> new GuardRequest.KillCommand();
      case "reports" -> new GuardRequest.LeaveReports(list(in));
      case "ping" -> new GuardRequest.Ping();
      default -> throw new IOException("unknown request " + fields.get(0));
    };
  }

  private static GuardRequest configure(Iterator<String> in) throws IOException {
    if (!in.next().equals(VERSION)) {
      throw new IOException("the supervisor belongs to another version of Baton; restart it");
    }
    InheritedEnvironment inheritance =
        new InheritedEnvironment(
            list(in), number(in), number(in), list(in).stream().map(Integer::valueOf).toList());
    return new GuardRequest.Configure(
        inheritance, Containment.valueOf(in.next()), in.next(), in.next());
  }

  static List<String> encode(GuardResponse response) {
    if (response instanceof GuardResponse.Done r) {
      return fields("done", r.result());
    } else if (response instanceof GuardResponse.Exited r) {
      return fields("exited", r.exit());
    } else if (response instanceof GuardResponse.ActionExited r) {
      ActionResult result = r.result();
      return fields("action-exited", result.exit(), result.output(), result.truncated());
    } else if (response instanceof GuardResponse.Failed r) {
      return fields("failed", r.message());
    }
    return fields("started");
  }

  static GuardResponse decodeResponse(List<String> fields) throws IOException {
    Iterator<String> in = fields.iterator();
    return switch (in.next()) {
      case "done" -> new GuardResponse.Done(flag(in));
      case "started" -> new GuardResponse.Started();
      case "exited" -> new GuardResponse.Exited(exit(in));
      case "action-exited" ->
          new GuardResponse.ActionExited(new ActionResult(exit(in), in.next(), flag(in)));
      case "failed" -> new GuardResponse.Failed(in.next());
      default -> throw new IOException("unknown response " + fields.get(0));
    };
  }

  private static List<String> fields(Object... values) {
    List<String> fields = new ArrayList<>();
    for (Object value : values) {
      if (value instanceof Program program) {
        Map<String, String> variables = program.variables();
        fields.addAll(fields(program.arguments(), variables.keySet(), variables.values()));
      } else if (value instanceof ProgramExit exit) {
        fields.addAll(fields(exit.status().waitStatus(), exit.reason(), exit.lastLines()));
      } else if (value instanceof Collection<?> elements) {
        fields.add(Integer.toString(elements.size()));
        fields.addAll(fields(elements.toArray()));
      } else {
        fields.add(value.toString());
      }
    }
    return fields;
  }

  private static long number(Iterator<String> in) {
    return Long.parseLong(in.next());
  }

  private static boolean flag(Iterator<String> in) {
    return Boolean.parseBoolean(in.next());
  }

  private static List<String> list(Iterator<String> in) {
    List<String> elements = new ArrayList<>();
    for (long left = number(in); left > 0; left--) {
      elements.add(in.next());
    }
    return elements;
  }

  private static ProgramExit exit(Iterator<String> in) {
    return new ProgramExit(
        new ExitStatus((int) number(in)), ProgramExit.Reason.valueOf(in.next()), list(in));
  }

  private static Program program(Iterator<String> in) {
    List<String> arguments = list(in);
    List<String> names = list(in);
    Iterator<String> values = list(in).iterator();
    Map<String, String> variables = new LinkedHashMap<>();
    for (String name : names) {
      variables.put(name, values.next());
    }
    return new Program(arguments, variables);
  }
}
