package io.baton.health.problem;

import io.baton.health.AmountText;
import io.baton.proto.v1.CoordinatorCondition;
import io.baton.proto.v1.ResourceUsage;
import java.util.function.Consumer;

/** Warns before a coordinator runs out of heap or CPU time. */
final class ResourceRules {
  /** A failover of many groups needs the rest. */
  private static final int MAX_CPU_PERCENT = 75;

  private ResourceRules() {}

  static void check(ProblemFacts facts, Consumer<Problem> found) {
    for (CoordinatorCondition report : facts.currentReports()) {
      checkHeap(report.getCoordinatorId(), report.getResources(), found);
      checkCpu(report.getCoordinatorId(), report.getResources(), found);
    }
  }

  /** The live data is known only after a collection, and can grow by two thirds until the next. */
  private static void checkHeap(String id, ResourceUsage usage, Consumer<Problem> found) {
    Remedy remedy = Remedy.advice("double BATON_HEAP, and restart the coordinators one at a time");
    if (usage.getMaxStateBytes() > 0 && 4 * usage.getStateBytes() > 3 * usage.getMaxStateBytes()) {
      found.accept(
          Problem.of(
              ProblemCode.HEAP_LOW,
              id,
              "the state takes %s, and the heap of %s allows %s; from there on, new groups and jobs are refused"
                  .formatted(
                      AmountText.bytes(usage.getStateBytes()),
                      id,
                      AmountText.bytes(usage.getMaxStateBytes())),
              remedy));
    } else if (2 * usage.getLiveHeapBytes() > usage.getMaxHeapBytes()) {
      found.accept(
          Problem.of(
              ProblemCode.HEAP_LOW,
              id,
              "%s keeps %s of data in a heap that has room for %s, and exits if that fills up"
                  .formatted(
                      id,
                      AmountText.bytes(usage.getLiveHeapBytes()),
                      AmountText.bytes(usage.getMaxHeapBytes())),
              remedy));
    }
  }

  private static void checkCpu(String id, ResourceUsage usage, Consumer<Problem> found) {
    if (usage.getCoreThreadPercent() > MAX_CPU_PERCENT) {
      found.accept(
          Problem.of(
              ProblemCode.CPU_HIGH,
              id,
              "the core thread of %s has been busy for %d%% of the last two minutes; more CPUs do not help it"
                  .formatted(id, usage.getCoreThreadPercent()),
              Remedy.advice(
                  "raise the TTLs, poll the status less often, or move groups to another cluster")));
    } else if (usage.getProcessCpuPercent() > MAX_CPU_PERCENT) {
      found.accept(
          Problem.of(
              ProblemCode.CPU_HIGH,
              id,
              "%s has used %d%% of its CPU time in the last two minutes"
                  .formatted(id, usage.getProcessCpuPercent()),
              Remedy.advice(
                  "give it more CPUs, or raise the TTLs so that members renew less often")));
    }
  }
}
