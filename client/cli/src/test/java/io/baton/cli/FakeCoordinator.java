package io.baton.cli;

import com.google.protobuf.Message;
import io.baton.proto.v1.AbortHandoverRequest;
import io.baton.proto.v1.AbortHandoverResponse;
import io.baton.proto.v1.AccessServiceGrpc;
import io.baton.proto.v1.AcknowledgeRequest;
import io.baton.proto.v1.AcknowledgeResponse;
import io.baton.proto.v1.AddCoordinatorRequest;
import io.baton.proto.v1.AddCoordinatorResponse;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.AppliedGroup;
import io.baton.proto.v1.ApplyGroupsRequest;
import io.baton.proto.v1.ApplyGroupsResponse;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.CreateGroupResponse;
import io.baton.proto.v1.DeleteGroupRequest;
import io.baton.proto.v1.DeleteGroupResponse;
import io.baton.proto.v1.DeleteJobRequest;
import io.baton.proto.v1.DeleteJobResponse;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.DrainResponse;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.ExplainRequest;
import io.baton.proto.v1.ExplainResponse;
import io.baton.proto.v1.FailoverRequest;
import io.baton.proto.v1.FailoverResponse;
import io.baton.proto.v1.ForceHandoverRequest;
import io.baton.proto.v1.ForceHandoverResponse;
import io.baton.proto.v1.ForgetReplicaRequest;
import io.baton.proto.v1.ForgetReplicaResponse;
import io.baton.proto.v1.GetAccessRequest;
import io.baton.proto.v1.GetAccessResponse;
import io.baton.proto.v1.GetDrainRequest;
import io.baton.proto.v1.GetDrainResponse;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.GetGroupResponse;
import io.baton.proto.v1.GetMoveRequest;
import io.baton.proto.v1.GetMoveResponse;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupToApply;
import io.baton.proto.v1.HelloRequest;
import io.baton.proto.v1.HelloResponse;
import io.baton.proto.v1.Incident;
import io.baton.proto.v1.LeaderAddress;
import io.baton.proto.v1.ListEventsRequest;
import io.baton.proto.v1.ListEventsResponse;
import io.baton.proto.v1.ListGroupsRequest;
import io.baton.proto.v1.ListGroupsResponse;
import io.baton.proto.v1.ListIncidentsRequest;
import io.baton.proto.v1.ListIncidentsResponse;
import io.baton.proto.v1.ListJobsRequest;
import io.baton.proto.v1.ListJobsResponse;
import io.baton.proto.v1.ListLeasesRequest;
import io.baton.proto.v1.ListLeasesResponse;
import io.baton.proto.v1.ListLocksRequest;
import io.baton.proto.v1.ListLocksResponse;
import io.baton.proto.v1.ListMembersRequest;
import io.baton.proto.v1.ListMembersResponse;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Move;
import io.baton.proto.v1.PauseRequest;
import io.baton.proto.v1.PauseResponse;
import io.baton.proto.v1.RaiseLevelRequest;
import io.baton.proto.v1.RaiseLevelResponse;
import io.baton.proto.v1.RejoinCoordinatorRequest;
import io.baton.proto.v1.RejoinCoordinatorResponse;
import io.baton.proto.v1.ReleaseLockRequest;
import io.baton.proto.v1.ReleaseLockResponse;
import io.baton.proto.v1.RemoveCoordinatorRequest;
import io.baton.proto.v1.RemoveCoordinatorResponse;
import io.baton.proto.v1.RevokeRequest;
import io.baton.proto.v1.RevokeResponse;
import io.baton.proto.v1.RunJobRequest;
import io.baton.proto.v1.RunJobResponse;
import io.baton.proto.v1.StartReplicaTaskRequest;
import io.baton.proto.v1.StartReplicaTaskResponse;
import io.baton.proto.v1.SwitchoverRequest;
import io.baton.proto.v1.SwitchoverResponse;
import io.baton.proto.v1.TransferLeadershipRequest;
import io.baton.proto.v1.TransferLeadershipResponse;
import io.baton.proto.v1.UpdateGroupRequest;
import io.baton.proto.v1.UpdateGroupResponse;
import io.baton.proto.v1.WatchGroupRequest;
import io.baton.proto.v1.WatchGroupResponse;
import io.baton.proto.v1.WatchRequest;
import io.baton.proto.v1.WatchResponse;
import io.baton.proto.v1.WatchServiceGrpc;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A scripted coordinator that serves the admin, access and watch APIs on a loopback port. A test
 * queues responses and failures, which are served in order; the last one is repeated. All requests
 * are recorded.
 */
