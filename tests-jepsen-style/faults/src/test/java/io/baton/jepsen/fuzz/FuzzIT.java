package io.baton.jepsen.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the first messages of {@code scripts/fuzz --seed 1}. */
@Timeout(600)
@Tag(Tier.SOAK)
@Tag(Area.FUZZING)
final class FuzzIT {
  private final FuzzCampaign campaign = new FuzzCampaign(1);

  @Test
  void decodersAcceptOrRejectEveryInput() throws InterruptedException {
    campaign.run(Decoders.all(), 10_000, 2);

    assertThat(campaign.failures()).isEmpty();
  }

  @Test
  void processesSurviveFuzzingOfTheirPorts() throws Exception {
    PortFuzz.run(campaign, 400);

    assertThat(campaign.failures()).isEmpty();
  }

  @Test
  void securedProcessesSurviveFuzzingByAuthorizedAndUnauthorizedClients() throws Exception {
    PortFuzz.runSecured(campaign, 20);

    assertThat(campaign.failures()).isEmpty();
  }

  @Test
  void anUndocumentedExceptionIsAFailureThatItsSeedReproduces() throws InterruptedException {
    List<FuzzTarget> faulty =
        List.of(
            FuzzTarget.ofText("deliberately faulty", Long::decode, "17")
                .rejectingWith(IOException.class));
    FuzzCampaign again = new FuzzCampaign(1);

    campaign.run(faulty, 20, 1);
    again.run(faulty, 20, 1);

    assertThat(campaign.failures()).isNotEmpty().isEqualTo(again.failures());
  }
}
