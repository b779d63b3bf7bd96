package io.baton.agent.internal.runtime;

import static io.baton.agent.internal.runtime.FakeWatchServer.bookmark;
import static io.baton.agent.internal.runtime.FakeWatchServer.changes;
import static io.baton.agent.internal.runtime.FakeWatchServer.held;
import static io.baton.agent.internal.runtime.FakeWatchServer.snapshot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.runtime.AgentRuntime;
import io.baton.agent.watch.GroupSnapshot;
import io.baton.agent.watch.GroupWatch;
import io.baton.proto.v1.WatchGroupResponse;
import io.baton.testing.Tier;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that a runtime's watches of one group share a stream, and that nobody can tell. */
@Timeout(60)
@Tag(Tier.SLOW)
final class SharedWatchesTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final FakeWatchServer server = new FakeWatchServer();
  private final AgentRuntime runtime = new AgentRuntime();
  private final List<GroupWatch> watches = new ArrayList<>();
  private final CompletableFuture<Void> end = new CompletableFuture<>();

  SharedWatchesTest() throws IOException {
    server.onWatch((request, stream) -> stream.onNext(snapshot(10, 2, held(0, "a", 5)).build()));
  }

  @AfterEach
  void close() {
    end.complete(null);
    watches.forEach(GroupWatch::close);
    runtime.close();
    server.close();
  }

  private GroupWatch open(Consumer<GroupSnapshot> listener) throws InterruptedException {
    GroupWatch watch =
        GroupWatch.builder()
            .endpoints(server.address())
            .runtime(runtime)
            .group("g")
            .listener(listener::accept)
            .open();
    watches.add(watch);
    assertThat(watch.await(TIMEOUT)).isPresent();
    return watch;
  }

  private List<StreamObserver<WatchGroupResponse>> openStreams() {
    return server.streams.stream()
        .filter(stream -> !((ServerCallStreamObserver<?>) stream).isCancelled())
        .toList();
  }

  private void awaitOneStream(long revision) {
    await()
        .atMost(TIMEOUT)
        .until(() -> {
          openStreams().forEach(stream -> stream.onNext(bookmark(revision, true)));
          return openStreams().size() == 1;
        });
  }

  @Test
  void oneStreamServesAllWatchesUntilTheLastIsClosed() throws Exception {
    List<Long> seen = new CopyOnWriteArrayList<>();
    GroupWatch first = open(view -> {});
    GroupWatch second = open(view -> seen.add(view.revision()));
    awaitOneStream(10);
    first.close();

    openStreams().get(0).onNext(changes(11, held(1, "b", 11)).build());

    await().atMost(TIMEOUT).until(() -> seen.contains(11L));
    assertThat(seen).containsExactly(10L, 11L);
    assertThat(first.latest().revision()).isEqualTo(10);
    assertThat(first.isConnected()).isFalse();
    second.close();
    await().atMost(TIMEOUT).until(() -> openStreams().isEmpty());
  }

  @Test
  void aNewWatchSeesAChangeThatAnOlderStreamHasYetToDeliver() throws Exception {
    GroupWatch older = open(view -> {});
    server.onWatch((request, stream) -> stream.onNext(snapshot(11, 2, held(0, "b", 11)).build()));

    GroupWatch newer = open(view -> {});

    assertThat(newer.latest().revision()).isEqualTo(11);
    await()
        .during(Duration.ofSeconds(1))
        .atMost(TIMEOUT)
        .until(() -> openStreams().size() == 2 && newer.latest().revision() == 11);
    server.streams.get(0).onNext(changes(11, held(0, "b", 11)).build());
    awaitOneStream(11);
    assertThat(older.latest().actives()).isEqualTo(newer.latest().actives());
  }

  @Test
  void listenersThatBlockDoNotKeepAChangeFromTheOthers() throws Exception {
    List<Long> seen = new CopyOnWriteArrayList<>();
    for (int i = 0; i < 40; i++) {
      open(view -> {
        if (view.revision() == 11) {
          seen.add(view.revision());
          end.join();
        }
      });
    }
    awaitOneStream(10);

    openStreams().get(0).onNext(changes(11, held(1, "b", 11)).build());

    await().atMost(TIMEOUT).until(() -> seen.size() == 40);
  }
}
