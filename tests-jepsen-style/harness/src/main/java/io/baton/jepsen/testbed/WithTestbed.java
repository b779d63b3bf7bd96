package io.baton.jepsen.testbed;

import io.baton.jepsen.net.ProxyNetwork;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Passes a {@link Testbed} to each method of the class that has such a parameter, and closes it
 * afterwards. Every test gets its own, unless a {@code @BeforeAll} method has asked for one, which
 * the tests then share. The files of a failed test are kept.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ExtendWith(WithTestbed.Extension.class)
public @interface WithTestbed {
  /**
   * Returns whether to use a {@link ProxyNetwork}. It needs no privileges, and its faults take
   * effect in one step, but they apply only to the JVMs' connections to the coordinators.
   */
  boolean proxies() default false;

  /** Keeps the test bed in JUnit's store, which closes it with the test or the class. */
  final class Extension implements ParameterResolver, AfterEachCallback, AfterAllCallback {
    private static final ExtensionContext.Namespace NAMESPACE =
        ExtensionContext.Namespace.create(Testbed.class);

    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
      return ExtensionContextScope.TEST_METHOD;
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
      return parameter.getParameter().getType() == Testbed.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
      WithTestbed settings = context.getRequiredTestClass().getAnnotation(WithTestbed.class);
      boolean proxies = settings != null && settings.proxies();
      return context
          .getStore(NAMESPACE)
          .getOrComputeIfAbsent(
              Testbed.class, key -> proxies ? new Testbed(ProxyNetwork::new) : new Testbed());
    }

    @Override
    public void afterEach(ExtensionContext context) {
      if (context.getExecutionException().isPresent()) {
        Optional.ofNullable(context.getStore(NAMESPACE).get(Testbed.class, Testbed.class))
            .ifPresent(Testbed::keepFiles);
      }
    }

    @Override
    public void afterAll(ExtensionContext context) {
      afterEach(context);
    }
  }
}
