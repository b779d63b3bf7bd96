package io.baton.coordinator.rpc.relay;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.baton.proto.v1.AccessServiceGrpc;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.BackupServiceGrpc;
import io.baton.proto.v1.SessionServiceGrpc;
import io.grpc.MethodDescriptor;
import java.util.Map;
import java.util.Set;

/** Tells the calls that need the leader from those that any coordinator serves itself. */
final class LeaderCalls {
  private static final Set<String> SERVICES =
      Set.of(
          AdminServiceGrpc.SERVICE_NAME,
          AccessServiceGrpc.SERVICE_NAME,
          BackupServiceGrpc.SERVICE_NAME);

  /** The methods that differ from the rest of their service. */
  private static final Map<String, Boolean> METHODS =
      Map.of(
          AdminServiceGrpc.getHelloMethod().getFullMethodName(), false,
          AccessServiceGrpc.getGetAudienceMethod().getFullMethodName(), false,
          SessionServiceGrpc.getSessionMethod().getFullMethodName(), true,
          SessionServiceGrpc.getReportCrashMethod().getFullMethodName(), true);

  private LeaderCalls() {}

  static boolean mayNeedLeader(MethodDescriptor<?, ?> method) {
    return METHODS.getOrDefault(
        method.getFullMethodName(), SERVICES.contains(String.valueOf(method.getServiceName())));
  }

  /** Returns whether the request asks for the view of the coordinator that receives it. */
  static boolean isLocal(Object request) {
    Message message = (Message) request;
    FieldDescriptor local = message.getDescriptorForType().findFieldByName("local");
    return local != null && message.getField(local).equals(true);
  }
}
