package io.baton.coordinator.service;

import io.baton.coordinator.state.command.AccessCommand;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.JobCommand;
import io.baton.coordinator.state.command.LockCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.command.Renewal;
import io.baton.coordinator.state.model.JobTiming;
import io.baton.coordinator.state.model.StopRecord;
import io.baton.coordinator.state.spec.GroupCheck;
import io.baton.coordinator.state.spec.GroupSpec;

/**
 * Estimates the encoded size of commands and renewals in a round. The estimate is an upper bound,
 * except for unusual text.
 */
final class RequestSize {
  private static final int COMMAND_OVERHEAD_BYTES = 256;
  private static final int RENEWAL_OVERHEAD_BYTES = 24;
  private static final int PROGRESS_OVERHEAD_BYTES = 40;

  private RequestSize() {}

  static int of(CommandRequest request) {
    int text = request.actor().name().length() + request.actor().reason().length();
    return COMMAND_OVERHEAD_BYTES + 3 * (text + textLength(request.command()));
  }

  static int of(Renewal renewal) {
    int progress =
        renewal.progress().keySet().stream()
            .mapToInt(g -> g.length() + PROGRESS_OVERHEAD_BYTES)
            .sum();
    return RENEWAL_OVERHEAD_BYTES + progress;
  }

  private static int textLength(Command command) {
    if (command instanceof AgentCommand.Join join) {
      int metadata =
          join.metadata().entrySet().stream()
              .mapToInt(e -> e.getKey().length() + e.getValue().length() + 4)
              .sum();
      int dead = join.deadIncarnations().stream().mapToInt(String::length).sum();
      return metadata
          + dead
          + join.incarnation().length()
          + join.address().length()
          + join.directory().length()
          + join.site().host().length()
          + join.site().zone().length();
    }
    if (command instanceof LockCommand.Acquire acquire) {
      return acquire.name().length();
    }
    if (command instanceof LockCommand.RevokeLock revoke) {
      return revoke.name().length();
    }
    if (command instanceof JobCommand job) {
      return job.accept(new JobTextLength());
    }
    if (command instanceof GroupCommand.CreateGroup create) {
      return textLength(create.spec());
    }
    if (command instanceof GroupCommand.UpdateGroup update) {
      return textLength(update.spec());
    }
    if (command instanceof AccessCommand.GrantAccess grant) {
      return grant.account().toString().length();
    }
    if (command instanceof AccessCommand.ChangeToken change) {
      return change.name().length() + change.tokenHash().length();
    }
    if (command instanceof ClusterCommand.Witness witness) {
      return witness.groups().toString().length();
    }
    if (command instanceof AgentCommand.OpenSession open) {
      return open.agent().length() + open.account().length();
    }
    if (command instanceof AgentCommand.ReportReplica replica) {
      return replica.report().toString().length() + replica.readinessDetail().length();
    }
    if (command instanceof AgentCommand.ProposeInSync inSync) {
      return inSync.proposal().toString().length();
    }
    if (command instanceof AgentCommand.Lapsed lapsed) {
      return lapsed.detail().length();
    }
    if (command instanceof AgentCommand.SetReadiness readiness) {
      return readiness.detail().length();
    }
    if (command instanceof AgentCommand.Releasing releasing) {
      return releasing.detail().length();
    }
    if (command instanceof AgentCommand.Stopped stopped) {
      StopRecord stop = stopped.stop();
      return stop == null ? 0 : stop.detail().length();
    }
    if (command instanceof OperatorCommand.Switchover switchover) {
      return switchover.from().length() + switchover.to().length();
    }
    if (command instanceof OperatorCommand.DrainHost drain) {
      return drain.host().length();
    }
    if (command instanceof OperatorCommand.DrainZone drain) {
      return drain.zone().length();
    }
    if (command instanceof OperatorCommand.ForceHandover force) {
      return force.selector().toString().length();
    }
    if (command instanceof OperatorCommand.AbortHandover abort) {
      return abort.selector().toString().length();
    }
    if (command instanceof ClusterCommand.Found found) {
      return found.coordinators().toString().length();
    }
    if (command instanceof ClusterCommand.Restore restore) {
      return restore.coordinators().toString().length() + restore.vouchedBy().length();
    }
    if (command instanceof ClusterCommand.RegisterCoordinator register) {
      return register.coordinator().toString().length();
    }
    return 0;
  }

  private static int textLength(GroupSpec spec) {
    int zones = spec.preference().zones().stream().mapToInt(z -> z.length() + 4).sum();
    int members =
        spec.preference().members().keySet().stream().mapToInt(m -> m.length() + 16).sum();
    int checks = spec.checks().stream().mapToInt(RequestSize::textLength).sum();
    return spec.unknownFields().length() + zones + members + checks + 4 * spec.settings().size();
  }

  private static int textLength(GroupCheck check) {
    int target = check.target().stream().mapToInt(part -> part.length() + 4).sum();
    return check.name().length() + target + 16;
  }

  private static final class JobTextLength implements JobCommand.Handler<Integer> {
    @Override
    public Integer request(JobCommand.RequestJob command) {
      JobTiming schedule = command.schedule();
      return command.lock().group().length()
          + command.lock().name().length()
          + (schedule == null ? 0 : schedule.description().length());
    }

    @Override
    public Integer finish(JobCommand.FinishJob command) {
      return command.result().detail().length();
    }

    @Override
    public Integer miss(JobCommand.MissJob command) {
      return command.name().length();
    }

    @Override
    public Integer delete(JobCommand.DeleteJob command) {
      return command.name().length();
    }

    @Override
    public Integer run(JobCommand.RunJob command) {
      return command.name().length();
    }

    @Override
    public Integer suspend(JobCommand.SuspendJob command) {
      return command.name().length();
    }

    @Override
    public Integer review(JobCommand.ReviewJob command) {
      return command.name().length();
    }
  }
}
