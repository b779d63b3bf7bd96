/**
 * The Java admin client, which offers the CLI's operations to programs. Start with {@link
 * io.baton.operator.Operator}.
 */
@NullMarked
package io.baton.operator;

import org.jspecify.annotations.NullMarked;
