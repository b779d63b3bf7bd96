/**
 * The implementation of the admin client, which the CLI also uses. These classes are not public
 * API, and can change in any release.
 */
@NullMarked
package io.baton.operator.internal;

import org.jspecify.annotations.NullMarked;
