/**
 * For services that speak gRPC themselves: {@code baton:///group} leads to whoever is active, and
 * epochs travel with each call.
 */
@NullMarked
package io.baton.grpc;

import org.jspecify.annotations.NullMarked;
