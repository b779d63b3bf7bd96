package io.baton.jepsen.trials.upgrade;

import java.nio.file.Path;

/**
 * What can be installed.
 *
 * @param name as people call it
 * @param home the unpacked distribution
 * @param memberClasses the class path of a member, with this release's agent
 */
record InstalledRelease(String name, Path home, String memberClasses) {}
