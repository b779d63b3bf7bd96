package io.baton.jepsen.workload;

import io.grpc.ManagedChannel;

/** A coordinator that load is sent to. */
public record TargetCoordinator(String id, ManagedChannel channel) {}
