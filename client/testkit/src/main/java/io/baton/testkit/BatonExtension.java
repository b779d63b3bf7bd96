package io.baton.testkit;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * A JUnit 5 extension that injects a {@link TestCluster} as a method parameter, and closes it
 * afterwards.
 *
 * <pre>
 * &#64;ExtendWith(BatonExtension.class)
 * class ReportsTest {
 *   &#64;Test
 *   void theOnlyMemberBecomesActive(TestCluster cluster) {
 *     cluster.createGroup("reports");
 *     cluster.agent("reports", "a").start();
 *     cluster.awaitActive("reports", "a");
 *   }
 * }
 * </pre>
 *
 * <p>Each test gets its own cluster, which it shares with its {@code @BeforeEach} and
 * {@code @AfterEach} methods. If a {@code @BeforeAll} method takes a cluster, all tests of the
 * class share that one.
 */
public final class BatonExtension implements ParameterResolver {
  private static final ExtensionContext.Namespace NAMESPACE =
      ExtensionContext.Namespace.create(BatonExtension.class);

  /**
   * Implements both interfaces, because JUnit before 5.13 closes only a {@code CloseableResource},
   * and later versions prefer {@code AutoCloseable}.
   */
  @SuppressWarnings("deprecation")
  private record ClusterResource(TestCluster cluster)
      implements ExtensionContext.Store.CloseableResource, AutoCloseable {
    @Override
    public void close() {
      cluster.close();
    }
  }

  /** Creates the extension. JUnit calls this constructor. */
  public BatonExtension() {}

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == TestCluster.class;
  }

  @Override
  public TestCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return context
        .getStore(NAMESPACE)
        .getOrComputeIfAbsent(
            ClusterResource.class,
            key -> new ClusterResource(TestCluster.start()),
            ClusterResource.class)
        .cluster();
  }
}
