/** A small HTTP port for probes and people: one question, one answer. */
@NullMarked
package io.baton.http;

import org.jspecify.annotations.NullMarked;
