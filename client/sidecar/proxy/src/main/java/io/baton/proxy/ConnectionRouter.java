package io.baton.proxy;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Where all connections of a port go. While nobody is active those that come wait, and those that
 * are there go on: whoever stops in good order answers them first. They are cut when the next one
 * is active. Guarded by itself.
 */
final class ConnectionRouter {
  /** One connection; neither call blocks. */
  interface Visitor {
    /** Goes there now. */
    void lead(ActiveBackend target);

    /** Ends: where it went, nobody is active any more. */
    void cut();
  }

  private final Set<Visitor> waiting = new LinkedHashSet<>();
  private final Map<Visitor, ActiveBackend> led = new LinkedHashMap<>();
  private @Nullable ActiveBackend present;

  /** Is led at once, or as soon as somebody is active. */
  synchronized void arrive(Visitor visitor) {
    ActiveBackend target = present;
    if (target == null) {
      waiting.add(visitor);
    } else {
      lead(visitor, target);
    }
  }

  private void lead(Visitor visitor, ActiveBackend target) {
    led.put(visitor, target);
    visitor.lead(target);
  }

  /** Whether that one is active now. */
  synchronized boolean leadsTo(ActiveBackend target) {
    return target.equals(present);
  }

  synchronized void leave(Visitor visitor) {
    waiting.remove(visitor);
    led.remove(visitor);
  }

  /** Empty: nobody is active. */
  synchronized void changed(Optional<ActiveBackend> next) {
    present = next.orElse(null);
    if (next.isPresent()) {
      ActiveBackend target = next.get();
      List<Visitor> outdated = new ArrayList<>(led.keySet());
      outdated.removeIf(visitor -> Objects.equals(led.get(visitor), target));
      outdated.forEach(led::remove);
      outdated.forEach(Visitor::cut);
      List<Visitor> patient = List.copyOf(waiting);
      waiting.clear();
      patient.forEach(visitor -> lead(visitor, target));
    }
  }
}
