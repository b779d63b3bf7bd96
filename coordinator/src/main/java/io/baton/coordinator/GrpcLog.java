package io.baton.coordinator;

import io.baton.tls.LineBudget;
import java.util.Optional;
import java.util.logging.Handler;
import java.util.logging.Logger;

/**
 * What gRPC logs through java.util.logging, of which whoever reaches a port can cause any amount.
 */
final class GrpcLog {
  private GrpcLog() {}

  /** One line a record, and only some a second. Before anything is logged. */
  static void bound() {
    System.setProperty(
        "java.util.logging.SimpleFormatter.format", "%1$tFT%1$tT.%1$tL %4$s %3$s: %5$s%n");
    for (Handler handler : Logger.getLogger("").getHandlers()) {
      LineBudget budget = new LineBudget(System::nanoTime);
      handler.setFilter(
          record -> {
            Optional<String> line = budget.admit(String.valueOf(record.getMessage()));
            line.ifPresent(record::setMessage);
            return line.isPresent();
          });
    }
  }
}
