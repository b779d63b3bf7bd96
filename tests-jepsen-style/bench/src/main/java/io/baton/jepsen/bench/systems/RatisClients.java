package io.baton.jepsen.bench.systems;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.util.TimeDuration;

/** A client for the {@link RatisMain} servers, based on the Ratis client library. */
final class RatisClients implements AutoCloseable {
  private static final UUID GROUP = new UUID(1, 1);
  private static final int MAX_IN_FLIGHT = 1_000;
  private static final TimeDuration RETRY_DELAY = TimeDuration.valueOf(20, TimeUnit.MILLISECONDS);
  private static final Message COMMAND = Message.valueOf("a small command of thirty bytes");

  private final RaftClient client;

  RatisClients(List<Integer> ports) {
    RaftProperties properties = new RaftProperties();
    RaftClientConfigKeys.Async.setOutstandingRequestsMax(properties, MAX_IN_FLIGHT);
    client =
        RaftClient.newBuilder()
            .setProperties(properties)
            .setRaftGroup(group(ports))
            .setRetryPolicy(RetryPolicies.retryForeverWithSleep(RETRY_DELAY))
            .build();
  }

  static RaftGroup group(List<Integer> ports) {
    return RaftGroup.valueOf(
        RaftGroupId.valueOf(GROUP),
        IntStream.range(0, ports.size())
            .mapToObj(i ->
                RaftPeer.newBuilder()
                    .setId("n" + i)
                    .setAddress("127.0.0.1:" + ports.get(i))
                    .build())
            .toList());
  }

  /** Appends one entry to the log. */
  CompletableFuture<?> write() {
    return client
        .async()
        .send(COMMAND)
        .thenAccept(reply -> {
          if (!reply.isSuccess()) {
            throw new CompletionException(reply.getException());
          }
        });
  }

  /** Returns the number of the node that last responded as the leader. */
  int leader() {
    return Integer.parseInt(client.getLeaderId().toString().substring(1));
  }

  @Override
  public void close() {
    try {
      client.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
