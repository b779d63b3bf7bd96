package io.baton.jepsen.fence;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One combination of database, driver, pool and API. */
record Cell(Database database, Driver driver, Pool pool, Api api) {
  /** Returns the cells of these databases whose names contain the pattern {@code -Dcell}. */
  static Stream<Cell> of(Database... databases) {
    List<Cell> cells = new ArrayList<>();
    for (Database database : databases) {
      for (Driver driver : database.drivers()) {
        for (Pool pool : Pool.values()) {
          for (Api api : Api.values()) {
            cells.add(new Cell(database, driver, pool, api));
          }
        }
      }
    }
    Pattern wanted = Pattern.compile(System.getProperty("cell", ""), Pattern.CASE_INSENSITIVE);
    return cells.stream().filter(cell -> wanted.matcher(cell.toString()).find());
  }

  @Override
  public String toString() {
    return database + "/" + driver + "/" + pool + "/" + api;
  }
}
