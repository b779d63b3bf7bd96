package io.baton.jepsen.payments;

import io.baton.jepsen.server.SqlServer;
import io.baton.jepsen.spring.SpringCompiler;
import io.baton.jepsen.testbed.Testbed;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A coordinator, a group with the default settings, and two instances that have not started yet.
 * The only properties of Baton that they set are the endpoints and the group.
 */
record PaymentService(Orders orders, Instance a, Instance b) {
  private static final String SOURCE = "PaymentsApplication.java";

  static PaymentService prepare(Testbed testbed, SqlServer database) throws Exception {
    testbed.startCluster(1);
    testbed.shell().run("baton group create payments");
    Path program = Files.createDirectory(testbed.directory().resolve("program"));
    try (InputStream source = PaymentService.class.getResourceAsStream(SOURCE)) {
      Files.copy(source, program.resolve(SOURCE));
    }
    List<String> command =
        List.of(
            System.getProperty("java.home") + "/bin/java",
            "-Xmx256m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            SpringCompiler.compileWithJpa(program, "boot-3", List.of(SOURCE)),
            "trial.PaymentsApplication",
            "--baton.endpoints=" + String.join(",", testbed.cluster().endpoints()),
            "--baton.group=payments",
            "--spring.datasource.url=" + database.url());
    return new PaymentService(
        testbed.closeAfterwards(new Orders(database)),
        new Instance(testbed.machine("a"), command),
        new Instance(testbed.machine("b"), command));
  }

  List<Instance> instances() {
    return List.of(a, b);
  }

  Instance otherThan(Instance instance) {
    return instance.equals(a) ? b : a;
  }
}
