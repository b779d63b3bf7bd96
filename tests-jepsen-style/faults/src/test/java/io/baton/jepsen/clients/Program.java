package io.baton.jepsen.clients;

import static io.baton.jepsen.clients.Languages.source;
import static io.baton.jepsen.clients.Languages.tool;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A real program that holds the role, takes a lock, runs a job, and writes a {@link WorkLog}. */
enum Program {
  GUNICORN,
  GUNICORN_PRELOAD,
  /** Celery beat and a prefork worker. They need a broker. */
  CELERY,
  NODE,
  GO;

  private static final String GUNICORN_SCRIPT =
      "exec \"$0\" -w 4 --max-requests 20 --max-requests-jitter 10 --no-control-socket"
          + " -b \"$HOST:$PORT\" \"$@\" app:app";
  private static final String CELERY_SCRIPT =
      "\"$0\" -A tasks worker -c 2 --without-gossip --without-mingle --without-heartbeat &"
          + " exec \"$0\" -A tasks beat --scheduler baton_celery:Scheduler";

  /** Returns the programs whose names match the system property {@code programs}, or else all. */
  static List<Program> selected() {
    String pattern = System.getProperty("programs", ".*");
    List<Program> all = Stream.of(values()).filter(each -> each.name().matches(pattern)).toList();
    if (all.isEmpty()) {
      throw new IllegalArgumentException("no program matches " + pattern);
    }
    return all;
  }

  /** Returns the command, and builds the program in the directory if necessary. */
  List<String> command(Path directory) {
    String config = "--config=" + source("python/tests/gunicorn_conf.py");
    return switch (this) {
      case GUNICORN -> List.of("sh", "-c", GUNICORN_SCRIPT, tool("gunicorn"), config);
      case GUNICORN_PRELOAD ->
          List.of("sh", "-c", GUNICORN_SCRIPT, tool("gunicorn"), config, "--preload");
      case CELERY -> List.of("sh", "-c", CELERY_SCRIPT, tool("celery"));
      case NODE -> List.of(tool("node"), source("node/tests/service.mjs").toString());
      case GO -> {
        Path service = directory.resolve("service");
        Languages.go("build", "-o", service.toString(), "./internal/service");
        yield List.of(service.toString());
      }
    };
  }

  boolean servesHttp() {
    return this != CELERY;
  }

  String groupName() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
