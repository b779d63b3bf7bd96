package io.baton.run.guard;

import io.baton.run.guard.ProgramStarter.Child;
import io.baton.run.os.Descendants;
import io.baton.run.os.ExitStatus;
import io.baton.run.os.ProcessInfo;
import io.baton.run.os.ThisProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the hooks, health checks and recipe actions that the guard runs. Used by the guard's loop
 * only.
 *
 * <p>Each hook leads a session of its own, which identifies its background processes among the
 * guard's children. A process that leaves that session counts as part of the command.
 */
final class RunningHooks {
  private record Hook(long id, Child child, boolean check, @Nullable ActionOutput actionOutput) {}

  /** Sessions that are being killed, and the response that is due once they are empty. */
  private record Sweep(Set<Integer> sessions, long id, Supplier<Optional<GuardResponse>> response) {
    Sweep(Set<Integer> sessions, long id, GuardResponse response) {
      this(sessions, id, () -> Optional.of(response));
    }
  }

  private final ProgramStarter starter;
  private final GuardLog log;
  private final GuardResponse.Sender supervisor;
  private final Map<Integer, Hook> running = new HashMap<>();

  /** For each hook that is being killed, the sessions that its descendants had at that time. */
  private final Map<Long, Set<Integer>> killed = new HashMap<>();

  private final List<Sweep> sweeps = new ArrayList<>();

  /** The sessions of role hooks that have exited, oldest first. */
  private final List<Integer> finishedSessions = new ArrayList<>();

  RunningHooks(ProgramStarter starter, GuardLog log, GuardResponse.Sender supervisor) {
    this.starter = starter;
    this.log = log;
    this.supervisor = supervisor;
  }

  void start(long id, Program program, boolean check) throws IOException {
    Child child = starter.start(program, check);
    running.put(child.pid(), new Hook(id, child, check, null));
  }

  void startAction(long id, GuardRequest.RunAction action) throws IOException {
    ActionOutput output = new ActionOutput(action, log);
    Child child = starter.start(action.program(), output::onOutput, output::onError);
    running.put(child.pid(), new Hook(id, child, false, output));
  }

  boolean isEmpty() {
    return running.isEmpty();
  }

  /** Returns whether a child of the guard belongs to a hook that is still running. */
  boolean owns(ProcessInfo child) {
    return running.containsKey(child.session());
  }

  /** Returns whether a child of the guard was left running by a role hook that has exited. */
  boolean isBackgroundJob(ProcessInfo child) {
    return finishedSessions.contains(child.session());
  }

  void kill(long id) {
    for (Hook hook : running.values()) {
      if (hook.id() == id) {
        killed.put(id, Descendants.sessionsBelow(hook.child().pid()));
        Descendants.killTree(hook.child().pid());
      }
    }
  }

  /** Kills the background processes of role hooks that have exited, and then responds. */
  void killJobs(long id, boolean spareLatest) {
    int count = finishedSessions.size() - (spareLatest ? 1 : 0);
    if (count <= 0) {
      supervisor.send(id, GuardResponse.OK);
      return;
    }
    List<Integer> sessions = finishedSessions.subList(0, count);
    sweeps.add(new Sweep(Set.copyOf(sessions), id, GuardResponse.OK));
    sessions.clear();
  }

  /** Forgets the sessions of finished hooks, since their processes are gone. */
  void forgetJobs() {
    finishedSessions.clear();
  }

  void onExit(int pid, ExitStatus status, ProgramExit.Reason reason) {
    Hook hook = running.remove(pid);
    if (hook == null) {
      return;
    }
    Set<Integer> sessions = new HashSet<>(killed.getOrDefault(hook.id(), Set.of()));
    sessions.add(pid);
    boolean wasKilled = killed.remove(hook.id()) != null;
    ActionOutput output = hook.actionOutput();
    // The output of a check is not copied, so the response has the only record of why it failed.
    if (output != null || (hook.check() && !status.isSuccess())) {
      ProgramExit exit = new ProgramExit(status, reason, List.of());
      ExitedAction action =
          new ExitedAction(
              exit,
              hook.child().output(),
              () ->
                  output == null
                      ? new GuardResponse.Exited(hook.child().exit(status, reason))
                      : new GuardResponse.ActionExited(output.result(exit)));
      sweeps.add(new Sweep(sessions, hook.id(), action::pollResponse));
      return;
    }
    GuardResponse response = new GuardResponse.Exited(hook.child().exit(status, reason));
    if (wasKilled || hook.check() || !status.isSuccess()) {
      sweeps.add(new Sweep(sessions, hook.id(), response));
    } else {
      finishedSessions.add(pid);
      supervisor.send(hook.id(), response);
    }
  }

  /** Continues to kill background processes, and returns whether any are left. */
  boolean advance(boolean guardHasChildren) {
    if (sweeps.isEmpty()) {
      return false;
    }
    List<ProcessInfo> children =
        guardHasChildren ? Descendants.childrenOf(ThisProcess.PID) : List.of();
    for (Sweep sweep : List.copyOf(sweeps)) {
      boolean empty = true;
      for (ProcessInfo child : children) {
        if (sweep.sessions().contains(child.session())) {
          Descendants.killTree(child.pid());
          empty = false;
        }
      }
      Optional<GuardResponse> response = empty ? sweep.response().get() : Optional.empty();
      if (response.isPresent()) {
        sweeps.remove(sweep);
        supervisor.send(sweep.id(), response.get());
      }
    }
    return !sweeps.isEmpty();
  }
}
