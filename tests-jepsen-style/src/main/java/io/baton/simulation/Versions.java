package io.baton.simulation;

import io.baton.coordinator.service.Refusal;
import io.baton.coordinator.service.ReplyTo;
import io.baton.coordinator.state.Actor;
import io.baton.coordinator.state.ClusterCommand;
import io.baton.coordinator.state.Command;
import io.baton.coordinator.state.FeatureLevel;
import io.baton.coordinator.state.GroupSpec;
import io.baton.coordinator.state.Outcome;
import io.baton.coordinator.state.Request;
import io.baton.coordinator.state.Round;
import io.baton.coordinator.state.Setting;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Which version each process is of, and who changes that: coordinators and agents are replaced one
 * by one, some go back, and the cluster's feature level is raised once every coordinator knows the
 * next. An old process is a new one that is never told of what is new, which is what {@link
 * OldOnesUnderstand} looks at.
 *
 * <p>Drawn apart from all else, so that a seed plays the same faults with any of its plans.
 */
final class Versions {
  private static final long OFTEN = 12 * Scheduler.SECOND;

  /** How a world begins, and what becomes of it. */
  private enum UpgradePlan {
    /** Everything is old, and stays so. */
    OLD,
    /** Founded by new ones. */
    NEW,
    /** Founded by old ones, and upgraded. */
    UPGRADED
  }

  private final World world;
  private final SplittableRandom random;
  private final UpgradePlan plan;
  private final OldOnesUnderstand understood = new OldOnesUnderstand();
  private final Set<String> upgraded = new HashSet<>();
  private boolean raising;
  private boolean over;

  Versions(World world, Scenario scenario, long seed) {
    this.world = world;
    this.random = new SplittableRandom(seed ^ 0x5deece66dL);
    boolean mixed = scenario.shapes() == Shapes.ANY;
    UpgradePlan drawn = UpgradePlan.values()[random.nextInt(UpgradePlan.values().length)];
    UpgradePlan usual = mixed ? drawn : UpgradePlan.OLD;
    this.plan = scenario.usesLocks() ? UpgradePlan.NEW : usual;
    this.raising = plan == UpgradePlan.NEW;
  }

  Invariant invariant() {
    return understood;
  }

  /** The highest feature level that a process knows. */
  private int known(String id) {
    return plan == UpgradePlan.NEW || upgraded.contains(id)
        ? FeatureLevel.LATEST
        : FeatureLevel.FIRST;
  }

  /** A new cluster's first commands: it begins at the highest level that its founders know. */
  List<Command> founding(ClusterCommand.Found found) {
    int level = FeatureLevel.LATEST;
    return plan == UpgradePlan.NEW
        ? List.of(found, new ClusterCommand.RaiseLevel(level, FeatureLevel.version(level)))
        : List.of(found);
  }

  void applying(SimCoordinator coordinator, Round round) {
    understood.applying(coordinator, known(coordinator.id()), round);
  }

  void installing(SimCoordinator coordinator) {
    understood.installing(coordinator, known(coordinator.id()), coordinator.state());
  }

  /** Whether an agent says that it comes back when it is closed; an old one can't. */
  boolean comesBack(String agent) {
    return known(agent) > FeatureLevel.FIRST && random.nextInt(3) > 0;
  }

  /** What a group says of its settings; nothing where a coordinator may not know them yet. */
  GroupSpec settings(GroupSpec spec) {
    boolean raised =
        world.coordinators().stream()
            .anyMatch(c -> c.state().cluster().featureLevel() > FeatureLevel.FIRST);
    if (!raised) {
      return spec;
    }
    Map<Setting, Long> said = new EnumMap<>(Setting.class);
    for (Setting setting : Setting.values()) {
      if (setting.isFor(spec.mode()) && (setting == Setting.SPREAD || random.nextBoolean())) {
        said.put(setting, drawn(setting));
      }
    }
    return spec.withSettings(said);
  }

  private long drawn(Setting setting) {
    return switch (setting) {
      case SPREAD -> 2 + random.nextInt(2);
      case HISTORY -> 3_600_000;
      default -> random.nextInt(5_000);
    };
  }

  // ------------------------------------------------------------------ what changes

  void begin() {
    if (plan == UpgradePlan.UPGRADED) {
      later();
    }
  }

  private void later() {
    world
        .scheduler()
        .after(
            random.nextLong(OFTEN),
            () -> {
              if (!over) {
                change();
                later();
              }
            });
  }

  /** Faults are over: whoever is being replaced comes back, and nobody else goes. */
  void stop() {
    over = true;
  }

  private void change() {
    SimCoordinator coordinator =
        world.coordinators().get(random.nextInt(world.coordinators().size()));
    SimAgent agent = world.agents().get(random.nextInt(world.agents().size() / 2));
    boolean back = !raising && random.nextInt(4) == 0;
    if (random.nextBoolean()) {
      replace(agent.id(), agent, back);
    } else if (upgraded.contains(coordinator.id()) == back) {
      replace(coordinator.id(), coordinator, back);
    } else if (world.coordinators().stream().allMatch(c -> upgraded.contains(c.id()))) {
      raise();
    }
  }

  private void replace(String id, Machine machine, boolean back) {
    if (!machine.life().alive()) {
      return;
    }
    world.trace(id, () -> back ? "goes back to the old version" : "is upgraded");
    world.covered(back ? Case.WENT_BACK : Case.UPGRADED);
    machine.crash();
    if (back) {
      upgraded.remove(id);
    } else {
      upgraded.add(id);
    }
    world.scheduler().after(random.nextLong(2 * Scheduler.SECOND), machine::restart);
  }

  /** From now on there is no way back, whether this is heard of or not. */
  private void raise() {
    SimCoordinator leader = world.raft().leader();
    if (leader == null
        || !leader.life().running()
        || leader.state().cluster().featureLevel() == FeatureLevel.LATEST) {
      return;
    }
    raising = true;
    int level = FeatureLevel.LATEST;
    Command raise = new ClusterCommand.RaiseLevel(level, FeatureLevel.version(level));
    Request request = new Request(null, new Actor("upgrade", ""), raise);
    leader.act(() -> leader.api().submit(request, new Raised()));
  }

  private final class Raised implements ReplyTo<Outcome> {
    @Override
    public void answer(Outcome outcome) {
      world.covered(Case.LEVEL_RAISED, outcome instanceof Outcome.Applied);
    }

    @Override
    public void refuse(Refusal why) {}
  }
}
