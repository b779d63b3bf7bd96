package io.baton.testkit;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives JUnit 5's tests a {@link TestCluster} as a parameter. Each test has its own, the same in
 * its {@code @BeforeEach} and {@code @AfterEach}; one that a {@code @BeforeAll} asks for serves the
 * whole class. It is closed afterwards.
 */
public final class BatonExtension implements ParameterResolver {
  private static final ExtensionContext.Namespace OURS =
      ExtensionContext.Namespace.create(BatonExtension.class);

  /** Before 5.13 JUnit closes only the one kind, and since then prefers the other. */
  @SuppressWarnings("deprecation")
  private record Kept(TestCluster cluster)
      implements ExtensionContext.Store.CloseableResource, AutoCloseable {
    @Override
    public void close() {
      cluster.close();
    }
  }

  /** For JUnit. */
  public BatonExtension() {}

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == TestCluster.class;
  }

  @Override
  public TestCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return context
        .getStore(OURS)
        .getOrComputeIfAbsent(Kept.class, key -> new Kept(TestCluster.start()), Kept.class)
        .cluster();
  }
}
