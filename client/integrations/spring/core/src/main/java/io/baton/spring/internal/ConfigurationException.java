package io.baton.spring.internal;

import org.jspecify.annotations.Nullable;

/** A mistake in the application's properties or annotations. It stops the application's start. */
public final class ConfigurationException extends IllegalStateException {
  private final String description;
  private final String fix;

  /**
   * Describes a mistake.
   *
   * @param property the property, or else the method or bean, that is wrong
   * @param problem what is wrong with it
   * @param fix what the user should do, as a sentence
   */
  public ConfigurationException(String property, String problem, String fix) {
    this(property, problem, fix, null);
  }

  /** Describes a mistake that an exception revealed. */
  public ConfigurationException(
      String property, String problem, String fix, @Nullable Throwable cause) {
    super(property + ": " + problem + ". " + fix, cause);
    this.description = property + ": " + problem;
    this.fix = fix;
  }

  /** The property and its problem. */
  public String description() {
    return description;
  }

  /** What the user should do. */
  public String fix() {
    return fix;
  }
}
