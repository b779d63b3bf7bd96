package io.baton.spring.internal.role;

import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.spring.internal.role.RoleMethods.RoleMethod;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The objects whose {@code @OnActive} methods were called in one promotion. A prototype or a
 * refreshed bean has several objects, and the one that started its work must also stop it.
 * Thread-safe without a lock, because a refresh calls it while holding the lock of a bean.
 */
final class ActiveBeans {
  private final GroupRole.Participants all;
  private final Map<String, Object> objects = new ConcurrentHashMap<>();
  private final Set<String> refreshed = ConcurrentHashMap.newKeySet();

  ActiveBeans(GroupRole.Participants all) {
    this.all = all;
  }

  /** Calls a role method on its bean's object of this promotion. */
  void call(RoleMethod method, Object argument) {
    Object bound = objects.get(method.bean());
    Object target = bound != null ? bound : method.resolveBean();
    objects.put(method.bean(), target);
    method.call(target, argument);
  }

  /**
   * Notes that a refresh is destroying the bean. Returns whether the bean takes part in the role.
   */
  boolean markRefreshed(String bean) {
    boolean takesPart = all.onActive().stream().anyMatch(method -> method.bean().equals(bean));
    if (takesPart) {
      refreshed.add(bean);
    }
    return takesPart;
  }

  boolean anyRefreshed() {
    return !refreshed.isEmpty();
  }

  /** Calls the {@code @OnPassive} methods of the bean's object, and forgets that object. */
  void stop(String bean) {
    Object target = objects.remove(bean);
    for (int i = all.onPassive().size() - 1; i >= 0 && target != null; i--) {
      RoleMethod method = all.onPassive().get(i);
      if (method.bean().equals(bean)) {
        method.call(target, Cause.RESIGNED);
      }
    }
  }

  /** Calls the {@code @OnActive} methods of the new objects of the refreshed beans. */
  void restartRefreshed(Lease lease) {
    Set<String> beans = new HashSet<>(refreshed);
    beans.removeIf(bean -> !refreshed.remove(bean));
    beans.forEach(this::stop);
    for (RoleMethod method : all.onActive()) {
      if (beans.contains(method.bean())) {
        lease.assertHeld();
        call(method, lease);
      }
    }
  }
}
