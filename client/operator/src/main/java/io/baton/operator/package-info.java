/** What an operator does with the command, for programs: see {@link io.baton.operator.Operator}. */
@NullMarked
package io.baton.operator;

import org.jspecify.annotations.NullMarked;
