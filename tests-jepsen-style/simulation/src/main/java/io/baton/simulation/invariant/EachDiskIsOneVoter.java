package io.baton.simulation.invariant;

import java.util.HashMap;
import java.util.Map;

/**
 * Checks that disks and Raft voters correspond one to one. A disk that responds for two voters
 * counts twice in a majority. A voter with a second disk has forgotten its votes and entries.
 */
public final class EachDiskIsOneVoter extends Invariant {
  private final Map<String, String> directoryByVoter = new HashMap<>();
  private final Map<String, String> voterByDirectory = new HashMap<>();

  /** Checks a vote or an acknowledgement. */
  public void onResponse(String voter, String directory) {
    String firstVoter = voterByDirectory.putIfAbsent(directory, voter);
    if (firstVoter != null && !firstVoter.equals(voter)) {
      recordViolation("%s responded both as %s and as %s".formatted(directory, firstVoter, voter));
    }
    String firstDirectory = directoryByVoter.putIfAbsent(voter, directory);
    if (firstDirectory != null && !firstDirectory.equals(directory)) {
      recordViolation("both %s and %s responded as %s".formatted(firstDirectory, directory, voter));
    }
  }
}
