package service;

import com.google.protobuf.Timestamp;

/** A service that serializes and parses messages with its own version of protobuf. */
public final class Service {
  private Service() {}

  public static void main(String[] args) throws Exception {
    Timestamp written = Timestamp.newBuilder().setSeconds(7).build();
    if (!Timestamp.parseFrom(written.toByteArray()).equals(written)) {
      throw new IllegalStateException("the service's own protobuf failed to round-trip a message");
    }
    Member.run(args);
  }
}
