package io.baton.coordinator.rpc;

import io.baton.coordinator.rpc.auth.AuthInterceptor;
import io.baton.coordinator.rpc.auth.Caller;
import io.baton.proto.v1.BootstrapRequest;
import io.baton.proto.v1.BootstrapResponse;
import io.baton.proto.v1.BootstrapServiceGrpc;
import io.baton.proto.v1.ErrorCode;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Implements the gRPC service behind {@code baton cluster bootstrap}. It is served before the Raft
 * log starts, and blocks for the disk.
 */
public final class BootstrapEndpoint extends BootstrapServiceGrpc.BootstrapServiceImplBase {
  private final Target target;
  private final AuthInterceptor auth;
  private final Optional<String> admin;

  /** The coordinator that takes the order. */
  public interface Target {
    /** Returns whether no cluster is known to exist, and none is being restored. */
    boolean needsOrder();

    /** Returns the newest backup that this coordinator has written under its cluster's name. */
    Optional<Path> newestBackup() throws IOException;

    /** Stores the order, and returns false if it is no longer needed. */
    boolean order() throws IOException;
  }

  /**
   * Creates the endpoint.
   *
   * @param admin the admin account with which a new cluster starts, if it enforces access control
   */
  public BootstrapEndpoint(Target target, AuthInterceptor auth, Optional<String> admin) {
    this.target = target;
    this.auth = auth;
    this.admin = admin;
  }

  @Override
  public void bootstrap(BootstrapRequest request, StreamObserver<BootstrapResponse> out) {
    try {
      boolean ordered = target.needsOrder() && order(AuthInterceptor.caller(), request.getForce());
      UnaryResponse.send(out, BootstrapResponse.newBuilder().setOrdered(ordered).build());
    } catch (StatusRuntimeException refusal) {
      out.onError(refusal);
    } catch (IOException e) {
      out.onError(error(ErrorCode.ERROR_CODE_PRECONDITION, "cannot order the bootstrap: " + e));
    }
  }

  private boolean order(Caller caller, boolean force) throws IOException {
    // No accounts exist yet, so the interceptor has admitted every authenticated caller.
    if (admin.isPresent() && !caller.coordinator() && !admin.get().equals(caller.name())) {
      throw error(
          ErrorCode.ERROR_CODE_DENIED,
          "only a coordinator or the account in bootstrap.admin may bootstrap the cluster");
    }
    Optional<Path> backup = force ? Optional.empty() : target.newestBackup();
    if (backup.isPresent()) {
      throw error(
          ErrorCode.ERROR_CODE_PRECONDITION,
          ("this cluster has existed before, and its members may still be working. Restore %s with"
                  + " 'baton snapshot restore', or stop all members and add --force")
              .formatted(backup.get()));
    }
    auth.auditAllowed(caller, "ordered the bootstrap of a new cluster");
    return target.order();
  }

  private static StatusRuntimeException error(ErrorCode code, String message) {
    return GrpcErrors.of(GrpcErrors.detail(code, "", message));
  }
}
