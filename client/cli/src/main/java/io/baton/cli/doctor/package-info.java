/** What {@code baton doctor} makes of the facts that it has gathered, a class a subject. Pure. */
@NullMarked
package io.baton.cli.doctor;

import org.jspecify.annotations.NullMarked;
