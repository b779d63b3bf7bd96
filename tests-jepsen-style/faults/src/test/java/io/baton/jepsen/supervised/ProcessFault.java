package io.baton.jepsen.supervised;

import io.baton.jepsen.machine.Signals;
import io.baton.jepsen.supervised.SupervisedGroup.Running;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** SIGKILL or SIGSTOP for one of the three processes of a supervised member. */
public record ProcessFault(Target target, Effect effect) {
  /** The process that gets the signal. */
  public enum Target {
    COMMAND,
    SUPERVISOR,
    GUARD
  }

  /** What the signal does to it. */
  public enum Effect {
    KILLED,
    FROZEN;

    /** Sends the signal to the process. */
    public void inject(ProcessHandle process) {
      switch (this) {
        case KILLED -> process.destroyForcibly();
        case FROZEN -> Signals.send("STOP", List.of(process));
      }
    }
  }

  public static final ProcessFault GUARD_KILLED = new ProcessFault(Target.GUARD, Effect.KILLED);
  public static final ProcessFault SUPERVISOR_FROZEN =
      new ProcessFault(Target.SUPERVISOR, Effect.FROZEN);

  /** Returns every single fault, and every pair of faults on two processes, that a level covers. */
  public static List<List<ProcessFault>> combinations(ContainmentOption level) {
    List<ProcessFault> singles = new ArrayList<>();
    for (Target target : Target.values()) {
      for (Effect effect : Effect.values()) {
        singles.add(new ProcessFault(target, effect));
      }
    }
    List<List<ProcessFault>> all = new ArrayList<>();
    for (ProcessFault first : singles) {
      all.add(List.of(first));
      singles.stream()
          .filter(second -> first.target.compareTo(second.target) < 0)
          .forEach(second -> all.add(List.of(first, second)));
    }
    if (level == ContainmentOption.SUBREAPER) {
      // Only a running supervisor can kill a process group that a dead guard had not found yet.
      all.remove(List.of(new ProcessFault(Target.SUPERVISOR, Effect.KILLED), GUARD_KILLED));
      all.remove(List.of(SUPERVISOR_FROZEN, GUARD_KILLED));
    }
    return all;
  }

  /** Returns the target among the processes of an instance. */
  public ProcessHandle process(Running running) {
    return switch (target) {
      case COMMAND -> running.command();
      case SUPERVISOR -> running.supervision().supervisor();
      case GUARD -> running.guard();
    };
  }

  /** Sends the signal. */
  public void inject(Running running) {
    effect.inject(process(running));
  }

  /** Returns whether Baton has to replace the instance after this fault, without an operator. */
  public boolean endsInstance() {
    return effect == Effect.KILLED || target == Target.SUPERVISOR;
  }

  @Override
  public String toString() {
    return (target + " " + effect).toLowerCase(Locale.ROOT);
  }
}
