/**
 * The fault matrix: each fault of a service, crossed with each way to run work, with and without a
 * standby. The coordinator, the agents, the supervisor, the stall rule and the status are the real
 * ones, in virtual time. The programs and their adapters are models.
 */
package io.baton.simulation.matrix;