final class FakeCoordinator implements AutoCloseable {
  static final Metadata.Key<byte[]> TRAILER =
      Metadata.Key.of("baton-error-bin", Metadata.BINARY_BYTE_MARSHALLER);

  private enum Freeze {
    FOR_EVER
  }

  /** A queued outcome: a response, a failure, or no response at all. */
  private record Answer(Object value) {}

  final List<Message> requests = new CopyOnWriteArrayList<>();
  private final Deque<Answer> answers = new ArrayDeque<>();
  private final Map<Class<?>, Answer> lastAnswerByType = new HashMap<>();
  private final Deque<BiConsumer<WatchRequest, StreamObserver<WatchResponse>>> watches =
      new ArrayDeque<>();
  private final Deque<BiConsumer<WatchGroupRequest, StreamObserver<WatchGroupResponse>>>
      groupWatches = new ArrayDeque<>();
  private final Server server;
  private boolean frozen;

  /** The maximum election timeout that {@code Hello} reports. */
  volatile long electionMaxMillis = 600;

  /** The revision that {@code Hello} reports until the first request of another kind arrives. */
  volatile long initialRevision = 17;

  /** If set, {@code ApplyGroups} reports every group as created, instead of a queued reply. */
  volatile boolean createsAllGroups;

  /** If set, history is served from this list instead of from the queued replies. */
  volatile @Nullable List<Event> history;

  /** If set, members are served from this list instead of from the queued replies. */
  volatile @Nullable List<Member> members;

  /** If set, {@code GetGroup} is served from here instead of from the queued replies. */
  volatile @Nullable Supplier<Group> group;

  /** Serves {@code GetMove}. If it is null, the coordinator lacks that call, as 0.6.0 does. */
  volatile @Nullable Supplier<Move.Builder> move = Move::newBuilder;

  /** The incidents, newest first. If it is null, the coordinator lacks the call, as 0.6.0 does. */
  volatile @Nullable List<Incident> incidents = List.of();

  FakeCoordinator() {
    try {
      server =
          NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
              .addService(new Admin())
              .addService(new Access())
              .addService(new Watch())
              .build()
              .start();
    } catch (IOException noPort) {
      throw new UncheckedIOException(noPort);
    }
  }

  String address() {
    return "127.0.0.1:" + server.getPort();
  }

  synchronized FakeCoordinator replies(Message reply) {
    answers.add(new Answer(reply));
    return this;
  }

  synchronized FakeCoordinator fails(Status status) {
    answers.add(new Answer(status.asRuntimeException()));
    return this;
  }

  FakeCoordinator refuses(Status.Code status, ErrorCode code, String field, String message) {
    return refuses(
        status, ErrorDetail.newBuilder().setCode(code).setField(field).setMessage(message).build());
  }

  FakeCoordinator redirectsToLeader(long term, String address) {
    return refuses(
        Status.Code.UNAVAILABLE,
        ErrorDetail.newBuilder()
            .setCode(ErrorCode.ERROR_CODE_NOT_LEADER)
            .setLeader(LeaderAddress.newBuilder().setTerm(term).setAddress(address))
            .build());
  }

  private synchronized FakeCoordinator refuses(Status.Code status, ErrorDetail detail) {
    answers.add(new Answer(refusal(status, detail)));
    return this;
  }

  static RuntimeException refusal(Status.Code status, ErrorDetail detail) {
    Metadata trailers = new Metadata();
    trailers.put(TRAILER, detail.toByteArray());
    return status.toStatus().withDescription(detail.getMessage()).asRuntimeException(trailers);
  }

  /** Queues a request that gets no response. */
  synchronized FakeCoordinator doesNotRespond() {
    answers.add(new Answer(this));
    return this;
  }

