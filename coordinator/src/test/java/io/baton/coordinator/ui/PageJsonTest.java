package io.baton.coordinator.ui;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.Handover;
import org.junit.jupiter.api.Test;

/** Where a handover begins on the timeline. */
final class PageJsonTest {
  @Test
  void aFailoverBeginsWithTheHoldersLastWord() {
    assertThat(began(100_000, 100_000, 15_000)).isEqualTo(85_000);
  }

  @Test
  void silenceAfterTheDetectionIsNotCountedTwice() {
    assertThat(began(100_000, 117_000, 15_000)).isEqualTo(100_000);
  }

  private static long began(long detectedMillis, long freedMillis, long silentMillis) {
    Handover.Builder handover =
        Handover.newBuilder()
            .setDetectedAtMillis(detectedMillis)
            .setFreedAtMillis(freedMillis)
            .setSilentMillis(silentMillis);
    String json = PageJson.handover(Event.newBuilder().setHandover(handover).build());
    return JsonParser.parseString(json).getAsJsonObject().get("beganMillis").getAsLong();
  }
}
