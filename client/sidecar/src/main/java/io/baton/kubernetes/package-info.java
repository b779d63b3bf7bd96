/** Routes Kubernetes Services to a group's active member. */
@NullMarked
package io.baton.kubernetes;

import org.jspecify.annotations.NullMarked;
