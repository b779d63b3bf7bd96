/**
 * Runs two processes of the Spring Boot example against real brokers and PostgreSQL, through
 * planned and unplanned failovers, and judges the outcome from the database.
 */
package io.baton.jepsen.spring;
