package io.baton.coordinator.raft;

import io.baton.coordinator.codec.LogCodec;
import io.baton.coordinator.service.port.FaultHandler;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.task.DaemonThreads;
import java.io.IOException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits rounds to Ratis on a dedicated thread, because the call blocks until the entry is queued
 * (Ratis pitfall 16). A round fails immediately if the bounded queue is full. Any reply other than
 * success is reported as a failed proposal, whose outcome is unknown (Ratis pitfalls 12 and 25).
 */
final class RoundProposer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RoundProposer.class);
  private static final int QUEUE_CAPACITY = 1_024;

  private final BlockingQueue<Round> queue = new ArrayBlockingQueue<>(QUEUE_CAPACITY);
  private final ClientId client = ClientId.randomId();
  private final RaftClientAsynchronousProtocol division;
  private final RaftPeerId self;
  private final RaftGroupId group;
  private final Consumer<RoundId> onFailure;
  private final FaultHandler faults;
  private final Thread thread = DaemonThreads.named("raft-propose").newThread(this::run);
  private long lastCallId;

  /**
   * Creates a proposer, which submits nothing until {@link #start} is called.
   *
   * @param division the division to call directly; going through the server would involve two more
   *     threads
   * @param onFailure receives the id of each failed round; may be called from any thread
   */
  RoundProposer(RaftServer.Division division, Consumer<RoundId> onFailure, FaultHandler faults) {
    this.division = (RaftClientAsynchronousProtocol) division;
    this.self = division.getId();
    this.group = division.getGroup().getGroupId();
    this.onFailure = onFailure;
    this.faults = faults;
  }

  void start() {
    thread.start();
  }

  /** Queues a round without blocking. */
  void propose(Round round) {
    if (!queue.offer(round)) {
      onFailure.accept(round.id());
    }
  }

  private void run() {
    try {
      while (!Thread.currentThread().isInterrupted()) {
        submit(queue.take());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (Throwable e) {
      throw faults.fatal("raft: the proposer thread failed", e);
    }
  }

  private void submit(Round round) {
    CompletableFuture<RaftClientReply> reply;
    try {
      reply = division.submitClientRequestAsync(request(round));
    } catch (IOException | RuntimeException e) {
      reply = CompletableFuture.failedFuture(e);
    }
    var _ =
        reply.whenComplete((response, failure) -> {
          if (failure != null || !response.isSuccess()) {
            LOG.debug("proposal of round {} failed: {}", round.id(), response, failure);
            onFailure.accept(round.id());
          }
        });
  }

  private RaftClientRequest request(Round round) {
    byte[] bytes = LogCodec.encode(round);
    return RaftClientRequest.newBuilder()
        .setClientId(client)
        .setServerId(self)
        .setGroupId(group)
        .setCallId(++lastCallId)
        .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(bytes)))
        .setType(RaftClientRequest.writeRequestType())
        .build();
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
