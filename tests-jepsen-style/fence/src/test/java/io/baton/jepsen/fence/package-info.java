/** The fence's conformance suite for each combination of database, driver, pool and API. */
@NullMarked
package io.baton.jepsen.fence;

import org.jspecify.annotations.NullMarked;
