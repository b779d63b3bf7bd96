package io.baton.fence.servlet;

import io.baton.fence.EpochGate;
import io.baton.fence.EpochHeader;
import io.baton.fence.FencedException;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Enumeration;
import java.util.OptionalLong;

/**
 * A servlet filter that serves a request only if its {@link EpochHeader} has the newest epoch of a
 * resource. The filter responds with 428 if the epoch is missing, with 400 if it is malformed, and
 * with 412 if the gate refuses it, usually because a newer epoch has superseded it.
 *
 * <pre>{@code
 * Filter filter = new EpochFilter(EpochGate.inFile("scheduler", Path.of("/var/lib/app/epoch")));
 * }</pre>
 *
 * <p>A request with a newer epoch waits until the requests of the previous epoch have returned from
 * the filter chain. It does not wait for asynchronous work that a servlet continues afterwards. A
 * request with a slow or incomplete body blocks the newer epoch until the server's read timeout.
 *
 * <p>This class is thread-safe.
 */
public final class EpochFilter implements Filter {
  private static final int PRECONDITION_REQUIRED = 428;

  private final EpochGate gate;

  /** Creates a filter that runs each request inside the given gate. */
  public EpochFilter(EpochGate gate) {
    this.gate = gate;
  }

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    HttpServletResponse httpResponse = (HttpServletResponse) response;
    OptionalLong epoch;
    try {
      epoch = epoch((HttpServletRequest) request);
    } catch (IllegalArgumentException e) {
      httpResponse.sendError(HttpServletResponse.SC_BAD_REQUEST, e.getMessage());
      return;
    }
    if (epoch.isEmpty()) {
      httpResponse.sendError(
          PRECONDITION_REQUIRED,
          "the " + EpochHeader.NAME + " header must contain the epoch of " + gate.resource());
      return;
    }
    try {
      Object _ =
          gate.run(
              epoch.getAsLong(),
              () -> {
                chain.doFilter(request, response);
                return true;
              });
    } catch (FencedException e) {
      httpResponse.sendError(HttpServletResponse.SC_PRECONDITION_FAILED, e.getMessage());
    } catch (IOException | ServletException | RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new ServletException(e);
    }
  }

  private OptionalLong epoch(HttpServletRequest request) {
    Enumeration<String> headers = request.getHeaders(EpochHeader.NAME);
    while (headers.hasMoreElements()) {
      OptionalLong epoch = EpochHeader.epochOf(gate.resource(), headers.nextElement());
      if (epoch.isPresent()) {
        return epoch;
      }
    }
    return OptionalLong.empty();
  }
}
