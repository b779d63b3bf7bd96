package io.baton.spring.internal.config;

import io.baton.spring.BatonProperties;
import io.baton.spring.internal.ConfigurationException;
import io.baton.spring.internal.ExtendedProperties;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Reports keys under {@code baton} that the starter does not recognize. An unknown key under {@code
 * while-active} is an error, because the work that it should pause would run on every instance.
 * Other unknown keys are logged as warnings. Environment variables are not checked, because the
 * CLI's variables use the same prefix.
 */
public final class UnknownProperties {
  private static final Logger LOG = LoggerFactory.getLogger(UnknownProperties.class);
  private static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of("baton");

  private UnknownProperties() {}

  /** Checks every property source whose keys can be listed. */
  public static void report(Environment environment) {
    for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
      if (source instanceof IterableConfigurationPropertySource names
          && !(source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource)) {
        names.stream().filter(ROOT::isAncestorOf).forEach(UnknownProperties::check);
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
          reportUnknown(name, name.chop(i), keys.keySet());
          return;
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
        .forEach(
            component ->
                keys.put(
                    DataObjectPropertyName.toDashedForm(component.getName()),
                    ResolvableType.forType(component.getGenericType())));
    return keys;
  }

  private static void reportUnknown(
      ConfigurationPropertyName name, ConfigurationPropertyName parent, Set<String> known) {
    String fix =
        known.isEmpty()
            ? "Give the value directly to " + parent + "."
            : "The keys under " + parent + " are: " + String.join(", ", known) + ".";
    if (IntStream.range(0, parent.getNumberOfElements())
        .mapToObj(i -> parent.getElement(i, ConfigurationPropertyName.Form.UNIFORM))
        .anyMatch("whileactive"::equals)) {
      throw new ConfigurationException(name.toString(), "is not a property of Baton", fix);
    }
    LOG.warn("{} is not a property of Baton, and is ignored. {}", name, fix);
  }
}
