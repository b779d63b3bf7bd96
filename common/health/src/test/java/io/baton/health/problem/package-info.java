/** Tests of the list of problems. */
package io.baton.health.problem;
