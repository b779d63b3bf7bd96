package io.baton.cli.output;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.ToNumberPolicy;
import io.baton.tls.TerminalText;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.representer.StandardRepresenter;

/** Formats the output of {@link PlainJson} as YAML. */
public final class PlainYaml {
  private static final int WIDTH = 1_000;
  private static final Gson GSON =
      new GsonBuilder().setObjectToNumberStrategy(ToNumberPolicy.LONG_OR_DOUBLE).create();

  private PlainYaml() {}

  /** Returns the YAML text without a trailing line break. */
  public static String of(JsonElement json) {
    DumpSettings settings =
        DumpSettings.builder().setDefaultFlowStyle(FlowStyle.BLOCK).setWidth(WIDTH).build();
    Dump dump = new Dump(settings, new QuotingRepresenter(settings));
    return TerminalText.escapeLines(dump.dumpToString(GSON.fromJson(json, Object.class)))
        .stripTrailing();
  }

  /** Puts strings with control characters in double quotes, the only style that has escapes. */
  private static final class QuotingRepresenter extends StandardRepresenter {
    QuotingRepresenter(DumpSettings settings) {
      super(settings);
    }

    @Override
    protected Node representScalar(Tag tag, String value, ScalarStyle style) {
      return super.representScalar(
          tag, value, TerminalText.escape(value).equals(value) ? style : ScalarStyle.DOUBLE_QUOTED);
    }
  }
}
