package io.baton.jepsen.trials.upgrade;

import java.nio.file.Path;

/**
 * A release that the upgrade trial can install.
 *
 * @param name the release's name in the output
 * @param home the unpacked distribution
 * @param memberClasses the class path of a member, including this release's agent
 * @param level the highest feature level that the release supports
 */
record InstalledRelease(String name, Path home, String memberClasses, int level) {}
