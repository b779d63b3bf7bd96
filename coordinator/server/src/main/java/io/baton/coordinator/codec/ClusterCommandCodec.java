package io.baton.coordinator.codec;

import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.disk.v1.FoundCommand;
import io.baton.disk.v1.LogRequest;
import io.baton.disk.v1.RaiseLevelCommand;
import io.baton.disk.v1.RegisterCoordinatorCommand;
import io.baton.disk.v1.RestoreCommand;
import io.baton.disk.v1.RetireCoordinatorCommand;
import io.baton.disk.v1.WitnessCommand;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes cluster commands in log requests. In the log format, {@code Found} is the
 * command that bootstraps the cluster, and {@code Witness} reports a rolled-back data directory.
 */
final class ClusterCommandCodec {
  private ClusterCommandCodec() {}

  /** Adds a command to a log request. */
  static LogRequest.Builder encode(ClusterCommand command, LogRequest.Builder request) {
    return switch (command) {
      case ClusterCommand.Found c -> bootstrap(c, request);
      case ClusterCommand.RegisterCoordinator c ->
          request.setRegisterCoordinator(
              RegisterCoordinatorCommand.newBuilder()
                  .setCoordinator(SharedTypeCodec.encode(c.coordinator())));
      case ClusterCommand.RetireCoordinator c ->
          request.setRetireCoordinator(RetireCoordinatorCommand.newBuilder().setId(c.id()));
      case ClusterCommand.RaiseLevel c ->
          request.setRaiseLevel(
              RaiseLevelCommand.newBuilder().setLevel(c.level()).setVersion(c.version()));
      case ClusterCommand.Restore c -> restore(c, request);
      case ClusterCommand.Witness c ->
          request.setWitness(
              WitnessCommand.newBuilder().setRevision(c.revision()).addAllGroups(c.groups()));
      case ClusterCommand.SkipRevisions c -> request.setSkipRevisions(c.revision());
    };
  }

  private static LogRequest.Builder bootstrap(
      ClusterCommand.Found command, LogRequest.Builder request) {
    FoundCommand.Builder bootstrap =
        FoundCommand.newBuilder()
            .setClusterId(command.clusterId())
            .setMaxTtlMillis(command.maxTtlMillis())
            .setDefaultTtlMillis(command.defaultTtlMillis())
            .setFirstRevision(command.firstRevision());
    command.coordinators().forEach(c -> bootstrap.addCoordinators(SharedTypeCodec.encode(c)));
    return request.setFound(bootstrap);
  }

  private static LogRequest.Builder restore(
      ClusterCommand.Restore command, LogRequest.Builder request) {
    RestoreCommand.Builder restore =
        RestoreCommand.newBuilder()
            .setClusterId(command.clusterId())
            .setUnixSeconds(command.unixSeconds())
            .setVouchedBy(command.vouchedBy());
    command.coordinators().forEach(c -> restore.addCoordinators(SharedTypeCodec.encode(c)));
    return request.setRestore(restore);
  }

  /** Returns the request's cluster command, or null if it has another kind of command. */
  static @Nullable Command decode(LogRequest request) throws CorruptDataException {
    return switch (request.getCommandCase()) {
      case FOUND -> {
        var c = request.getFound();
        yield new ClusterCommand.Found(
            c.getClusterId(),
            c.getMaxTtlMillis(),
            c.getDefaultTtlMillis(),
            c.getCoordinatorsList().stream().map(SharedTypeCodec::decode).toList(),
            c.getFirstRevision());
      }
      case REGISTER_COORDINATOR ->
          new ClusterCommand.RegisterCoordinator(
              SharedTypeCodec.decode(request.getRegisterCoordinator().getCoordinator()));
      case RETIRE_COORDINATOR ->
          new ClusterCommand.RetireCoordinator(request.getRetireCoordinator().getId());
      case RAISE_LEVEL -> {
        var c = request.getRaiseLevel();
        FeatureLevelCheck.requireSupported(c.getLevel(), c.getVersion());
        yield new ClusterCommand.RaiseLevel(c.getLevel(), c.getVersion());
      }
      case RESTORE -> {
        var c = request.getRestore();
        yield new ClusterCommand.Restore(
            c.getClusterId(),
            c.getUnixSeconds(),
            c.getCoordinatorsList().stream().map(SharedTypeCodec::decode).toList(),
            c.getVouchedBy());
      }
      case SKIP_REVISIONS -> new ClusterCommand.SkipRevisions(request.getSkipRevisions());
      case WITNESS ->
          new ClusterCommand.Witness(
              request.getWitness().getRevision(), request.getWitness().getGroupsList());
      default -> null;
    };
  }
}
