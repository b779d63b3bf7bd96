package io.baton.cli.cluster;

import io.baton.cli.doctor.ContactFailure;
import io.baton.cli.doctor.ContactResult;
import io.baton.cli.doctor.CoordinatorFacts;
import io.baton.connection.internal.ConnectionPool;
import io.baton.health.ClockReading;
import io.baton.operator.internal.CallFailure;
import io.baton.operator.internal.Deadline;
import io.baton.operator.internal.Endpoint;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.DoctorServiceGrpc;
import io.baton.proto.v1.ExamineRequest;
import io.baton.proto.v1.ExamineResponse;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.HelloRequest;
import io.baton.proto.v1.HelloResponse;
import io.baton.proto.v1.ListCoordinatorsRequest;
import io.baton.proto.v1.ReadClocksRequest;
import io.baton.proto.v1.ReadClocksResponse;
import io.baton.tls.Credentials;
import io.baton.tls.HostPort;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.netty.handler.ssl.NotSslRecordException;
import io.grpc.stub.MetadataUtils;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * Queries one address directly, without following leader redirects and without retries. Failures
 * are returned as results. Each call blocks for at most the timeout. Thread-safe.
 */
final class SingleEndpointClient {
  private static final int LATENCY_SAMPLES = 5;

  /**
   * The number of clock samples. Only the fastest is used, and the first few are slow in a JVM that
   * has just started.
   */
  private static final int CLOCK_READINGS = 20;

  /**
   * The minimum time between two clock readings. Over this time, round trips of 1 ms measure a
   * clock's rate to about 0.1%.
   */
  private static final Duration CLOCK_WINDOW = Duration.ofMillis(1_500);

  /**
   * The maximum time between two clock readings. Slow round trips need a longer window, but a user
   * is waiting for the result.
   */
  private static final Duration LONGEST_CLOCK_WINDOW = Duration.ofSeconds(5);

  /**
   * Limits the time spent on a series of samples. It is long enough to show that a coordinator is
   * slow.
   */
  private static final Duration SAMPLING_TIME_LIMIT = Duration.ofSeconds(2);

  private final ConnectionPool channels;
  private final Credentials credentials;
  private final Duration timeout;

  SingleEndpointClient(ConnectionPool channels, Credentials credentials, Duration timeout) {
    this.channels = channels;
    this.credentials = credentials;
    this.timeout = timeout;
  }

  /**
   * Returns the identity and the local status of the coordinator at the address, or the failure.
   */
  ContactResult contact(String address) {
    Optional<HelloResponse> hello = Optional.empty();
    HostPort endpoint = Endpoint.parse(address);
    try {
      hello = Optional.of(admin(endpoint).hello(HelloRequest.getDefaultInstance()));
      return new ContactResult(
          address, hello, Optional.of(status(endpoint, true)), Optional.empty(), Optional.empty());
    } catch (StatusRuntimeException failure) {
      ContactFailure contactFailure = contactFailure(endpoint, failure);
      return new ContactResult(
          address,
          hello,
          Optional.empty(),
          Optional.of(contactFailure),
          contactFailure.kind() == ContactFailure.Kind.DISTRUSTED
              ? CertificateReader.presentedAt(endpoint, credentials.keys(), timeout)
              : Optional.empty());
    }
  }

  /**
   * Returns the coordinator's linearizable status, or empty if the request fails, as it does on a
   * follower that cannot relay it.
   */
  Optional<GetStatusResponse> leaderStatus(HostPort endpoint) {
    try {
      return Optional.of(status(endpoint, false));
    } catch (StatusRuntimeException notLeading) {
      return Optional.empty();
    }
  }

