package io.baton.run.api;

import io.baton.agent.internal.base.FailureText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a program says about failed work when it releases a grant.
 *
 * <p>The clients put an exception's class and frames at the start of the message. A parameter of
 * their own would make a supervisor of 0.6.0 refuse the release.
 *
 * @param reason the program's deliberate text for the cluster, or empty
 * @param message an exception or other text for the member's log, or empty
 */
record FailureReport(String reason, String message) {
  private static final String CLASS = "\\*?[A-Za-z_][\\w.$]{0,99}";
  private static final String FRAME = "[\\w.<>-]{1,100}:[0-9]{1,9}";

  /** Matches {@code KeyError}, or {@code Declined at pay.py:12 < main.py:3}, before a message. */
  private static final Pattern CLASS_AND_FRAMES =
      Pattern.compile(
          "(?:%1$s at %2$s(?: < %2$s){0,4}|%1$s(?<=Error|Exception))(?=[(:]|$)"
              .formatted(CLASS, FRAME));

  /** Returns the text that the cluster may store. */
  String forCluster(String fallback) {
    if (!reason.isEmpty()) {
      return reason;
    } else if (message.isEmpty()) {
      return fallback;
    }
    Matcher start = CLASS_AND_FRAMES.matcher(message);
    return (start.lookingAt() ? start.group() : fallback) + FailureText.SEE_LOG;
  }
}
