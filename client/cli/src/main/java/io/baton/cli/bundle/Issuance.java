package io.baton.cli.bundle;

import com.google.gson.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The record of something that a CA directory has issued, which is enough to issue it again. It
 * contains no secret.
 *
 * @param name the name that the credentials authenticate
 * @param output the directory or the bundle, relative to the parent of the CA directory
 * @param cluster the cluster's name, or empty for a directory
 * @param configuration a coordinator's configuration, a service's file, or an empty string
 * @param surviveOutages whether a service's bundle sets up a peer port
 */
public record Issuance(
    Form form,
    String name,
    List<String> hosts,
    String output,
    String cluster,
    String configuration,
    boolean surviveOutages) {
  private static final String SUFFIX = ".bundle";

  /** How the credentials are delivered. */
  public enum Form {
    DIRECTORY,
    COORDINATOR,
    SERVICE,
    SERVICE_WITH_TOKEN
  }

  public Issuance {
    hosts = List.copyOf(hosts);
  }

  /** Returns the record of a directory with a certificate. */
  public static Issuance ofDirectory(String name, List<String> hosts, String output) {
    return new Issuance(Form.DIRECTORY, name, hosts, output, "", "", false);
  }

  /** Returns the record of a coordinator's bundle. */
  public static Issuance ofCoordinator(ClusterLayout layout, CoordinatorHost own) {
    String name = Bundle.COORDINATOR_PREFIX + own.id();
    return new Issuance(
        Form.COORDINATOR,
        name,
        List.of(own.api().host()),
        name + SUFFIX,
        layout.cluster(),
        layout.configuration(own),
        false);
  }

  /** Returns the record of a service's bundle. */
  public static Issuance ofService(
      String cluster, String group, List<String> hosts, boolean withToken) {
    Form form = withToken ? Form.SERVICE_WITH_TOKEN : Form.SERVICE;
    return new Issuance(form, group, hosts, group + SUFFIX, cluster, "", false);
  }

  /** Returns the record of a service's bundle that also sets up a peer port. */
  public Issuance survivingOutages() {
    return new Issuance(form, name, hosts, output, cluster, configuration, true);
  }

  /** Returns the record of a service's bundle that also has this service file. */
  public Issuance withServiceFile(String text) {
    return new Issuance(form, name, hosts, output, cluster, text, surviveOutages);
  }

  Bundle bundle(Map<String, String> files) {
    return form == Form.COORDINATOR
        ? new Bundle(
            Bundle.Kind.COORDINATOR,
            cluster,
            name.replaceFirst("^" + Bundle.COORDINATOR_PREFIX, ""),
            String.join(",", hosts),
            files)
        : new Bundle(
            Bundle.Kind.SERVICE,
            cluster,
            name,
            "",
            files,
            surviveOutages,
            configuration,
            Instant.EPOCH);
  }

  static Issuance parse(String text) {
    JsonFields json = JsonFields.parse(text);
    String hosts = json.text("hosts");
    return new Issuance(
        json.constant("form", Form.class),
        json.text("name"),
        hosts.isEmpty() ? List.of() : List.of(hosts.split(",", -1)),
        json.text("output"),
        json.text("cluster"),
        json.text("configuration"),
        json.flag(Bundle.SURVIVE_OUTAGES));
  }

  String toJson() {
    JsonObject json = new JsonObject();
    json.addProperty("form", form.name().toLowerCase(Locale.ROOT));
    json.addProperty("name", name);
    json.addProperty("hosts", String.join(",", hosts));
    json.addProperty("output", output);
    json.addProperty("cluster", cluster);
    json.addProperty("configuration", configuration);
    if (surviveOutages) {
      json.addProperty(Bundle.SURVIVE_OUTAGES, true);
    }
    return JsonFields.format(json);
  }
}
