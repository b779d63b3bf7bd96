/** One fixture for each real server that the tests use. Each runs on a machine. */
@NullMarked
package io.baton.jepsen.server;

import org.jspecify.annotations.NullMarked;
