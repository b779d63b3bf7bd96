package io.baton.jepsen.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each client is a single file, so each has a copy of the fence's SQL. */
final class FenceSqlTest {
  private static final Pattern SQL = Pattern.compile("(?s)\n-- keys\n.*?\n(?=`|\"\"\")");

  @ParameterizedTest
  @ValueSource(strings = {"node/baton.mjs", "go/baton.go"})
  void theCopiesAreEqual(String file) throws IOException {
    assertThat(sqlOf(file)).isEqualTo(sqlOf("python/baton.py"));
  }

  private static String sqlOf(String file) throws IOException {
    Matcher sql = SQL.matcher(Files.readString(Languages.source(file)));
    assertThat(sql.find()).as("the SQL in %s", file).isTrue();
    return sql.group();
  }
}
