package io.baton.jepsen.fuzz;

/** What {@code scripts/fuzz} runs. It is compiled without JUnit, as is all that it uses. */
public final class FuzzMain {
  /** A secured port gets some ten kinds of messages, and handshakes are dear. */
  private static final int SECURED_DIVISOR = 50;

  private FuzzMain() {}

  /** Takes the seed, the messages for all decoders, and those for each port. */
  public static void main(String[] args) throws Exception {
    Campaign campaign = new Campaign(Long.parseLong(args[0]));
    long portMessages = Long.parseLong(args[2]);
    try {
      campaign.run(
          Decoders.all(), Long.parseLong(args[1]), Runtime.getRuntime().availableProcessors());
      if (portMessages > 0) {
        PortFuzz.run(campaign, portMessages);
        System.out.println("With TLS required, and access control on:");
        PortFuzz.runSecured(campaign, portMessages / SECURED_DIVISOR + 1);
      }
    } finally {
      campaign.faults().forEach(System.out::println);
    }
    boolean well = campaign.faults().isEmpty();
    System.out.println(well ? "No crash, leak or hang." : "FAILED: the faults are above.");
    System.exit(well ? 0 : 1);
  }
}
