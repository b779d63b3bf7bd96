package io.baton.coordinator;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.baton.coordinator.state.spec.ReplayRule;
import io.baton.files.internal.GroupKey;
import io.baton.files.internal.HttpOptions;
import io.baton.files.internal.LeaseFormulas;
import io.baton.files.internal.SettingTree;
import io.baton.files.internal.UrlPasswords;
import io.baton.testing.Tier;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Enforces the package dependencies that docs/internals/architecture.md describes. */
@AnalyzeClasses(
    packages = "io.baton.coordinator",
    importOptions = {ImportOption.DoNotIncludeTests.class, LayeringTest.WithoutFixtures.class})
@ArchTag(Tier.SLOW)
class LayeringTest {
  private static final String ROOT = "io.baton.coordinator";

  /** Leaves out the jar with the core's tests. */
  static final class WithoutFixtures implements ImportOption {
    @Override
    public boolean includes(Location location) {
      return !location.contains("-tests.jar");
    }
  }

  @ArchTest
  static final ArchRule stateDependsOnlyOnItself =
      classes()
          .that()
          .resideInAPackage(ROOT + ".state..")
          .should()
          .onlyDependOnClassesThat(
              resideInAnyPackage(
                      ROOT + ".state..",
                      "io.baton.files.internal.fitness",
                      "java.lang..",
                      "java.math",
                      "java.util..",
                      "org.jspecify.annotations")
                  .or(
                      belongToAnyOf(
                          GroupKey.class,
                          HttpOptions.class,
                          SettingTree.class,
                          UrlPasswords.class)));

