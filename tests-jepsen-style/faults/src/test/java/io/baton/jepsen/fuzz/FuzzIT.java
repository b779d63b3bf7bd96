package io.baton.jepsen.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Area;
import io.baton.testing.Seed;
import io.baton.testing.Tier;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Feeds mutated messages to all decoders, and to the ports of a coordinator and an agent. A decoder
 * must return or throw its documented exception. The processes must keep working, without leaking
 * threads, file descriptors or memory.
 */
@Tag(Area.FUZZING)
final class FuzzIT {
  private final FuzzCampaign campaign = new FuzzCampaign(Seed.get());

  @Test
  @Tag(Tier.GATE)
  void decodersAcceptOrRejectEveryInput() throws InterruptedException {
    campaign.run(Decoders.all(), 10_000, 1);
    assertThat(campaign.failures()).isEmpty();
  }

  @Test
  @Tag(Tier.SOAK)
  void decodersAcceptOrRejectMillionsOfInputs() throws InterruptedException {
    campaign.run(Decoders.all(), 10_000_000, Runtime.getRuntime().availableProcessors());
    assertThat(campaign.failures()).isEmpty();
  }

  @Test
  @Tag(Tier.SOAK)
  void processesSurviveFuzzingOfTheirPorts() throws Exception {
    PortFuzz.run(campaign, 100_000);
    assertThat(campaign.failures()).isEmpty();
  }

  /** Secured ports get about ten kinds of messages, many of which need a handshake. */
  @Test
  @Tag(Tier.SOAK)
  void securedProcessesSurviveFuzzingByAuthorizedAndUnauthorizedClients() throws Exception {
    PortFuzz.runSecured(campaign, 2_000);
    assertThat(campaign.failures()).isEmpty();
  }

  @Tag(Tier.GATE)
  @Test
  void anUndocumentedExceptionIsAFailureThatItsSeedReproduces() throws InterruptedException {
    List<FuzzTarget> faulty =
        List.of(
            FuzzTarget.ofText("deliberately faulty", Long::decode, "17")
                .rejectingWith(IOException.class));
    FuzzCampaign again = new FuzzCampaign(Seed.get());

    campaign.run(faulty, 20, 1);
    again.run(faulty, 20, 1);

    assertThat(campaign.failures()).isNotEmpty().isEqualTo(again.failures());
  }
}
