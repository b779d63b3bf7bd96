package io.baton.jepsen.fuzz;

/**
 * The entry point of {@code scripts/fuzz}. This class and everything it uses are compiled without
 * JUnit.
 */
public final class FuzzMain {
  /**
   * Reduces the message count for secured ports, which get about ten kinds of messages and need
   * expensive handshakes.
   */
  private static final int SECURED_DIVISOR = 50;

  private FuzzMain() {}

  /**
   * Runs the fuzzer. The arguments are the seed, the total number of messages for the decoders, and
   * the number of messages for each port.
   */
  public static void main(String[] args) throws Exception {
    FuzzCampaign campaign = new FuzzCampaign(Long.parseLong(args[0]));
    long portMessages = Long.parseLong(args[2]);
    try {
      campaign.run(
          Decoders.all(), Long.parseLong(args[1]), Runtime.getRuntime().availableProcessors());
      if (portMessages > 0) {
        PortFuzz.run(campaign, portMessages);
        System.out.println("With TLS required and access control enabled:");
        PortFuzz.runSecured(campaign, portMessages / SECURED_DIVISOR + 1);
      }
    } finally {
      campaign.failures().forEach(System.out::println);
    }
    boolean passed = campaign.failures().isEmpty();
    System.out.println(passed ? "No crash, leak or hang." : "FAILED: see the failures above.");
    System.exit(passed ? 0 : 1);
  }
}
