/**
 * The Java admin client, which offers the CLI's operations to programs. Start with {@link
 * io.baton.operator.Operator}.
 *
 * <p>It takes and returns the gRPC API's messages, instead of records of its own around a shaded
 * gRPC. The API only grows, so these types are stable, and every field is available.
 */
@NullMarked
package io.baton.operator;

import org.jspecify.annotations.NullMarked;
