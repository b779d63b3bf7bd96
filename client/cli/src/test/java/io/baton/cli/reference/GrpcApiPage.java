package io.baton.cli.reference;

import static io.baton.cli.reference.Markdown.code;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Generates the site's gRPC reference from the {@code .proto} files of the public API. The page is
 * not committed: the site's build runs this source file, so it may use only the JDK.
 */
final class GrpcApiPage {
  private static final String INTRODUCTION =
      """
      This page describes the services, messages and enums of the protobuf package `baton.v1`. Use it to write a client
      in any language that has gRPC. The [error reference](errors.md#grpc-error-codes) explains which failed calls
      can be retried.
      """;

  private static final Pattern RPC =
      Pattern.compile("rpc (\\w+) ?\\(([\\w. ]+)\\) returns ?\\(([\\w. ]+)\\)");
  private static final Pattern FIELD = Pattern.compile("(.+) (\\w+) = (\\d+.*)");
  private static final Pattern VALUE = Pattern.compile("(\\w+) = (\\d+.*)");

  /** Matches the name of a message or an enum. Scalar types are in lower case. */
  private static final Pattern TYPE_NAME = Pattern.compile("\\b[A-Z]\\w*");

  private GrpcApiPage() {}

  /** Prints the page. The working directory must be this module's. */
  static void main() {
    System.out.writeBytes(render().getBytes(UTF_8));
  }

  static String render() {
    List<Path> files = Repository.files(ProtoParser.API, ".proto");
    Markdown page =
        new Markdown()
            .heading(1, "gRPC API reference")
            .paragraph(INTRODUCTION)
            .table(
                List.of("File", "Services", "Contents"),
                files.stream().map(GrpcApiPage::overview).toList());
    for (Path file : files) {
      page.heading(2, file.getFileName().toString());
      for (ProtoElement element : ProtoParser.parse(file)) {
        if (element.is("service")) {
          section(page, element, List.of("Method", "Request", "Response", "Description"));
        } else if (element.is("message")) {
          section(page, element, List.of("Field", "Number", "Type", "Description"));
        } else if (element.is("enum")) {
          section(page, element, List.of("Value", "Number", "Description"));
        }
      }
    }
    return page.toString();
  }

  private static List<String> overview(Path file) {
    List<ProtoElement> elements = ProtoParser.parse(file);
    List<String> services =
        elements.stream()
            .filter(element -> element.is("service"))
            .map(service -> Markdown.link(service.name()))
            .toList();
    return List.of(
        Markdown.link(file.getFileName().toString()),
        String.join(", ", services),
        elements.get(0).comment().lines().findFirst().orElse(""));
  }

  private static void section(Markdown page, ProtoElement type, List<String> header) {
    List<List<String>> rows = new ArrayList<>();
    for (ProtoElement member : type.children()) {
      if (member.declaration().isEmpty()) {
        rows.add(note(member.comment(), header.size()));
      } else if (member.is("oneof")) {
        rows.add(List.of(code(member.name()), "", "oneof", member.comment()));
        member.children().stream()
            .filter(field -> !field.declaration().isEmpty())
            .forEach(field -> rows.add(field(field, " (in " + code(member.name()) + ")")));
      } else if (member.is("rpc")) {
        rows.add(method(member));
      } else if (!member.is("reserved") && !member.is("option")) {
        rows.add(type.is("enum") ? value(member) : field(member, ""));
      }
    }
    page.heading(3, type.name())
        .paragraph(type.comment())
        .paragraph(rows.isEmpty() ? "This message has no fields." : "")
        .table(header, rows);
  }

  /** Returns a row for a comment that applies to the members after it. */
  private static List<String> note(String comment, int columns) {
    List<String> row = new ArrayList<>();
    while (row.size() < columns - 1) {
      row.add("");
    }
    row.add("**" + comment + "**");
    return row;
  }

  private static List<String> method(ProtoElement method) {
    Matcher parts = match(RPC, method);
    return List.of(
        code(parts.group(1)), linked(parts.group(2)), linked(parts.group(3)), method.comment());
  }

  private static List<String> field(ProtoElement field, String suffix) {
    Matcher parts = match(FIELD, field);
    return List.of(
        code(parts.group(2)) + suffix, parts.group(3), linked(parts.group(1)), field.comment());
  }

  private static List<String> value(ProtoElement value) {
    Matcher parts = match(VALUE, value);
    return List.of(code(parts.group(1)), parts.group(2), value.comment());
  }

  private static String linked(String type) {
    return TYPE_NAME.matcher(Markdown.escape(type)).replaceAll(name -> Markdown.link(name.group()));
  }

  private static Matcher match(Pattern pattern, ProtoElement element) {
    Matcher matcher = pattern.matcher(element.declaration());
    if (!matcher.matches()) {
      throw new IllegalStateException(
          "the gRPC reference does not support this declaration: " + element.declaration());
    }
    return matcher;
  }
}
