package io.baton.jepsen.bench;

import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.GetGroupRequest;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The baseline for the cost of a gRPC command-line client: a JVM that makes a single call. Like the
 * Baton CLI, it uses an AppCDS archive.
 */
public final class SingleCallMain {
  private SingleCallMain() {}

  /** Makes the call. The only argument is the server's address. */
  public static void main(String[] arguments) {
    ManagedChannel channel = GrpcCalls.channel(arguments[0]);
    var unused =
        AdminServiceGrpc.newBlockingStub(channel).getGroup(GetGroupRequest.getDefaultInstance());
    channel.shutdownNow();
  }

  /**
   * Measures the CPU time of this program.
   *
   * @param directory the directory for the AppCDS archive, and for a jar of this program, because
   *     an archive only holds classes from jars
   */
  public static double cpuSeconds(Path directory, String server)
      throws IOException, InterruptedException {
    Path ownJar = directory.resolve("one-call.jar");
    try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(ownJar))) {
      for (Class<?> part : List.of(SingleCallMain.class, GrpcCalls.class)) {
        String name = part.getName().replace('.', '/') + ".class";
        jar.putNextEntry(new JarEntry(name));
        jar.write(part.getResourceAsStream("/" + name).readAllBytes());
      }
    }
    String libraries =
        Stream.of(System.getProperty("java.class.path").split(":"))
            .filter(entry -> entry.endsWith(".jar"))
            .collect(Collectors.joining(":"));
    String archive = directory.resolve("one-call.jsa").toString();
    List<String> commandLine =
        new ArrayList<>(
            List.of(
                ServerProcesses.java(),
                "-XX:ArchiveClassesAtExit=" + archive,
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dio.grpc.netty.shaded.io.netty.transport.noNative=true",
                "-cp",
                ownJar + ":" + libraries,
                SingleCallMain.class.getName(),
                server));
    int unused = CommandCost.start(commandLine).process().waitFor();
    commandLine.set(1, "-XX:SharedArchiveFile=" + archive);
    return CommandCost.cpuSeconds(commandLine);
  }
}
