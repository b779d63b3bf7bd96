/**
 * One suite for every database. H2 runs in the default build. The classes named {@code *IT} start
 * real servers, and run from {@code scripts/fence-conformance}.
 */
@NullMarked
package io.baton.fence.jdbc.conformance;

import org.jspecify.annotations.NullMarked;
