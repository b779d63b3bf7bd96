/** What all ports of a coordinator share: whom it trusts, its limits, and the audit log. */
@NullMarked
package io.baton.coordinator.security;

import org.jspecify.annotations.NullMarked;
