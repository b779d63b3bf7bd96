package io.baton.coordinator.ui;

import com.google.common.base.Suppliers;
import io.baton.coordinator.rpc.InProcessApi;
import io.baton.coordinator.security.Trust;
import io.baton.http.Reply;
import io.baton.http.Request;
import io.baton.http.Route;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * All below {@code /ui}. Requests are served by a few threads of its own, which are there only
 * while somebody looks. Thread-safe.
 */
public final class StatusPage implements Route, AutoCloseable {
  private static final String API = "/ui/api/";
  private static final int THREADS = 4;
  private static final int WAITING = 128;

  private final InProcessApi api;
  private final BrowserRules rules;
  private final Supplier<PageCalls> calls;
  private final LiveFeed feed;
  private final ThreadPoolExecutor workers =
      new ThreadPoolExecutor(
          THREADS,
          THREADS,
          1,
          TimeUnit.MINUTES,
          new ArrayBlockingQueue<>(WAITING),
          threads("baton-ui"));

  /**
   * Reads nothing until it is asked.
   *
   * @param peers the channel to another coordinator, by its id and its API's address
   * @param hostNames under which browsers may ask in plain HTTP, beside addresses and localhost
   */
  public StatusPage(
      InProcessApi api,
      BiFunction<String, String, Channel> peers,
      Trust trust,
      List<String> hostNames) {
    this.api = api;
    this.rules = new BrowserRules(hostNames);
    LeaderRelay leader = new LeaderRelay(api, peers, trust);
    this.calls = Suppliers.memoize(() -> new PageCalls(api, leader));
    this.feed = new LiveFeed(() -> new ClusterReader(api, leader), trust);
    workers.allowCoreThreadTimeOut(true);
  }

  static ThreadFactory threads(String name) {
    return work -> {
      Thread thread = new Thread(work, name);
      thread.setDaemon(true);
      return thread;
    };
  }

  @Override
  public CompletionStage<Reply> answer(Request request) {
    long arrivedNanos = System.nanoTime();
    try {
      return CompletableFuture.supplyAsync(
          () -> BrowserRules.confine(serve(request, arrivedNanos)), workers);
    } catch (RejectedExecutionException full) {
      return CompletableFuture.completedFuture(
          Refusals.of(503, "too much is waiting; nothing was done: try again"));
    }
  }

  private Reply serve(Request request, long arrivedNanos) {
    String path = request.uri().getPath();
    Optional<Reply> refusal = rules.refusal(request, path.startsWith(API));
    if (refusal.isPresent()) {
      return refusal.get();
    }
    if (!path.startsWith(API)) {
      return PageFiles.answer(request.method(), path);
    }
    InProcessApi.Visitor visitor =
        new InProcessApi.Visitor(
            request.address(), request.session(), request.header("authorization"));
    try {
      String name = path.substring(API.length());
      if (!name.equals("stream")) {
        return calls.get().answer(name, request, visitor, arrivedNanos);
      }
      return request.method().equals("GET")
          ? feed.stream(Patience.await(api.enter(visitor)))
          : Refusals.only("GET");
    } catch (StatusRuntimeException failed) {
      return Refusals.of(failed.getStatus());
    }
  }

  @Override
  public void close() {
    workers.shutdownNow();
    feed.close();
  }
}
