/** How the PostgreSQL recipe reads its request, keeps files, runs programs and sends queries. */
@NullMarked
package io.baton.run.postgres.io;

import org.jspecify.annotations.NullMarked;