  /** Queues a freeze: the request gets no response, and neither does any later {@code Hello}. */
  synchronized FakeCoordinator freezesOnRequest() {
    answers.add(new Answer(Freeze.FOR_EVER));
    return this;
  }

  /** Queues the handler for a {@code Watch} call. The last handler is reused. */
  synchronized FakeCoordinator watch(BiConsumer<WatchRequest, StreamObserver<WatchResponse>> next) {
    watches.add(next);
    return this;
  }

  /** Queues the handler for a {@code WatchGroup} call. The last handler is reused. */
  synchronized FakeCoordinator picture(
      BiConsumer<WatchGroupRequest, StreamObserver<WatchGroupResponse>> next) {
    groupWatches.add(next);
    return this;
  }

  <T extends Message> List<T> requests(Class<T> type) {
    return requests.stream().filter(type::isInstance).map(type::cast).toList();
  }

  /**
   * Returns the next queued outcome. If that is a response of another type, the client is retrying
   * a request whose response arrived too late, and gets the previous outcome again.
   */
  private synchronized Object nextAnswer(Class<?> type) {
    Answer before = lastAnswerByType.get(type);
    Object next = answers.element().value();
    if (before != null && next instanceof Message && !type.isInstance(next)) {
      return before.value();
    }
    Answer answer = answers.size() > 1 ? answers.remove() : answers.element();
    lastAnswerByType.put(type, answer);
    frozen |= answer.value() == Freeze.FOR_EVER;
    return answer.value();
  }

  private synchronized boolean isFrozen() {
    return frozen;
  }

  private synchronized boolean isQueued(Class<?> type) {
    return answers.stream().map(Answer::value).anyMatch(type::isInstance);
  }

  private synchronized BiConsumer<WatchRequest, StreamObserver<WatchResponse>> nextWatch() {
    return watches.size() > 1 ? watches.remove() : watches.element();
  }

  private synchronized BiConsumer<WatchGroupRequest, StreamObserver<WatchGroupResponse>>
      nextGroupWatch() {
    return groupWatches.size() > 1 ? groupWatches.remove() : groupWatches.element();
  }

  private <T extends Message> void answer(
      Message request, Class<T> type, StreamObserver<T> observer) {
    requests.add(request);
    Object answer = nextAnswer(type);
    if (answer instanceof RuntimeException failure) {
      observer.onError(failure);
    } else if (answer instanceof Message && !type.isInstance(answer)) {
      // Unlike an exception, this status is not retried until the client's timeout.
      observer.onError(Status.INTERNAL.withDescription("no reply is queued").asRuntimeException());
    } else if (answer != this && answer != Freeze.FOR_EVER) {
      observer.onNext(type.cast(answer));
      observer.onCompleted();
    }
  }

  private final class Access extends AccessServiceGrpc.AccessServiceImplBase {
    @Override
    public void getAccess(GetAccessRequest request, StreamObserver<GetAccessResponse> observer) {
      answer(request, GetAccessResponse.class, observer);
    }
  }

  private final class Watch extends WatchServiceGrpc.WatchServiceImplBase {
    @Override
    public void watch(WatchRequest request, StreamObserver<WatchResponse> observer) {
      requests.add(request);
      nextWatch().accept(request, observer);
    }

    @Override
    public void watchGroup(WatchGroupRequest request, StreamObserver<WatchGroupResponse> observer) {
      requests.add(request);
      nextGroupWatch().accept(request, observer);
    }
  }

  private final class Admin extends AdminServiceGrpc.AdminServiceImplBase {
    @Override
    public void hello(HelloRequest request, StreamObserver<HelloResponse> observer) {
      requests.add(request);
      if (isFrozen()) {
        return;
      }
      observer.onNext(
          HelloResponse.newBuilder()
              .setRevision(
                  requests.stream().allMatch(HelloRequest.class::isInstance) ? initialRevision : 17)
              .setElectionMaxMillis(electionMaxMillis)
              .build());
      observer.onCompleted();
    }

    @Override
    public void getStatus(GetStatusRequest request, StreamObserver<GetStatusResponse> observer) {
      answer(request, GetStatusResponse.class, observer);
    }