  /** Returns the latencies of a few linearizable reads. Stops at the first read that fails. */
  List<Long> roundMicros(HostPort leader) {
    List<Long> micros = new ArrayList<>();
    Deadline deadline = Deadline.in(SAMPLING_TIME_LIMIT);
    try {
      while (micros.size() < LATENCY_SAMPLES && !deadline.hasPassed()) {
        long sent = System.nanoTime();
        var _ = admin(leader).listCoordinators(ListCoordinatorsRequest.getDefaultInstance());
        micros.add(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - sent));
      }
      return micros;
    } catch (StatusRuntimeException notLeader) {
      return micros;
    }
  }

  /**
   * Runs a coordinator's self-examination, and reads its clocks before and after.
   *
   * @param httpAddress the coordinator's HTTP address, or an empty string if it has none or it is
   *     unknown
   */
  CoordinatorFacts examine(ContactResult contact, String httpAddress) {
    HostPort endpoint = Endpoint.parse(contact.address());
    List<ClockReading> clocks = new ArrayList<>();
    Optional<ExamineResponse> response = Optional.empty();
    Optional<ContactFailure> contactFailure = Optional.empty();
    try {
      clocks.add(bestReading(endpoint));
      Deadline window = Deadline.in(clockWindow(clocks.get(0)));
      response = Optional.of(doctor(endpoint).examine(ExamineRequest.getDefaultInstance()));
      window.sleep(LONGEST_CLOCK_WINDOW);
      clocks.add(bestReading(endpoint));
    } catch (StatusRuntimeException failure) {
      if (response.isEmpty()) {
        contactFailure = Optional.of(contactFailure(endpoint, failure));
      }
    }
    return new CoordinatorFacts(
        response.map(ExamineResponse::getCoordinatorId).orElse(contact.id()),
        response
            .map(ExamineResponse::getVersion)
            .or(() -> contact.hello().map(HelloResponse::getVersion))
            .orElse(""),
        response,
        contactFailure,
        response.map(CertificateReader::of).orElse(List.of()),
        clocks,
        httpAddress.isEmpty() ? "" : PortProbe.failure(httpAddress, timeout));
  }

  /**
   * Returns a window that is long enough for two such round trips to add an error of only 0.5% to
   * the measured rate, within the minimum and the maximum window.
   */
  private static Duration clockWindow(ClockReading first) {
    long nanos = Math.max(CLOCK_WINDOW.toNanos(), 400 * first.roundTripNanos());
    return Duration.ofNanos(Math.min(nanos, LONGEST_CLOCK_WINDOW.toNanos()));
  }

  private ClockReading bestReading(HostPort endpoint) {
    Deadline deadline = Deadline.in(SAMPLING_TIME_LIMIT);
    ClockReading best = reading(endpoint);
    for (int i = 1; i < CLOCK_READINGS && !deadline.hasPassed(); i++) {
      ClockReading next = reading(endpoint);
      best = next.roundTripNanos() < best.roundTripNanos() ? next : best;
    }
    return best;
  }

  private ClockReading reading(HostPort endpoint) {
    DoctorServiceGrpc.DoctorServiceBlockingStub stub = doctor(endpoint);
    long sent = System.nanoTime();
    long wall = System.currentTimeMillis();
    ReadClocksResponse remote = stub.readClocks(ReadClocksRequest.getDefaultInstance());
    return new ClockReading(
        sent, System.nanoTime(), wall, remote.getWallMillis(), remote.getMonotonicNanos());
  }

  private GetStatusResponse status(HostPort endpoint, boolean local) {
    return admin(endpoint).getStatus(GetStatusRequest.newBuilder().setLocal(local).build());
  }

  private AdminServiceGrpc.AdminServiceBlockingStub admin(HostPort endpoint) {
    return AdminServiceGrpc.newBlockingStub(channels.channelTo(endpoint.toString()))
        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(ConnectionPool.relayHeaders()))
        .withDeadlineAfter(timeout);
  }

  private DoctorServiceGrpc.DoctorServiceBlockingStub doctor(HostPort endpoint) {
    return DoctorServiceGrpc.newBlockingStub(channels.channelTo(endpoint.toString()))
        .withDeadlineAfter(timeout);
  }

  private static ContactFailure contactFailure(HostPort endpoint, StatusRuntimeException failure) {
    CallFailure call = CallFailure.of(endpoint, failure, true);
    ContactFailure.Kind kind =
        call.isFromCoordinator() ? kindOfRejection(call) : kindOfTransportError(failure);
    return new ContactFailure(
        kind,
        switch (kind) {
          case UNKNOWN_HOST -> "unknown host";
          case UNKNOWN_CALL -> "the port does not serve the coordinator API";
          default -> call.message();
        });
  }

  private static ContactFailure.Kind kindOfRejection(CallFailure call) {
    return switch (call.detail().getCode()) {
      case ERROR_CODE_UNAUTHENTICATED -> ContactFailure.Kind.UNPROVEN;
      case ERROR_CODE_DENIED -> ContactFailure.Kind.DENIED;
      case ERROR_CODE_NOT_LEADER -> ContactFailure.Kind.STARTING;
      default -> ContactFailure.Kind.BUSY;
    };
  }

  private static ContactFailure.Kind kindOfTransportError(StatusRuntimeException failure) {
    List<Throwable> causes =
        Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause).toList();
    if (causes.stream().anyMatch(UnknownHostException.class::isInstance)) {
      return ContactFailure.Kind.UNKNOWN_HOST;
    }
    if (causes.stream().anyMatch(NotSslRecordException.class::isInstance)) {
      return ContactFailure.Kind.PLAINTEXT;
    }
    if (causes.stream().anyMatch(SSLException.class::isInstance)) {
      return ContactFailure.Kind.DISTRUSTED;
    }
    return switch (failure.getStatus().getCode()) {
      case DEADLINE_EXCEEDED -> ContactFailure.Kind.SILENT;
      case UNIMPLEMENTED, INTERNAL, PERMISSION_DENIED -> ContactFailure.Kind.UNKNOWN_CALL;
      default -> ContactFailure.Kind.CLOSED;
    };
  }
}
