/**
 * Integration for services that use gRPC. The target {@code baton:///group} routes calls to the
 * active member, and {@link io.baton.grpc.Epochs} sends and checks an epoch with each call.
 */
@NullMarked
package io.baton.grpc;

import org.jspecify.annotations.NullMarked;
