/** The way to the cluster, which the command shares. No promise holds for these classes. */
@NullMarked
package io.baton.operator.internal;

import org.jspecify.annotations.NullMarked;
