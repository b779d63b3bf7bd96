package io.baton.cli.verb;

import com.google.gson.JsonObject;
import io.baton.cli.text.ExplanationText;
import io.baton.operator.ExitCode;
import io.baton.operator.Switchover;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.Failure;
import io.baton.operator.internal.Handover;
import io.baton.operator.internal.Times;
import io.baton.proto.v1.ExplainRequest;
import io.baton.proto.v1.SwitchoverRequest;
import io.baton.proto.v1.SwitchoverResponse;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A planned handover from the active to another healthy member. */
@Command(
    name = "switchover",
    description = "Hand a group's activity on to another member, in good order.",
    footer = {"", "--timeout bounds the waiting too; without it: 1m, and the deadline."})
final class SwitchoverVerb extends Verb {
  private static final Duration HANDOVER = Duration.ofMinutes(1);

  @Parameters(paramLabel = "GROUP", description = "The group.")
  String group = "";

  @Option(
      names = "--to",
      paramLabel = "MEMBER",
      description = "Who is to be active; otherwise the best candidate.")
  String to = "";

  @Option(
      names = "--from",
      paramLabel = "MEMBER",
      description = "Refuse unless this member is the active.")
  String from = "";

  @Option(names = "--slot", paramLabel = "N", description = "Of a group with several. Default: 0.")
  int slot;

  @Option(
      names = "--deadline",
      paramLabel = "DURATION",
      description =
          "Wait so long until that member, or anybody, is a candidate; then the order is dropped."
              + " Default: not at all.")
  Duration deadline = Duration.ZERO;

  @Option(names = "--reason", paramLabel = "TEXT", description = "Kept in the history.")
  String reason = "";

  @Option(
      names = "--no-wait",
      negatable = true,
      description = "Whether to wait until the new active has started; it does by default.")
  boolean wait = true;

  SwitchoverVerb(Context context) {
    super(context);
  }

  @Override
  ExitCode run(ClusterClient cluster) {
    requireSlot();
    SwitchoverRequest order =
        SwitchoverRequest.newBuilder()
            .setActor(context.actor(reason))
            .setGroup(group)
            .setSlot(slot)
            .setFrom(from)
            .setTo(to)
            .setWaitMillis(deadline.toMillis())
            .build();
    Switchover switchover = context.operator(cluster).switchover(order);
    SwitchoverResponse begun = switchover.begun();
    if (!wait) {
      context.print(begun, () -> announcement(order, begun));
      return ExitCode.OK;
    }
    Duration patience = context.timeoutOr(patienceByDefault(deadline));
    Switchover.Result result = switchover.await(patience, step -> tell(cluster, step));
    if (context.json()) {
      context.print(begun, () -> done(begun, result), display -> "");
    } else {
      context.tell(Handover.summary(order, result));
    }
    return ExitCode.OK;
  }

  /** What programs ask for once it is over. */
  private JsonObject done(SwitchoverResponse begun, Switchover.Result result) {
    JsonObject json = new JsonObject();
    json.addProperty("group", group);
    json.addProperty("slot", slot);
    json.addProperty("from", begun.getFrom());
    json.addProperty("to", result.active());
    json.addProperty("epoch", result.epoch());
    json.addProperty("tookMillis", result.took().toMillis());
    json.addProperty("withoutActiveMillis", result.withoutActive().toMillis());
    return json;
  }

  private void requireSlot() {
    if (slot < 0) {
      throw new Failure(ExitCode.USAGE, "--slot: " + slot + " is less than 0");
    }
  }

  /** Once its target is there a handover needs as long as any. */
  static Duration patienceByDefault(Duration deadline) {
    return deadline.plus(HANDOVER);
  }

  /** Whether the order waits is not known yet: what is said fits either. */
  private String announcement(SwitchoverRequest order, SwitchoverResponse begun) {
    String what =
        deadline.isZero()
            ? " was told to step down" + (slot == 0 ? "" : " from " + Handover.where(order))
            : " is to hand over "
                + Handover.where(order)
                + " once "
                + (to.isEmpty() ? "somebody" : to)
                + " is a candidate, within "
                + Times.setting(deadline.toMillis());
    return begun.getFrom() + what + ". Follow the handover: " + Handover.watch(order, begun);
  }

  private void tell(ClusterClient cluster, Switchover.Step step) {
    if (!context.json()) {
      context.tell(step.waits() ? step.text() + whyItWaits(cluster) : step.text());
    }
  }

  /** Good to know, and no reason to fail where nobody can say. */
  private String whyItWaits(ClusterClient cluster) {
    ExplainRequest request = ExplainRequest.newBuilder().setGroup(group).setSlot(slot).build();
    try {
      String why = ExplanationText.whyNot(to, cluster.read(false, stub -> stub.explain(request)));
      return why.isEmpty() ? "" : ": " + why;
    } catch (Failure unknown) {
      return "";
    }
  }
}
