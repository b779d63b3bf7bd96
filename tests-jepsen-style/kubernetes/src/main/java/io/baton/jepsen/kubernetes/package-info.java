/** The trial of the Helm chart and the Kubernetes examples. */
@NullMarked
package io.baton.jepsen.kubernetes;

import org.jspecify.annotations.NullMarked;
