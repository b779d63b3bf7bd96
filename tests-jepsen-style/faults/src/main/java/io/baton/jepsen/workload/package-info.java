/** Workloads that send requests to a cluster under faults and record the responses. */
@NullMarked
package io.baton.jepsen.workload;

import org.jspecify.annotations.NullMarked;
