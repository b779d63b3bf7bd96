import io.baton.agent.ActiveMember;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.agent.replication.ReplicaStatus;
import io.baton.agent.replication.ReplicatedService;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Runs a primary with a synchronous standby. Both have every write, and each step adds some. */
final class ReplicaFeature implements Feature {
  private final List<Copy> copies = List.of(new Copy(), new Copy());
  private volatile long offset = 100;

  @Override
  public void join(Members members) throws Exception {
    for (int i = 0; i < copies.size(); i++) {
      Copy copy = copies.get(i);
      members.member("db", "db-" + (i + 1)).listener(copy).replicatedService(copy).start();
    }
    Members.await(
        "a synchronous standby", () -> copies.stream().anyMatch(copy -> copy.hasSynchronous));
  }

  @Override
  public void step(int number) {
    offset = 1_000L * number;
  }

  private final class Copy implements RoleListener, ReplicatedService {
    private volatile boolean primary;
    private volatile boolean following;
    private volatile boolean hasSynchronous;
    private volatile Set<String> standbys = Set.of();

    @Override
    public void onActive(Lease lease) {
      primary = true;
    }

    @Override
    public void onPassive(Cause cause) {
      primary = false;
    }

    @Override
    public ReplicaStatus probe() {
      long now = offset;
      Map<String, Long> offsets = standbys.stream().collect(Collectors.toMap(id -> id, id -> now));
      return primary
          ? ReplicaStatus.primary("data", now, offsets)
          : ReplicaStatus.replica("data", now, following);
    }

    @Override
    public void follow(ActiveMember newPrimary) {
      following = true;
    }

    @Override
    public void demoteUnexpectedPrimary() {
      primary = false;
    }

    @Override
    public void setStandbys(Set<String> all, Set<String> synchronous) {
      standbys = Set.copyOf(all);
      hasSynchronous = !synchronous.isEmpty();
    }

    @Override
    public boolean supportsSynchronousReplication() {
      return true;
    }

    @Override
    public Duration probeInterval() {
      return Duration.ofMillis(200);
    }
  }
}
