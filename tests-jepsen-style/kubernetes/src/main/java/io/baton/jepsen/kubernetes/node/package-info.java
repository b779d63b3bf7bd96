/** A Kubernetes cluster with stand-ins for the kubelet, DNS and storage, for any workload. */
@NullMarked
package io.baton.jepsen.kubernetes.node;

import org.jspecify.annotations.NullMarked;
