package io.baton.operator;

import io.baton.proto.v1.AddCoordinatorRequest;
import io.baton.proto.v1.AddCoordinatorResponse;
import io.baton.proto.v1.BootstrapRequest;
import io.baton.proto.v1.BootstrapResponse;
import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.DryRunResult;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.HelloResponse;
import io.baton.proto.v1.ListCoordinatorsRequest;
import io.baton.proto.v1.ListCoordinatorsResponse;
import io.baton.proto.v1.LogLevelsResponse;
import io.baton.proto.v1.PreviewCoordinatorRemovalRequest;
import io.baton.proto.v1.RaiseLevelRequest;
import io.baton.proto.v1.RaiseLevelResponse;
import io.baton.proto.v1.RejoinCoordinatorRequest;
import io.baton.proto.v1.RejoinCoordinatorResponse;
import io.baton.proto.v1.RemoveCoordinatorRequest;
import io.baton.proto.v1.RemoveCoordinatorResponse;
import io.baton.proto.v1.SaveBackupRequest;
import io.baton.proto.v1.SetLogLevelsRequest;
import io.baton.proto.v1.TransferLeadershipRequest;
import io.baton.proto.v1.TransferLeadershipResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Manages the coordinators: their membership, the feature level, backups and log levels. Obtain an
 * instance from {@link Operator#cluster}.
 *
 * <p>Calls block, retry and fail as {@link Operator} describes, with one exception. Requests that
 * change the coordinators, their leader or the feature level have no request id, so they are not
 * retried once they may have been executed. After {@link ExitCode#OUTCOME_OPEN}, check the state of
 * the cluster before you repeat such a call.
 *
 * <p>Instances are thread-safe. Do not implement this interface, because later versions will add
 * methods.
 */
public interface ClusterAdmin {
  /**
   * Returns the identity, version and revision of any one coordinator, and the leader that it knows
   * of. This works without a leader.
   */
  HelloResponse hello();

  /**
   * Returns the status from a single request, which lists at most 1,000 groups and 1,000 members.
   * For the complete status, use {@link Operator#status}.
   */
  GetStatusResponse overview(GetStatusRequest request);

  /**
   * Creates a new cluster from coordinators with empty data directories, and blocks until it has a
   * leader. Call this once, after the first start. A program that calls it at every start would
   * replace a cluster whose disks were lost, while the members of that cluster may still be
   * working.
   *
   * <p>If the call times out, the order stands until the missing coordinators respond.
   *
   * @return a response that says whether the cluster is new. If not, nothing has changed.
   */
  BootstrapResponse bootstrap(BootstrapRequest request);

  /** Returns the coordinators and their Raft roles. */
  default List<Coordinator> coordinators() {
    return coordinators(ListCoordinatorsRequest.getDefaultInstance()).getCoordinatorsList();
  }

  /** Returns the coordinators, the leader's id and the Raft term. */
  ListCoordinatorsResponse coordinators(ListCoordinatorsRequest request);

  /**
   * Adds a coordinator, and blocks until it has caught up and is a voter. It must already be
   * running with an empty data directory. Catching up can take longer than the default {@linkplain
   * OperatorBuilder#timeout request timeout}.
   *
   * @param id the new coordinator's id, which the cluster must never have used
   * @param raftAddress its advertised Raft address, as {@code host:port}
   * @param apiAddress its advertised API address, as {@code host:port}
   * @return the coordinators after the change
   */
  default List<Coordinator> addCoordinator(String id, String raftAddress, String apiAddress) {
    return addCoordinator(
            AddCoordinatorRequest.newBuilder()
                .setId(id)
                .setRaftAddress(raftAddress)
                .setApiAddress(apiAddress)
                .build())
        .getCoordinatorsList();
  }

  /** Adds a coordinator with all options. See {@link #addCoordinator(String, String, String)}. */
  AddCoordinatorResponse addCoordinator(AddCoordinatorRequest request);

  /**
   * Removes a coordinator. Its id cannot be reused.
   *
   * @return the coordinators after the change
   * @throws OperatorException with {@link ExitCode#NOT_FOUND} if there is no such coordinator, or
   *     with {@link ExitCode#PRECONDITION} if fewer than three would remain
   */
  default List<Coordinator> removeCoordinator(String id) {
    return removeCoordinator(RemoveCoordinatorRequest.newBuilder().setId(id).build())
        .getCoordinatorsList();
  }

  /**
   * Removes a coordinator. Set {@code allow_shrink} if fewer than three coordinators will remain.
   */
  RemoveCoordinatorResponse removeCoordinator(RemoveCoordinatorRequest request);

  /**
   * Returns whether a coordinator could be removed or replaced now, the quorum that would remain,
   * and the members that would stop without one. Changes nothing. Requires the admin role.
   *
   * @throws OperatorException with {@link ExitCode#NOT_FOUND} if there is no such coordinator, or
   *     with {@link ExitCode#PRECONDITION} if the replacement cannot join
   */
  DryRunResult previewRemoval(PreviewCoordinatorRemovalRequest request);

  /**
   * Lets a coordinator that lost its disk rejoin under its old id and addresses, and blocks until
   * it is a voter again. It must already be running with an empty data directory. The call is safe
   * to repeat.
   *
   * @return the coordinators after the change
   * @throws OperatorException with {@link ExitCode#NOT_FOUND} if there is no such voter, or with
   *     {@link ExitCode#PRECONDITION} if it does not respond
   */
  default List<Coordinator> rejoinCoordinator(String id) {
    return rejoinCoordinator(RejoinCoordinatorRequest.newBuilder().setId(id).build())
        .getCoordinatorsList();
  }

  /** Lets a coordinator rejoin, with all options. See {@link #rejoinCoordinator(String)}. */
  RejoinCoordinatorResponse rejoinCoordinator(RejoinCoordinatorRequest request);

  /**
   * Makes another coordinator the Raft leader.
   *
   * @param id the new leader, or an empty string for the best one
   * @return the id of the new leader
   * @throws OperatorException with {@link ExitCode#PRECONDITION} if that coordinator is down, lags
   *     behind or avoids leadership
   */
  default String transferLeadership(String id) {
    return transferLeadership(TransferLeadershipRequest.newBuilder().setTo(id).build())
        .getLeaderId();
  }

  /** Transfers leadership, with all options. See {@link #transferLeadership(String)}. */
  TransferLeadershipResponse transferLeadership(TransferLeadershipRequest request);

  /**
   * Raises the cluster's feature level to the highest one that all coordinators support. This
   * cannot be undone.
   *
   * @return the feature level after the call
   */
  default int raiseFeatureLevel() {
    return raiseFeatureLevel(RaiseLevelRequest.getDefaultInstance()).getLevel();
  }

  /**
   * Raises the feature level. If {@code validate_only} is set, this only reports the levels that
   * the coordinators support.
   */
  RaiseLevelResponse raiseFeatureLevel(RaiseLevelRequest request);

  /**
   * Saves a backup of the leader's state, with a transfer timeout of 10 minutes. See {@link
   * #saveBackup(SaveBackupRequest, Path, Duration)}.
   *
   * @return the revision of the state in the backup
   */
  default long saveBackup(Path file) {
    return saveBackup(SaveBackupRequest.getDefaultInstance(), file, Duration.ofMinutes(10));
  }

  /**
   * Saves a backup of the cluster's groups, accounts and history.
   *
   * @param file the file to write; a new file is readable only by its owner, and an existing one is
   *     replaced only when the download is complete
   * @param transferTimeout the time limit for the download
   * @return the revision of the state in the backup
   * @throws OperatorException with {@link ExitCode#FAILED} if the file cannot be written
   */
  long saveBackup(SaveBackupRequest request, Path file, Duration transferTimeout);

  /**
   * Returns the log levels of one coordinator. This works without a leader.
   *
   * @param apiAddress the coordinator's API address, as {@link #coordinators()} reports it
   */
  LogLevelsResponse logLevels(String apiAddress);

  /**
   * Overrides the log levels of one coordinator until it restarts.
   *
   * @param apiAddress the coordinator's API address, as {@link #coordinators()} reports it
   * @param levels for example {@code debug} or {@code raft=info,grpc=debug}, or an empty string to
   *     restore the startup levels
   * @throws OperatorException with {@link ExitCode#USAGE} if a level or a component is unknown
   */
  default LogLevelsResponse setLogLevels(String apiAddress, String levels) {
    return setLogLevels(apiAddress, SetLogLevelsRequest.newBuilder().setLevels(levels).build());
  }

  /**
   * Overrides the log levels of one coordinator, optionally for a limited time. See {@link
   * #setLogLevels(String, String)}.
   */
  LogLevelsResponse setLogLevels(String apiAddress, SetLogLevelsRequest request);
}
