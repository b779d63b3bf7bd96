package io.baton.operator.internal;

import io.baton.operator.AccessAdmin;
import io.baton.proto.v1.AccessServiceGrpc;
import io.baton.proto.v1.AccessServiceGrpc.AccessServiceBlockingStub;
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
record AccessAdminClient(Supplier<ClusterClient> clients, UnaryOperator<Actor> withActorName)
    implements AccessAdmin {
  @Override
  public GetAccessResponse get() {
    return clients
        .get()
        .read(false, stub -> accessStub(stub).getAccess(GetAccessRequest.getDefaultInstance()));
  }

  @Override
  public ChangeAccessResponse change(ChangeAccessRequest request) {
    ChangeAccessRequest.Builder complete =
        request.toBuilder().setActor(withActorName.apply(request.getActor()));
    return clients
        .get()
        .command((stub, id) -> accessStub(stub).changeAccess(complete.setId(id).build()));
  }

  @Override
  public DryRunResult preview(ChangeAccessRequest request) {
    PreviewAccessChangeRequest preview =
        PreviewAccessChangeRequest.newBuilder().setChange(request).build();
    return clients.get().read(false, stub -> accessStub(stub).previewAccessChange(preview));
  }

  /** Returns an access service stub with the same channel and deadline as the admin stub. */
  private static AccessServiceBlockingStub accessStub(AdminServiceBlockingStub admin) {
    return AccessServiceGrpc.newBlockingStub(admin.getChannel())
        .withDeadline(admin.getCallOptions().getDeadline());
  }
}
