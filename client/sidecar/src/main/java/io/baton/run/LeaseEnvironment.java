package io.baton.run;

import io.baton.agent.Lease;
import java.util.LinkedHashMap;
import java.util.Map;

/** The environment variables that Baton adds for the command and its hooks. */
public final class LeaseEnvironment {
  private static final String GROUP = "BATON_GROUP";
  private static final String MEMBER = "BATON_MEMBER";
  private static final String EPOCH = "BATON_EPOCH";
  private static final String RESOURCE = "BATON_RESOURCE";
  private static final String EPOCH_FILE = "BATON_EPOCH_FILE";

  private final Map<String, String> variables = new LinkedHashMap<>();
  private final String group;
  private final long epoch;

  private LeaseEnvironment(RunSettings settings, long epoch) {
    this.group = settings.group();
    this.epoch = epoch;
    variables.put(GROUP, group);
    variables.put(MEMBER, settings.member());
    if (settings.epochFile() != null) {
      variables.put(EPOCH_FILE, settings.epochFile().toAbsolutePath().toString());
    }
    if (epoch != 0) {
      variables.put(EPOCH, Long.toString(epoch));
    }
  }

  /** Returns the variables of a member that holds no lease. */
  public static LeaseEnvironment passive(RunSettings settings) {
    return new LeaseEnvironment(settings, 0);
  }

  /** Returns the variables under a lease. */
  public static LeaseEnvironment of(RunSettings settings, Lease lease) {
    LeaseEnvironment environment = new LeaseEnvironment(settings, lease.epoch());
    environment.variables.put(RESOURCE, lease.resource());
    return environment;
  }

  public Map<String, String> variables() {
    return variables;
  }

  public String group() {
    return group;
  }

  /** Returns the lease's epoch, or 0 without a lease. */
  public long epoch() {
    return epoch;
  }
}