    @Override
    public void listGroups(ListGroupsRequest request, StreamObserver<ListGroupsResponse> observer) {
      answer(request, ListGroupsResponse.class, observer);
    }

    /** Every status asks for the jobs with problems. There are none, unless jobs are queued. */
    @Override
    public void listJobs(ListJobsRequest request, StreamObserver<ListJobsResponse> observer) {
      if (!request.getOnlyProblems() || isQueued(ListJobsResponse.class)) {
        answer(request, ListJobsResponse.class, observer);
        return;
      }
      requests.add(request);
      observer.onNext(ListJobsResponse.getDefaultInstance());
      observer.onCompleted();
    }

    @Override
    public void deleteJob(DeleteJobRequest request, StreamObserver<DeleteJobResponse> observer) {
      answer(request, DeleteJobResponse.class, observer);
    }

    @Override
    public void runJob(RunJobRequest request, StreamObserver<RunJobResponse> observer) {
      answer(request, RunJobResponse.class, observer);
    }

    @Override
    public void releaseLock(
        ReleaseLockRequest request, StreamObserver<ReleaseLockResponse> observer) {
      answer(request, ReleaseLockResponse.class, observer);
    }

    @Override
    public void listLocks(ListLocksRequest request, StreamObserver<ListLocksResponse> observer) {
      answer(request, ListLocksResponse.class, observer);
    }

    @Override
    public void getGroup(GetGroupRequest request, StreamObserver<GetGroupResponse> observer) {
      Supplier<Group> source = group;
      if (source == null) {
        answer(request, GetGroupResponse.class, observer);
        return;
      }
      observer.onNext(GetGroupResponse.newBuilder().setGroup(source.get()).build());
      observer.onCompleted();
    }

    @Override
    public void createGroup(
        CreateGroupRequest request, StreamObserver<CreateGroupResponse> observer) {
      answer(request, CreateGroupResponse.class, observer);
    }

    @Override
    public void updateGroup(
        UpdateGroupRequest request, StreamObserver<UpdateGroupResponse> observer) {
      answer(request, UpdateGroupResponse.class, observer);
    }

    @Override
    public void deleteGroup(
        DeleteGroupRequest request, StreamObserver<DeleteGroupResponse> observer) {
      answer(request, DeleteGroupResponse.class, observer);
    }

    @Override
    public void applyGroups(
        ApplyGroupsRequest request, StreamObserver<ApplyGroupsResponse> observer) {
      if (!createsAllGroups) {
        answer(request, ApplyGroupsResponse.class, observer);
        return;
      }
      requests.add(request);
      ApplyGroupsResponse.Builder reply = ApplyGroupsResponse.newBuilder();
      for (GroupToApply group : request.getGroupsList()) {
        reply.addGroups(
            AppliedGroup.newBuilder()
                .setAfter(group.getSpec())
                .addWarnings("is " + group.getName()));
      }
      observer.onNext(reply.build());
      observer.onCompleted();
    }

    @Override
    public void listMembers(
        ListMembersRequest request, StreamObserver<ListMembersResponse> observer) {
      List<Member> all = members;
      if (all == null) {
        answer(request, ListMembersResponse.class, observer);
        return;
      }
      observer.onNext(ListMembersResponse.newBuilder().addAllMembers(all).build());
      observer.onCompleted();
    }

    @Override
    public void listLeases(ListLeasesRequest request, StreamObserver<ListLeasesResponse> observer) {
      answer(request, ListLeasesResponse.class, observer);
    }

    @Override
    public void listEvents(ListEventsRequest request, StreamObserver<ListEventsResponse> observer) {
      List<Event> events = history;
      if (events == null) {
        answer(request, ListEventsResponse.class, observer);
        return;
      }
      ListEventsResponse.Builder page =
          ListEventsResponse.newBuilder().setRevision(request.getFromRevision() - 1);
      events.stream()
          .filter(event -> event.getRevision() >= request.getFromRevision())
          .forEach(event -> page.addEvents(event).setRevision(event.getRevision()));
      observer.onNext(page.build());
      observer.onCompleted();
    }