  @ArchTest
  static final ArchRule stateStartsNoThread =
      noClasses()
          .that()
          .resideInAPackage(ROOT + ".state..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("java.util.concurrent..");

  /** The mutable state, whose {@code void} methods change it. */
  private static final String MUTABLE = "ClusterState|Group|Session|AccountUsage|\\w+Table";

  /** The classes that apply events. {@code ScheduleChanges} is only a record. */
  private static final String APPLIERS = "EventApplier|(?!Schedule)\\w+Changes";

  private static final String WRITERS =
      String.join("|", MUTABLE, APPLIERS, "StateMachine|FailoverCounter|StateImage|StateRestorer");

  /** Some mutators are public, because jobs, locks and replicas have their own packages. */
  @ArchTest
  static final ArchRule onlyEventsChangeTheState =
      noClasses()
          .that()
          .haveNameNotMatching(inState(WRITERS))
          .should()
          .accessTargetWhere(describe("the target changes the state", LayeringTest::changesState));

  private static boolean changesState(JavaAccess<?> access) {
    String owner = access.getTargetOwner().getName();
    return owner.matches(inState(APPLIERS))
        || (owner.matches(inState(MUTABLE))
            && !access.getName().equals("<init>")
            && access.getTarget() instanceof CodeUnitAccessTarget method
            && method.getRawReturnType().isEquivalentTo(void.class));
  }

  /** Returns a pattern for the named classes below {@code state}, and their nested classes. */
  private static String inState(String names) {
    return ROOT + "\\.state\\.(\\w+\\.)?(" + names + ")(\\$.*)?";
  }

  /** A leader serves at no level that lacks one of these rules, so only a replay can tell. */
  @ArchTest
  static final ArchRule replayRulesStayInState =
      noClasses()
          .that()
          .resideOutsideOfPackage(ROOT + ".state..")
          .should()
          .dependOnClassesThat()
          .belongToAnyOf(ReplayRule.class);

  /** The classes that raise, store or report the level, or keep a newer command out of the log. */
  private static final String LEVEL_READERS =
      String.join(
          "|",
          "CoordinatorCore|FeatureLevelUpgrade|CoordinatorChanges|CoreThreadQueries",
          "ExpiryScanner|AgentConnection|EntityCodec|StateDigest",
          "ClusterQueries|CoordinatorStats|BackupFormatter");

  /** Otherwise a comparison of numbers could bring a replay rule back. */
  @ArchTest
  static final ArchRule fewClassesReadTheLevel =
      noClasses()
          .that()
          .resideOutsideOfPackage(ROOT + ".state..")
          .and()
          .haveNameNotMatching(".*\\.(" + LEVEL_READERS + ")(\\$.*)?")
          .should()
          .accessTargetWhere(describe("the target is a feature level", LayeringTest::readsLevel));

  private static boolean readsLevel(JavaAccess<?> access) {
    return access.getTargetOwner().getName().startsWith(ROOT + ".state.")
        && access.getName().matches("featureLevel|neededLevel");
  }

  @ArchTest
  static final ArchRule serviceDependsOnlyOnState =
      classes()
          .that()
          .resideInAPackage(ROOT + ".service..")
          .should()
          .onlyDependOnClassesThat(
              resideInAnyPackage(
                      ROOT + ".service..", ROOT + ".state..", "java..", "org.jspecify.annotations")
                  .or(belongToAnyOf(LeaseFormulas.class)));

  @ArchTest static final ArchRule rpcDependsOnNoOtherAdapter = adapter("rpc");

  @ArchTest static final ArchRule opsDependsOnNoOtherAdapter = adapter("ops");

  @ArchTest static final ArchRule metricsDependsOnNoOtherAdapter = adapter("metrics");

  @ArchTest static final ArchRule uiIsAClientOfTheApi = adapter("ui", "rpc");

  @ArchTest static final ArchRule raftDependsOnNoOtherAdapter = adapter("raft", "codec", "disk");

  @ArchTest
  static final ArchRule storageDependsOnNoOtherAdapter = adapter("storage", "codec", "disk");

  @ArchTest
  static final ArchRule conditionReadsOtherAdapters =
      adapter("condition", "rpc", "raft", "disk", "backup", "config");

  @ArchTest static final ArchRule configDependsOnNoAdapter = adapter("config");

  @ArchTest static final ArchRule securityDependsOnNoAdapter = adapter("security");

  @ArchTest static final ArchRule logsDependOnNoAdapter = adapter("logs");

  @ArchTest static final ArchRule hookDependsOnNoOtherAdapter = adapter("hook", "config");

  /**
   * Returns a rule that the named adapter does not depend on the assembly of the server or on
   * another adapter, except for the given helper packages.
   */
  private static ArchRule adapter(String name, String... helpers) {
    String[] forbidden =
        Stream.of(
                "rpc",
                "ops",
                "ui",
                "metrics",
                "raft",
                "storage",
                "config",
                "codec",
                "disk",
                "backup",
                "condition")
            .filter(other -> !other.equals(name))
            .filter(other -> !List.of(helpers).contains(other))
            .map(other -> ROOT + "." + other + "..")
            .toArray(String[]::new);
    return noClasses()
        .that()
        .resideInAPackage(ROOT + "." + name + "..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(forbidden)
        .orShould()
        .dependOnClassesThat()
        .resideInAnyPackage(ROOT, ROOT + ".launch", ROOT + ".process", ROOT + ".wiring")
        .allowEmptyShould(true);
  }

  @ArchTest static final ArchRule ratisStaysInRaft = usedOnlyIn("org.apache.ratis..", "raft");

  /** A direct dependency on Micrometer would load it at startup instead of at the first scrape. */
  @ArchTest static final ArchRule micrometerStaysBehindMeters = usedOnlyIn("io.micrometer..");

  @ArchTest static final ArchRule rocksStaysInStorage = usedOnlyIn("org.rocksdb..", "storage");

  @ArchTest static final ArchRule yamlStaysInConfig = usedOnlyIn("org.snakeyaml..", "config");

  @ArchTest
  static final ArchRule protobufStaysAtTheEdges =
      usedOnlyIn("com.google.protobuf..", "rpc", "ui", "raft", "storage", "codec", "condition");

  @ArchTest
  static final ArchRule wireTypesStayInRpc =
      usedOnlyIn("io.baton.proto..", "rpc", "ui", "condition");

  private static ArchRule usedOnlyIn(String library, String... packages) {
    String[] allowed =
        Stream.concat(
                Arrays.stream(packages).map(p -> ROOT + "." + p + ".."),
                Stream.of("io.baton.proto..", "io.baton.disk..", "io.baton.internal.."))
            .toArray(String[]::new);
    return noClasses()
        .that()
        .resideInAPackage(ROOT + "..")
        .and()
        .resideOutsideOfPackages(allowed)
        .should()
        .dependOnClassesThat()
        .resideInAPackage(library);
  }
}
