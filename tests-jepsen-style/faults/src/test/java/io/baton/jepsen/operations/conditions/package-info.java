/** The table of real conditions that every display must name, and whose remedies must work. */
@NullMarked
package io.baton.jepsen.operations.conditions;

import org.jspecify.annotations.NullMarked;
