package service;

/** A service that runs as a named Java module. */
public final class Service {
  private Service() {}

  public static void main(String[] args) throws Exception {
    if (!Member.class.getModule().isNamed()) {
      throw new IllegalStateException("the service is not running as a named module");
    }
    Member.run(args);
  }
}
