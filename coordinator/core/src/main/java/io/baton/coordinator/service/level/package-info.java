/** Decides when the cluster's feature level rises, and raises it on the leader. */
@NullMarked
package io.baton.coordinator.service.level;

import org.jspecify.annotations.NullMarked;
