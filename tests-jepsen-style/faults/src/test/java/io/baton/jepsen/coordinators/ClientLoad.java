package io.baton.jepsen.coordinators;

import static io.baton.jepsen.coordinators.Coordinators.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.testbed.Testbed;
import io.baton.operator.OperatorException;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.MemberPreference;
import io.baton.proto.v1.WatchGroupRequest;
import io.baton.proto.v1.WatchServiceGrpc;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** More load from clients than the first coordinator can serve, until this object is closed. */
final class ClientLoad implements AutoCloseable {
  private static final int WATCHES = 50_000;
  private static final int STATUS_CALLS = 300;
  private static final int GROUPS = 10_000;
  private static final int CONNECTIONS = 4;
  private static final String REFUSED = "RESOURCE_EXHAUSTED";

  /** The kinds of load. */
  enum Kind {
    /** 50,000 watches that nobody reads. */
    UNREAD_WATCHES,
    /** 300 simultaneous status calls and continuous scrapes, at 10,000 groups or as many as fit. */
    STATUS_CALLS_AND_SCRAPES,
    LARGE_GROUPS_UNTIL_THE_REFUSAL,
    SMALL_GROUPS_UNTIL_THE_REFUSAL
  }

  private final Testbed testbed;
  private final LocalCluster cluster;
  private final String group;
  private final List<ManagedChannel> channels = new ArrayList<>();
  private final ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor();
  private final Map<String, Integer> outcomes = new ConcurrentHashMap<>();
  private final List<String> expected = new ArrayList<>();

  /** Prepares a load. Its watches are those of the given group. */
  ClientLoad(Testbed testbed, String group) {
    this.testbed = testbed;
    this.cluster = testbed.cluster();
    this.group = group;
  }

  /** Returns once the load has reached its full size. */
  void start(Kind kind) {
    switch (kind) {
      case UNREAD_WATCHES -> openWatches();
      case STATUS_CALLS_AND_SCRAPES -> {
        createGroups(testbed, GroupSpec.getDefaultInstance(), 500, GROUPS)
            .ifPresent(refusal -> assertThat(refusal).contains("BATON_HEAP"));
        callStatus();
        scrape();
      }
      case LARGE_GROUPS_UNTIL_THE_REFUSAL -> fill(largeSpec(), 20);
      case SMALL_GROUPS_UNTIL_THE_REFUSAL -> fill(GroupSpec.getDefaultInstance(), 2_000);
    }
  }

  /** Asserts that each kind of call has made progress, and that the others got a refusal. */
  void assertServedOrRefused() {
    await().atMost(TIMEOUT).until(() -> outcomes.keySet().containsAll(expected));
    System.out.println("outcomes of the load: " + outcomes);
    assertThat(outcomes.keySet()).allMatch(each -> each.equals(REFUSED) || expected.contains(each));
  }

  private void openWatches() {
    for (int i = 0; i < CONNECTIONS; i++) {
      // With so small a window, the messages stay with the coordinator.
      ManagedChannel channel = connect(64);
      for (int j = 0; j < WATCHES / CONNECTIONS; j++) {
        openWatch(channel);
      }
    }
    await()
        .atMost(TIMEOUT)
        .until(() -> outcomes.values().stream().mapToInt(n -> n).sum() >= WATCHES);
    expected.add("watch opened");
  }

  private void openWatch(ManagedChannel channel) {
    var call = channel.newCall(WatchServiceGrpc.getWatchGroupMethod(), CallOptions.DEFAULT);
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onHeaders(Metadata headers) {
            count("watch opened");
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            count(status.getCode().name());
          }
        },
        new Metadata());
    call.sendMessage(WatchGroupRequest.newBuilder().setGroup(group).build());
    call.halfClose();
  }

  private void callStatus() {
    var admin = AdminServiceGrpc.newBlockingStub(connect(1 << 20));
    expected.add("status served");
    for (int i = 0; i < STATUS_CALLS; i++) {
      repeat(() -> {
        try {
          var _ = admin.getStatus(GetStatusRequest.getDefaultInstance());
          return "status served";
        } catch (StatusRuntimeException failure) {
          return failure.getStatus().getCode().name();
        }
      });
    }
  }

  private void scrape() {
    HttpClient client = HttpClient.newHttpClient();
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + cluster.httpAddress(0) + "/metrics")).build();
    expected.add("scrape served");
    repeat(() -> {
      try {
        String page = client.send(request, HttpResponse.BodyHandlers.ofString()).body();
        return page.contains("\nbaton_problems_by_severity") ? "scrape served" : REFUSED;
      } catch (IOException timedOut) {
        return REFUSED;
      } catch (InterruptedException closed) {
        return "interrupted";
      }
    });
  }

  private void fill(GroupSpec spec, int batch) {
    assertThat(createGroups(testbed, spec, batch, Integer.MAX_VALUE))
        .hasValueSatisfying(refusal -> assertThat(refusal).contains("BATON_HEAP"));
    scrape();
  }

  /** Returns the spec of a group with the most member preferences. */
  static GroupSpec largeSpec() {
    GroupSpec.Builder spec = GroupSpec.newBuilder();
    for (int i = 0; i < 1_000; i++) {
      spec.getPreferenceBuilder()
          .putMembers("member-" + i, MemberPreference.newBuilder().setPriority(i + 1).build());
    }
    return spec.build();
  }

  /** Creates groups in batches, and returns the refusal if there is one before the last. */
  static Optional<String> createGroups(Testbed testbed, GroupSpec spec, int batch, int count) {
    for (int from = 0; from < count; from += batch) {
      try {
        testbed
            .operator()
            .apply(
                IntStream.range(from, from + batch)
                    .boxed()
                    .collect(Collectors.toMap(i -> "tenant-" + i, _ -> spec)));
      } catch (OperatorException refusal) {
        System.out.printf("refused after %d groups: %.300s%n", from, refusal.getMessage());
        return Optional.of(String.valueOf(refusal.getMessage()));
      }
    }
    return Optional.empty();
  }

  private void repeat(Supplier<String> call) {
    callers.execute(() -> {
      while (!callers.isShutdown()) {
        count(call.get());
      }
    });
  }

  private void count(String outcome) {
    outcomes.merge(outcome, 1, Integer::sum);
  }

  private ManagedChannel connect(int windowBytes) {
    channels.add(
        NettyChannelBuilder.forTarget(cluster.harnessAddress(0))
            .proxyDetector(_ -> null)
            .usePlaintext()
            .directExecutor()
            .flowControlWindow(windowBytes)
            .build());
    return channels.getLast();
  }

  @Override
  public void close() {
    callers.shutdownNow();
    channels.forEach(ManagedChannel::shutdownNow);
  }
}
