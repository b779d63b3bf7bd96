package io.baton.run.api;

import io.baton.run.api.http.ApiError;
import io.baton.run.api.http.Exchange;
import io.baton.run.api.http.Refusal;
import io.baton.run.api.http.SocketServer;
import io.baton.run.os.ThisProcess;
import io.baton.run.os.UnixSocket;
import java.util.Optional;
import java.util.function.Consumer;

/** Identifies callers, checks their permissions, and passes their requests on by path. */
final class Router {
  private static final String LOCKS = "/v1/locks/";
  private static final String JOBS = "/v1/jobs/";
  private static final String GRANTS = "/v1/grants/";

  private final int ownUid = ThisProcess.uid();
  private final CommandProcesses processes;
  private final GrantRoutes grants;
  private final StatusRoutes status;
  private final Consumer<String> setNotReadyReason;

  Router(
      CommandProcesses processes,
      GrantRoutes grants,
      StatusRoutes status,
      Consumer<String> setNotReadyReason) {
    this.processes = processes;
    this.grants = grants;
    this.status = status;
    this.setNotReadyReason = setNotReadyReason;
  }

  /** Identifies the process right after it has connected, before its PID can be reused. */
  SocketServer.Caller identify(UnixSocket.Peer peer) {
    Optional<Holder> holder = processes.find(peer.pid());
    return new SocketServer.Caller() {
      @Override
      public boolean isCommand() {
        return holder.isPresent();
      }

      @Override
      public void serve(Exchange exchange) {
        try {
          route(exchange, peer, holder);
        } catch (Refusal refusal) {
          exchange.refuse(refusal);
        } catch (IllegalArgumentException invalidName) {
          exchange.refuse(ApiError.BAD_REQUEST.because(String.valueOf(invalidName.getMessage())));
        }
      }
    };
  }

  private void route(Exchange exchange, UnixSocket.Peer peer, Optional<Holder> holder)
      throws Refusal {
    if (holder.isEmpty() && peer.uid() != ownUid && peer.uid() != 0) {
      throw ApiError.FORBIDDEN.because("only the command, its supervisor's user and root may call");
    }
    String path = exchange.request().path();
    if (path.equals("/v1/status")) {
      status.status(exchange);
    } else if (path.equals("/v1/watch")) {
      status.watch(exchange);
    } else if (path.equals("/v1/active")) {
      grants.active(exchange, require(holder, peer));
    } else if (path.startsWith(LOCKS)) {
      grants.lock(exchange, require(holder, peer), path.substring(LOCKS.length()));
    } else if (path.startsWith(JOBS)) {
      grants.job(exchange, require(holder, peer), path.substring(JOBS.length()));
    } else if (isAboutGrant(path, "/heartbeat")) {
      var _ = require(holder, peer);
      grants.heartbeat(exchange, grantId(path));
    } else if (isAboutGrant(path, "/stack")) {
      var _ = require(holder, peer);
      grants.stack(exchange, grantId(path));
    } else if (isAboutGrant(path, "/drain")) {
      var _ = require(holder, peer);
      grants.drain(exchange, grantId(path));
    } else if (isAboutGrant(path, "/release")) {
      var _ = require(holder, peer);
      grants.release(exchange, grantId(path));
    } else if (path.equals("/v1/readiness")) {
      var _ = require(holder, peer);
      readiness(exchange);
    } else {
      throw ApiError.NOT_FOUND.because(
          "the paths below /v1/ are active, locks/NAME, jobs/NAME, grants/ID/heartbeat,"
              + " grants/ID/stack, grants/ID/drain, grants/ID/release, status, watch and readiness");
    }
  }

  private static boolean isAboutGrant(String path, String action) {
    return path.startsWith(GRANTS)
        && path.endsWith(action)
        && path.length() > GRANTS.length() + action.length();
  }

  private static String grantId(String path) {
    return path.substring(GRANTS.length(), path.lastIndexOf('/'));
  }

  private static Holder require(Optional<Holder> holder, UnixSocket.Peer peer) throws Refusal {
    return holder.orElseThrow(() ->
        ApiError.FORBIDDEN.because(
            "process "
                + peer.pid()
                + " does not belong to the command of this baton run, or /proc hides it; only"
                + " status and watch are open to other processes"));
  }

  private void readiness(Exchange exchange) throws Refusal {
    Parameters parameters = new Parameters(exchange.request(), "PUT", "ready", "reason");
    boolean ready =
        parameters.flag("ready").orElseThrow(() -> Parameters.invalid("ready", "is missing"));
    String reason =
        parameters
            .text("reason")
            .filter(text -> !text.isEmpty())
            .orElse("the program is not ready");
    setNotReadyReason.accept(ready ? "" : reason);
    exchange.respondNoContent();
  }
}
