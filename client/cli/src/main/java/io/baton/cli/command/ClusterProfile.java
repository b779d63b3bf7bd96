package io.baton.cli.command;

import io.baton.tls.HostPort;
import java.util.List;

/**
 * A cluster's addresses and the credentials for it, as found on this machine.
 *
 * @param source the directory or file that names the cluster
 * @param credentials the directory with the credentials, or empty for plaintext
 * @param notice what the user should know about the choice, or empty
 */
record ClusterProfile(String source, List<HostPort> endpoints, String credentials, String notice) {}
