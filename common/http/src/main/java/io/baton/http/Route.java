package io.baton.http;

import java.util.concurrent.CompletionStage;

/**
 * An asynchronous request handler that can respond with any content type. A route is open to all
 * clients, unless it checks {@link RouteRequest#authenticatedName} or is {@linkplain
 * PageAuthorizer#restrict restricted}.
 */
public interface Route {
  /**
   * Handles a request. Called on the port's thread, so it must not block. Any thread may complete
   * the response within the port's timeout. A stage that completes exceptionally results in a 500.
   */
  CompletionStage<RouteResponse> handle(RouteRequest request);
}
