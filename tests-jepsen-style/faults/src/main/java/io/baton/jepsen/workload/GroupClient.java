package io.baton.jepsen.workload;

import io.baton.jepsen.checker.GroupAction;
import io.baton.jepsen.checker.Operation;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.DeleteGroupRequest;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.RequestId;
import io.baton.proto.v1.UpdateGroupRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Performs sequential operations on {@link GroupRegister}s, and records each request and its
 * result. It sends requests to the coordinator that it assumes is the leader. If the outcome of a
 * command is unknown, it sometimes retries the command with the same request id to find out. Not
 * thread-safe.
 */
final class GroupClient {
  private static final Actor ACTOR = Actor.newBuilder().setName("torture").build();
  private static final int TIMEOUT_MILLIS = 700;
  private static final int MAX_RETRIES = 6;

  private final String name;
  private final TargetCluster target;
  private final RandomGenerator random;
  private final Listener listener;
  private final String client = UUID.randomUUID().toString();
  private long sequence;
  private int assumedLeader;

  /** Receives acknowledged changes. */
  interface Listener {
    /** Called when a change to the group was acknowledged with the given revision. */
    void acknowledged(String group, long revision);
  }

  GroupClient(String name, TargetCluster target, RandomGenerator random, Listener listener) {
    this.name = name;
    this.target = target;
    this.random = random;
    this.listener = listener;
  }

  /** Performs one random operation. Blocks for a few seconds at most. */
  void performRandomOperation(GroupRegister register) {
    int choice = random.nextInt(100);
    if (choice < 40) {
      read(register);
    } else if (choice < 60) {
      create(register);
    } else if (choice < 90) {
      update(register);
    } else {
      delete(register);
    }
  }

  void read(GroupRegister register) {
    GetGroupRequest request = GetGroupRequest.newBuilder().setName(register.name()).build();
    long called = System.nanoTime();
    CallResult<Group> reply = call(stub -> stub.getGroup(request).getGroup());
    if (reply instanceof CallResult.Done<Group> done) {
      Group group = done.response();
      register.recordRevision(group.getSpecRevision());
      recordCompleted(
          register,
          called,
          "read",
          new GroupAction.Read(group.getSpec().getTtlMillis(), group.getSpecRevision()));
    } else if (refusal(reply) == ErrorCode.ERROR_CODE_NOT_FOUND) {
      recordCompleted(register, called, "read", new GroupAction.Read(0, 0));
    }
  }

  private void create(GroupRegister register) {
    long ttl = register.nextTtlMillis();
    long called = System.nanoTime();
    CallResult<Long> reply =
        command((stub, id) ->
            stub.createGroup(
                    CreateGroupRequest.newBuilder()
                        .setId(id)
                        .setActor(ACTOR)
                        .setName(register.name())
                        .setSpec(GroupSpec.newBuilder().setTtlMillis(ttl))
                        .build())
                .getSpecRevision());
    recordWrite(register, called, "create", reply, at -> new GroupAction.Create(ttl, at));
  }

  private void update(GroupRegister register) {
    long ttl = register.nextTtlMillis();
    long ifRevision = random.nextBoolean() ? register.randomRecentRevision() : 0;
    long called = System.nanoTime();
    CallResult<Long> reply =
        command((stub, id) ->
            stub.updateGroup(
                    UpdateGroupRequest.newBuilder()
                        .setId(id)
                        .setActor(ACTOR)
                        .setName(register.name())
                        .setIfRevision(ifRevision)
                        .setSpec(GroupSpec.newBuilder().setTtlMillis(ttl))
                        .build())
                .getSpecRevision());
    if (ifRevision == 0 && refusal(reply) == ErrorCode.ERROR_CODE_CONFLICT) {
      return; // The update kept losing to concurrent ones. It had no effect, and reveals nothing.
    }
    recordWrite(
        register, called, "update", reply, at -> new GroupAction.Update(ttl, ifRevision, at));
  }

