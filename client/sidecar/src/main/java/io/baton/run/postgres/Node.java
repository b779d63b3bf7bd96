package io.baton.run.postgres;

import io.baton.run.postgres.io.Programs;
import io.baton.run.postgres.io.Request;
import io.baton.run.recipe.ProgramRunner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The parts of one member that all actions use. The check action finds its paths. */
final class Node {
  final DataDirectory data;
  final Programs programs;
  final Configuration configuration;
  final ServerProcesses processes;
  final LocalServer server;
  final DataIdentity identity;
  final PromotionGate gate;
  final UnloggedTables unlogged;
  final DatabaseFiles files;
  final WalSpool spool;
  final WalArchive archive;
  final ReplicationRole role;
  final Reloader reloader;
  final LocalWal localWal;

  Node(
      Path bin,
      Path directory,
      Path userFile,
      List<String> command,
      Request request,
      ProgramRunner runner) {
    data = new DataDirectory(directory);
    programs = new Programs(bin, request.environment(), runner);
    configuration = new Configuration(data, programs, command, userFile);
    processes = new ServerProcesses(data);
    server = new LocalServer(processes, programs);
    identity = new DataIdentity(data, programs);
    gate = new PromotionGate(data, configuration);
    unlogged = new UnloggedTables(data);
    files = new DatabaseFiles(data);
    spool = new WalSpool(data);
    archive = new WalArchive(data, programs, configuration, spool);
    role = new ReplicationRole(request, programs);
    reloader = new Reloader(data, configuration, server);
    localWal = new LocalWal(data, configuration, processes, identity);
  }

  /**
   * Runs the stopped server in single-user mode, as a primary without clients. It completes a crash
   * recovery, records its settings in {@code pg_control}, and writes a shutdown checkpoint. It
   * removes no WAL.
   */
  ProgramRunner.Result writeShutdownCheckpoint() throws IOException, InterruptedException {
    configuration.writeInitial();
    List<String> command = programs.command("postgres", "--single");
    command.addAll(configuration.arguments(Map.of()));
    command.addAll(List.of("-c", "wal_keep_size=1TB", "template1"));
    gate.removeSignal();
    try {
      return programs.run(command, Map.of());
    } finally {
      gate.keepSignal();
    }
  }
}
