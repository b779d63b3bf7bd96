package io.baton.agent;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.baton.agent.replication.ReplicaOperations;
import io.baton.connection.internal.AddressSelector;
import io.baton.files.internal.LeaseFormulas;
import io.baton.testing.Tier;

/** Enforces the allowed dependencies between the agent's packages. */
@AnalyzeClasses(packages = "io.baton.agent", importOptions = DoNotIncludeTests.class)
@ArchTag(Tier.SLOW)
class LayersTest {
  @ArchTest
  static final ArchRule protocolIsPure =
      classes()
          .that()
          .resideInAPackage("io.baton.agent.internal.protocol..")
          .should()
          .onlyDependOnClassesThat(
              resideInAnyPackage(
                      "io.baton.agent.internal.protocol..",
                      "io.baton.files.internal.fitness",
                      "java.lang..",
                      "java.util..",
                      "org.jspecify..")
                  .or(
                      belongToAnyOf(
                          ActiveMember.class,
                          LeaseFormulas.class,
                          AddressSelector.class,
                          AgentProblem.class,
                          ProblemCode.class,
                          Cause.class,
                          Readiness.class,
                          ReplicaOperations.Kind.class)));

  @ArchTest
  static final ArchRule protocolHasNoClockAndNoThreads =
      noClasses()
          .that()
          .resideInAnyPackage("io.baton.agent.internal.protocol..", "io.baton.agent.internal.local")
          .should()
          .callMethod(System.class, "nanoTime")
          .orShould()
          .callMethod(System.class, "currentTimeMillis")
          .orShould()
          .dependOnClassesThat()
          .resideInAPackage("java.util.concurrent..")
          .orShould()
          .dependOnClassesThat()
          .haveFullyQualifiedName("java.lang.Thread");

  @ArchTest
  static final ArchRule noInternalPackageDependsOnTheWiring =
      noClasses()
          .that()
          .resideInAPackage("io.baton.agent.internal..")
          .and()
          .resideOutsideOfPackage("io.baton.agent.internal.runtime")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.baton.agent.internal.runtime");

  @ArchTest
  static final ArchRule internalPackagesHaveNoCycles =
      slices().matching("io.baton.agent.internal.(*)..").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule onlyTheMetricsPackageUsesMicrometer =
      noClasses()
          .that()
          .resideOutsideOfPackage("io.baton.agent.metrics")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.micrometer..", "io.baton.agent.metrics");

  @ArchTest
  static final ArchRule publicApiDoesNotDependOnGrpc =
      noClasses()
          .that()
          .resideInAnyPackage("io.baton.agent", "io.baton.agent.watch")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.grpc..", "io.baton.proto..", "com.google..");
}
