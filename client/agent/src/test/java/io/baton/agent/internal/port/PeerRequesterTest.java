package io.baton.agent.internal.port;

import static io.baton.agent.Waits.await;

import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.protocol.agreement.PeerMember;
import io.baton.agent.internal.protocol.agreement.PromiseRequest;
import io.baton.agent.internal.protocol.agreement.PromiseResponse;
import io.baton.agent.internal.transport.CoordinatorChannels;
import io.baton.testing.FreePorts;
import io.baton.testing.SilencingProxy;
import io.baton.testing.Tier;
import io.baton.tls.Audit;
import io.baton.tls.Credentials;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tier.SLOW)
class PeerRequesterTest {
  private static final Duration REQUEST_INTERVAL = Duration.ofMillis(500);

  private final AtomicInteger promises = new AtomicInteger();
  private final AtomicInteger requests = new AtomicInteger();

  @Test
  void aSilentConnectionIsReplacedBeforeTheLastPromiseEnds() throws Exception {
    int port = FreePorts.one();
    PeerServer server = startServer("127.0.0.1:" + port);
    try (server;
        SilencingProxy path = new SilencingProxy(port);
        CoordinatorChannels channels = new CoordinatorChannels(Runnable::run, Runnable::run);
        AsyncLog log = new AsyncLog(Thread::new)) {
      PeerRequester requester = new PeerRequester(channels, log);
      PeerMember peer = new PeerMember("b", "1", path.address());
      await()
          .pollInterval(REQUEST_INTERVAL)
          .until(() -> request(requester, peer) > 0 && promises.get() > 0);
      int before = path.accepted();

      path.silenceAfter(0);
      requests.set(0);

      // A promise lasts for four intervals.
      await().pollInterval(REQUEST_INTERVAL).until(() -> request(requester, peer) == 3);
      await().until(() -> path.accepted() > before);
      promises.set(0);
      await()
          .pollInterval(REQUEST_INTERVAL)
          .until(() -> request(requester, peer) > 0 && promises.get() > 0);
    }
  }

  /** Sends a request, and returns how many have been sent. */
  private int request(PeerRequester requester, PeerMember peer) {
    requester.requestPromise(
        peer,
        new PromiseRequest("c", "jobs", "a", 1, "b", "1"),
        response -> promises.incrementAndGet());
    return requests.incrementAndGet();
  }

  private static PeerServer startServer(String address) {
    Audit audit = new Audit(line -> {});
    return PeerServer.start(
        new PeerSettings(address, address, false),
        new PeerAuthorizer(Credentials.NONE, () -> PortAccessPolicy.DENY_ALL, audit),
        new PeerConnections(10, 10, Duration.ofHours(1), audit),
        Runnable::run,
        new PeerHandler(request -> new PromiseResponse(2_000, "", true), request -> true));
  }
}
