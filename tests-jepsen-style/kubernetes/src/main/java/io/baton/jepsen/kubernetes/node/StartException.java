package io.baton.jepsen.kubernetes.node;

/** Thrown if a container cannot start yet. The reason appears in the pod's status. */
final class StartException extends RuntimeException {
  private final String reason;

  StartException(String reason, String message) {
    super(message);
    this.reason = reason;
  }

  static StartException configuration(String message) {
    return new StartException("CreateContainerConfigError", message);
  }

  static StartException unsupported(String feature) {
    return configuration("the kubelet stand-in does not support " + feature);
  }

  String reason() {
    return reason;
  }
}
