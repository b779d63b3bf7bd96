/**
 * For the one release in which instances that use Baton run beside those that use another election.
 */
@NullMarked
package io.baton.bridge;

import org.jspecify.annotations.NullMarked;
