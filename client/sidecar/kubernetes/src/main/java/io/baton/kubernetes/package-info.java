/** Tells Kubernetes who is active. */
@NullMarked
package io.baton.kubernetes;

import org.jspecify.annotations.NullMarked;
