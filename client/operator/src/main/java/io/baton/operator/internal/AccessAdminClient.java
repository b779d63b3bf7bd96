package io.baton.operator.internal;

import io.baton.operator.AccessAdmin;
import io.baton.operator.ExitCode;
import io.baton.proto.v1.AccessRole;
import io.baton.proto.v1.AccessServiceGrpc;
import io.baton.proto.v1.AccessServiceGrpc.AccessServiceBlockingStub;
import io.baton.proto.v1.Account;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.baton.proto.v1.ChangeAccessRequest;
import io.baton.proto.v1.ChangeAccessResponse;
import io.baton.proto.v1.DryRunResult;
import io.baton.proto.v1.GetAccessRequest;
import io.baton.proto.v1.GetAccessResponse;
import io.baton.proto.v1.PreviewAccessChangeRequest;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Implements {@link AccessAdmin} with the calling thread's {@link ClusterClient}. */
final class AccessAdminClient implements AccessAdmin {
  private final Supplier<ClusterClient> clients;
  private final UnaryOperator<Actor> withActorName;

  AccessAdminClient(Supplier<ClusterClient> clients, UnaryOperator<Actor> withActorName) {
    this.clients = clients;
    this.withActorName = withActorName;
  }

  @Override
  public GetAccessResponse get() {
    return clients
        .get()
        .read(false, stub -> accessStub(stub).getAccess(GetAccessRequest.getDefaultInstance()));
  }

  @Override
  public ChangeAccessResponse change(ChangeAccessRequest request) {
    requireSupportFor(request);
    ChangeAccessRequest.Builder complete =
        request.toBuilder().setActor(withActorName.apply(request.getActor()));
    return clients
        .get()
        .command((stub, id) -> accessStub(stub).changeAccess(complete.setId(id).build()));
  }

  @Override
  public DryRunResult preview(ChangeAccessRequest request) {
    requireSupportFor(request);
    return FeatureLevels.callDryRun(
        () ->
            clients
                .get()
                .read(
                    false,
                    stub ->
                        accessStub(stub)
                            .previewAccessChange(
                                PreviewAccessChangeRequest.newBuilder()
                                    .setChange(request)
                                    .build())));
  }

  private void requireSupportFor(ChangeAccessRequest request) {
    requireSupportFor(request.getGrant());
    if (request.hasToken()) {
      FeatureLevels.of(clients.get()).requireTokenChanges();
    }
  }

  /** An older coordinator would drop {@code create_groups} without an error. */
  private void requireSupportFor(Account account) {
    boolean limited =
        account.getGroupsCount() > 0
            && (account.getRole() == AccessRole.ACCESS_ROLE_VIEWER
                || account.getRole() == AccessRole.ACCESS_ROLE_OPERATOR);
    if (!limited && !account.getCreateGroups()) {
      return;
    }
    FeatureLevels levels = FeatureLevels.of(clients.get());
    if (!levels.hasReleaseRequests()) {
      throw new CommandFailure(
          ExitCode.PRECONDITION,
          (limited ? "cannot limit a role to groups: " : "cannot let an account create groups: ")
              + levels.releaseRequestsMissing());
    }
  }

  /** Returns an access service stub with the same channel and deadline as the admin stub. */
  private static AccessServiceBlockingStub accessStub(AdminServiceBlockingStub admin) {
    return AccessServiceGrpc.newBlockingStub(admin.getChannel())
        .withDeadline(admin.getCallOptions().getDeadline());
  }
}
