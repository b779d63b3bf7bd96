package io.baton.coordinator.config;

import java.nio.file.Path;

/** The settings that are specific to this node. */
public record NodeConfig(
    String id, Path dataDir, boolean autoRejoin, boolean avoidLeadership, boolean statusPage) {}
