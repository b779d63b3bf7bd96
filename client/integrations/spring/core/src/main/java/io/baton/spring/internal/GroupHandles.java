package io.baton.spring.internal;

import io.baton.agent.Agent;
import io.baton.agent.GroupHandle;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Set;

/** Gets a group's handle from the application's {@code Agent} bean, which can be a mock. */
public final class GroupHandles {
  private GroupHandles() {}

  /**
   * Returns the handle. A mock that was written for an earlier release has none, so it gets the
   * interface's default handle, which calls the methods that such a mock stubs.
   */
  public static GroupHandle of(Agent agent, String group) {
    GroupHandle handle = agent.group(group);
    if (handle != null) {
      return handle;
    }
    InvocationHandler defaults =
        (proxy, method, arguments) -> {
          try {
            return switch (method.getName()) {
              case "group" -> InvocationHandler.invokeDefault(proxy, method, arguments);
              case "groups" -> Set.of(group);
              default -> method.invoke(agent, arguments);
            };
          } catch (InvocationTargetException e) {
            throw e.getTargetException();
          }
        };
    Class<?>[] types = {Agent.class};
    return ((Agent) Proxy.newProxyInstance(Agent.class.getClassLoader(), types, defaults))
        .group(group);
  }
}