  /** Deletes the group unconditionally. */
  void delete(GroupRegister register) {
    long called = System.nanoTime();
    CallResult<Long> reply =
        command((stub, id) ->
            stub.deleteGroup(
                    DeleteGroupRequest.newBuilder()
                        .setId(id)
                        .setActor(ACTOR)
                        .setName(register.name())
                        .build())
                .getRevision());
    if (reply instanceof CallResult.Done<Long> done) {
      target.recordRevision(done.response());
      listener.acknowledged(register.name(), done.response());
      recordCompleted(register, called, "delete", new GroupAction.Delete(true));
    } else if (refusal(reply) == ErrorCode.ERROR_CODE_NOT_FOUND) {
      recordCompleted(register, called, "delete", new GroupAction.Delete(false));
    } else if (reply instanceof CallResult.Unknown<Long>) {
      recordUnknown(register, called, "delete", new GroupAction.Delete(false));
    }
  }

  private void recordWrite(
      GroupRegister register,
      long called,
      String operation,
      CallResult<Long> reply,
      Function<Long, GroupAction> action) {
    if (reply instanceof CallResult.Done<Long> done) {
      long revision = done.response();
      target.recordRevision(revision);
      register.recordRevision(revision);
      listener.acknowledged(register.name(), revision);
      recordCompleted(register, called, operation, action.apply(revision));
    } else if (reply instanceof CallResult.Refused<Long>) {
      recordCompleted(register, called, operation, action.apply(0L));
    } else if (reply instanceof CallResult.Unknown<Long>) {
      recordUnknown(register, called, operation, action.apply(0L));
    }
  }

  private static ErrorCode refusal(CallResult<?> reply) {
    return reply instanceof CallResult.Refused<?> refused
        ? refused.code()
        : ErrorCode.ERROR_CODE_UNSPECIFIED;
  }

  // ------------------------------------------------------------------ requests

  private <T> CallResult<T> command(BiFunction<AdminServiceBlockingStub, RequestId, T> request) {
    RequestId id =
        RequestId.newBuilder()
            .setClient(client)
            .setSequence(++sequence)
            .setBaseRevision(target.highestRevision().get())
            .build();
    CallResult<T> first = call(stub -> request.apply(stub, id));
    if (!(first instanceof CallResult.Unknown<T>) || random.nextInt(3) == 0) {
      return first;
    }
    for (int i = 0; i < MAX_RETRIES; i++) {
      pause(50L << i);
      CallResult<T> retry = call(stub -> request.apply(stub, id));
      boolean tooLate = refusal(retry) == ErrorCode.ERROR_CODE_STALE_REQUEST;
      if (retry instanceof CallResult.Done<T>
          || (retry instanceof CallResult.Refused<T> && !tooLate)) {
        return retry;
      }
    }
    return first;
  }

  private <T> CallResult<T> call(Function<AdminServiceBlockingStub, T> request) {
    List<TargetCoordinator> all = target.coordinators().get();
    if (random.nextInt(10) == 0) {
      assumedLeader = random.nextInt(all.size());
    }
    TargetCoordinator coordinator = all.get(assumedLeader % all.size());
    AdminServiceBlockingStub stub =
        AdminServiceGrpc.newBlockingStub(coordinator.channel())
            .withDeadlineAfter(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    CallResult<T> reply = CallResults.call(() -> request.apply(stub));
    if (!(reply instanceof CallResult.Done<T>) && !(reply instanceof CallResult.Refused<T>)) {
      assumedLeader++;
      pause(20);
    }
    return reply;
  }

  private static void pause(long millis) {
    try {
      TimeUnit.MILLISECONDS.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  // ------------------------------------------------------------------ history

  private void recordCompleted(
      GroupRegister register, long called, String operation, GroupAction action) {
    long returned = System.nanoTime();
    register.add(Operation.of(name, called, returned, action));
    appendToHistory(register, called, operation, "ok", action, returned);
  }

  private void recordUnknown(
      GroupRegister register, long called, String operation, GroupAction action) {
    register.add(Operation.open(name, called, action));
    appendToHistory(register, called, operation, "unknown", action, System.nanoTime());
  }

  private void appendToHistory(
      GroupRegister register,
      long called,
      String operation,
      String outcome,
      GroupAction action,
      long returned) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("client", name);
    fields.put("key", register.name());
    fields.put("does", operation);
    fields.put("outcome", outcome);
    fields.put("action", action.toString());
    fields.put("returned", target.history().sinceStart(returned));
    target.history().add("operation", called, fields);
  }
}
