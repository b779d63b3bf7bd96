package io.baton.proxy;

import java.util.Map;
import java.util.OptionalLong;

/**
 * The latest result of a {@link ProxyTarget.LagSource}.
 *
 * @param fresh whether the result is recent enough to enforce a lag limit
 */
record LagReading(Map<String, OptionalLong> lags, boolean fresh) {}
