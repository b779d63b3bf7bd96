package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.TestEnvironment;
import io.baton.jepsen.uptime.Impairment;
import io.baton.proto.v1.TransferLeadershipRequest;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * A nemesis that keeps sending the request of {@code baton coordinator transfer}, with or without a
 * named successor. The successor may be down, cut off or rejoining.
 */
final class LeadershipTransfers implements Nemesis {
  private static final int MAX_INTERVAL_MILLIS = 3_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  @Override
  public String name() {
    return "transfer-leadership";
  }

  @Override
  public ActiveFault inject(TestEnvironment env, RandomGenerator random) {
    BackgroundTask work =
        BackgroundTask.start(
            name(),
            stop -> {
              do {
                transfer(
                    env,
                    VictimPicker.leader(env, random),
                    random.nextBoolean()
                        ? ""
                        : env.cluster().id(VictimPicker.follower(env, random)));
                TimeUnit.MILLISECONDS.sleep(random.nextInt(MAX_INTERVAL_MILLIS));
              } while (!stop.isRequested());
            });
    return ActiveFault.until("repeatedly", work::close);
  }

  private void transfer(TestEnvironment env, int leader, String to) {
    TransferLeadershipRequest request = TransferLeadershipRequest.newBuilder().setTo(to).build();
    env.impairments().note(Impairment.STALLING.of(env.cluster().id(leader)));
    String result;
    try {
      result =
          "the leader is "
              + env.cluster().admin(leader, TIMEOUT).transferLeadership(request).getLeaderId();
    } catch (StatusRuntimeException failure) {
      result = String.valueOf(failure.getMessage());
    }
    env.history().add("note", System.nanoTime(), Map.of("by", name(), "says", result));
  }
}
