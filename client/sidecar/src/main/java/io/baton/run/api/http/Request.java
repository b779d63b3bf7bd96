package io.baton.run.api.http;

import java.util.List;
import java.util.Map;

/**
 * A complete request.
 *
 * @param path the path, without percent-encoding
 * @param query the values of each parameter
 */
public record Request(
    String method, String path, Map<String, List<String>> query, boolean keepAlive) {}