    @Override
    public void listIncidents(
        ListIncidentsRequest request, StreamObserver<ListIncidentsResponse> observer) {
      List<Incident> all = incidents;
      if (all == null) {
        super.listIncidents(request, observer);
        return;
      }
      observer.onNext(
          ListIncidentsResponse.newBuilder().setRecorded(true).addAllIncidents(all).build());
      observer.onCompleted();
    }

    @Override
    public void forceHandover(
        ForceHandoverRequest request, StreamObserver<ForceHandoverResponse> observer) {
      answer(request, ForceHandoverResponse.class, observer);
    }

    @Override
    public void abortHandover(
        AbortHandoverRequest request, StreamObserver<AbortHandoverResponse> observer) {
      answer(request, AbortHandoverResponse.class, observer);
    }

    @Override
    public void switchover(SwitchoverRequest request, StreamObserver<SwitchoverResponse> observer) {
      answer(request, SwitchoverResponse.class, observer);
    }

    @Override
    public void getMove(GetMoveRequest request, StreamObserver<GetMoveResponse> observer) {
      Supplier<Move.Builder> source = move;
      if (source == null) {
        observer.onError(Status.UNIMPLEMENTED.asRuntimeException());
        return;
      }
      if (request.getId() != 0) {
        requests.add(request);
      }
      observer.onNext(GetMoveResponse.newBuilder().setMove(source.get()).build());
      observer.onCompleted();
    }

    @Override
    public void getDrain(GetDrainRequest request, StreamObserver<GetDrainResponse> observer) {
      answer(request, GetDrainResponse.class, observer);
    }

    @Override
    public void failover(FailoverRequest request, StreamObserver<FailoverResponse> observer) {
      answer(request, FailoverResponse.class, observer);
    }

    @Override
    public void startReplicaTask(
        StartReplicaTaskRequest request, StreamObserver<StartReplicaTaskResponse> observer) {
      answer(request, StartReplicaTaskResponse.class, observer);
    }

    @Override
    public void forgetReplica(
        ForgetReplicaRequest request, StreamObserver<ForgetReplicaResponse> observer) {
      answer(request, ForgetReplicaResponse.class, observer);
    }

    @Override
    public void revoke(RevokeRequest request, StreamObserver<RevokeResponse> observer) {
      answer(request, RevokeResponse.class, observer);
    }

    @Override
    public void drain(DrainRequest request, StreamObserver<DrainResponse> observer) {
      answer(request, DrainResponse.class, observer);
    }

    @Override
    public void pause(PauseRequest request, StreamObserver<PauseResponse> observer) {
      answer(request, PauseResponse.class, observer);
    }

    @Override
    public void acknowledge(
        AcknowledgeRequest request, StreamObserver<AcknowledgeResponse> observer) {
      answer(request, AcknowledgeResponse.class, observer);
    }

    @Override
    public void explain(ExplainRequest request, StreamObserver<ExplainResponse> observer) {
      answer(request, ExplainResponse.class, observer);
    }

    @Override
    public void removeCoordinator(
        RemoveCoordinatorRequest request, StreamObserver<RemoveCoordinatorResponse> observer) {
      answer(request, RemoveCoordinatorResponse.class, observer);
    }

    @Override
    public void rejoinCoordinator(
        RejoinCoordinatorRequest request, StreamObserver<RejoinCoordinatorResponse> observer) {
      answer(request, RejoinCoordinatorResponse.class, observer);
    }

    @Override
    public void transferLeadership(
        TransferLeadershipRequest request, StreamObserver<TransferLeadershipResponse> observer) {
      answer(request, TransferLeadershipResponse.class, observer);
    }

    @Override
    public void raiseLevel(RaiseLevelRequest request, StreamObserver<RaiseLevelResponse> observer) {
      answer(request, RaiseLevelResponse.class, observer);
    }

    @Override
    public void addCoordinator(
        AddCoordinatorRequest request, StreamObserver<AddCoordinatorResponse> observer) {
      answer(request, AddCoordinatorResponse.class, observer);
    }
  }

  @Override
  public void close() {
    server.shutdownNow();
    try {
      server.awaitTermination(5, TimeUnit.SECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
