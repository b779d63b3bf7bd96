/** Tests that the workloads' checkers detect violations. */
@NullMarked
package io.baton.jepsen.workload;

import org.jspecify.annotations.NullMarked;
