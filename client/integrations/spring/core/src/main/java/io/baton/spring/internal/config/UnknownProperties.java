package io.baton.spring.internal.config;

import io.baton.spring.BatonProperties;
import io.baton.spring.internal.ConfigurationException;
import io.baton.spring.internal.ExtendedProperties;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Refuses keys under {@code baton} that the starter does not recognize, because a misspelled key
 * can leave a protection off. Environment variables share their prefix with the CLI, the
 * coordinator and Kubernetes, so only those in the starter's own sections are checked.
 */
public final class UnknownProperties {
  private static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of("baton");

  /** The system properties that Baton's tools read. */
  private static final Set<String> OF_TOOLS = Set.of("baton.home", "baton.root");

  private static final List<String> OWN_SECTIONS = List.of("fence", "listeners", "whileactive");

  /** The variables that Kubernetes defines for a service, such as one named baton-fence-db. */
  private static final Pattern SERVICE_LINK = Pattern.compile(".*_(SERVICE_HOST|PORT(_.*)?)");

  private UnknownProperties() {}

  /** Checks every property source whose keys can be listed. */
  public static void report(Environment environment) {
    for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
      if (source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource variables) {
        Stream.of(variables.getPropertyNames()).forEach(UnknownProperties::checkVariable);
      } else if (source instanceof IterableConfigurationPropertySource names) {
        boolean ofJvm =
            source.getUnderlyingSource() instanceof PropertySource<?> underlying
                && underlying
                    .getName()
                    .equals(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME);
        names.stream()
            .filter(ROOT::isAncestorOf)
            .filter(name -> !(ofJvm && OF_TOOLS.contains(name.toString())))
            .forEach(UnknownProperties::check);
      }
    }
  }

  /** Spring binds a variable with or without an underscore for a dash, and with a list's index. */
  private static void checkVariable(String variable) {
    String uniform = variable.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
    for (String section : OWN_SECTIONS) {
      String prefix = ROOT + section;
      if (uniform.startsWith(prefix) && !SERVICE_LINK.matcher(variable).matches()) {
        ResolvableType type =
            find(keysOf(BatonProperties.class, ExtendedProperties.class), section);
        Map<String, ResolvableType> keys = keysOf(Objects.requireNonNull(type).toClass());
        if (find(keys, uniform.substring(prefix.length())) == null) {
          throw unknown(variable, ROOT.append(section), keys.keySet());
        }
      }
    }
  }

  private static void check(ConfigurationPropertyName name) {
    ResolvableType type = ResolvableType.NONE;
    Map<String, ResolvableType> keys = keysOf(BatonProperties.class, ExtendedProperties.class);
    for (int i = 1; i < name.getNumberOfElements(); i++) {
      if (Map.class.isAssignableFrom(type.toClass())) {
        type = type.getGeneric(1);
        if (!type.toClass().isRecord()) {
          return;
        }
      } else if (List.class.isAssignableFrom(type.toClass()) && name.isNumericIndex(i)) {
        type = type.getGeneric(0);
      } else {
        type = find(keys, name.getElement(i, ConfigurationPropertyName.Form.UNIFORM));
        if (type == null) {
          throw unknown(name.toString(), name.chop(i), keys.keySet());
        }
      }
      keys = keysOf(type.toClass());
    }
  }

  private static @Nullable ResolvableType find(Map<String, ResolvableType> keys, String uniform) {
    return keys.keySet().stream()
        .filter(key -> key.replace("-", "").equals(uniform))
        .findFirst()
        .map(keys::get)
        .orElse(null);
  }

  private static Map<String, ResolvableType> keysOf(Class<?>... types) {
    Map<String, ResolvableType> keys = new TreeMap<>();
    Stream.of(types)
        .filter(Class::isRecord)
        .flatMap(type -> Stream.of(type.getRecordComponents()))
        .forEach(component ->
            keys.put(
                DataObjectPropertyName.toDashedForm(component.getName()),
                ResolvableType.forType(component.getGenericType())));
    return keys;
  }

  private static ConfigurationException unknown(
      String name, ConfigurationPropertyName parent, Set<String> known) {
    String fix =
        known.isEmpty()
            ? "Give the value directly to " + parent + "."
            : "The keys under " + parent + " are: " + String.join(", ", known) + ".";
    return new ConfigurationException(name, "is not a property of Baton", fix);
  }
}
