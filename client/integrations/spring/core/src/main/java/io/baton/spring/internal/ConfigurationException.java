package io.baton.spring.internal;

import org.jspecify.annotations.Nullable;

/** Reports an error in the application's properties or annotations, which fails startup. */
public final class ConfigurationException extends IllegalStateException {
  private final String description;
  private final String fix;

  /**
   * Creates the exception.
   *
   * @param property the property, or else the method or bean, that is wrong
   * @param problem what is wrong with it
   * @param fix what the user should do, as a sentence
   */
  public ConfigurationException(String property, String problem, String fix) {
    this(property, problem, fix, null);
  }

  /** Creates the exception for a configuration error that another exception revealed. */
  public ConfigurationException(
      String property, String problem, String fix, @Nullable Throwable cause) {
    super(property + ": " + problem + ". " + fix, cause);
    this.description = property + ": " + problem;
    this.fix = fix;
  }

  /** Returns the property and its problem. */
  public String description() {
    return description;
  }

  /** Returns the suggested fix. */
  public String fix() {
    return fix;
  }
}
