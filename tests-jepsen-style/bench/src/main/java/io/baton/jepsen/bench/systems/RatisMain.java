package io.baton.jepsen.bench.systems;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.io.File;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;

/**
 * A bare Ratis server. It replicates writes durably, and only notifies the watchers in {@link
 * RatisServices}. It uses the fastest settings that lose no data, so its cost is a lower bound for
 * any system that is built on Ratis.
 */
public final class RatisMain {
  private RatisMain() {}

  /**
   * Runs the server. The arguments are its number, the comma-separated Raft ports of all servers,
   * its client port, and its data directory.
   */
  public static void main(String[] arguments) throws Exception {
    int number = Integer.parseInt(arguments[0]);
    List<Integer> ports = List.of(arguments[1].split(",")).stream().map(Integer::valueOf).toList();
    File storage = new File(arguments[3]);
    RaftProperties properties = new RaftProperties();
    GrpcConfigKeys.Server.setPort(properties, ports.get(number));
    GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
    RaftServerConfigKeys.setStorageDir(properties, List.of(storage));
    RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
    RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
    // Use the same election timeouts as Baton's coordinators.
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.valueOf(300, MILLISECONDS));
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.valueOf(600, MILLISECONDS));
    RaftGroup group = RatisClients.group(ports);
    RatisServices services = new RatisServices(RaftPeerId.valueOf("n" + number), group);
    RaftServer server =
        RaftServer.newBuilder()
            .setServerId(RaftPeerId.valueOf("n" + number))
            .setGroup(group)
            .setProperties(properties)
            .setOption(
                storage.exists()
                    ? RaftStorage.StartupOption.RECOVER
                    : RaftStorage.StartupOption.FORMAT)
            .setStateMachine(new NotifyingStateMachine(services::notifyWatchers))
            .build();
    server.start();
    services.start(Integer.parseInt(arguments[2]), server::submitClientRequestAsync);
    Thread.currentThread().join();
  }

  private static final class NotifyingStateMachine extends BaseStateMachine {
    private final Runnable onApplied;

    NotifyingStateMachine(Runnable onApplied) {
      this.onApplied = onApplied;
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
      updateLastAppliedTermIndex(
          transaction.getLogEntry().getTerm(), transaction.getLogEntry().getIndex());
      onApplied.run();
      return CompletableFuture.completedFuture(Message.EMPTY);
    }
  }
}
