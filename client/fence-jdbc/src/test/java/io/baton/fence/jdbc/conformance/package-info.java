/**
 * One suite for every database. H2 runs in the default build. The classes named {@code *IT} start
 * real servers. {@code -Dfence.log=true} prints the fence's log.
 */
@NullMarked
package io.baton.fence.jdbc.conformance;

import org.jspecify.annotations.NullMarked;
