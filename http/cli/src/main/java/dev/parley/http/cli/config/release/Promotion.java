package dev.parley.http.cli.config.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.coordination.secret.SealedText;
import dev.parley.http.appconfig.ConfigLayer;
import dev.parley.http.appconfig.LayerNames;
import dev.parley.http.appconfig.LayerStack;
import dev.parley.http.appconfig.MergedConfig;
import dev.parley.http.appconfig.Property;
import dev.parley.http.appconfig.PropertyNames;
import dev.parley.http.cli.config.files.JsonValues;
import dev.parley.http.cli.config.files.LayerEdit;
import dev.parley.http.cli.config.release.ReleasePlan.Difference;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which values a promotion copies. It compares what the application gets in each profile, whichever layer supplies a value, and
 * writes only to the application's own layer of the target profile. A list is copied as a whole.
 */
final class Promotion {
    private final String sourceLayer;
    private final String targetLayer;
    private final LayerStack targetStack;
    private final Map<String, List<Property>> source;
    private final Map<String, List<Property>> target;
    private final Set<String> selected = new TreeSet<>();
    private final Set<String> secrets = new TreeSet<>();

    Promotion(String sourceLayer, LayerStack sourceStack, String targetLayer, LayerStack targetStack) {
        this.sourceLayer = sourceLayer;
        this.targetLayer = targetLayer;
        this.targetStack = targetStack;
        source = bySetting(sourceStack);
        target = bySetting(targetStack);
    }

    private static Map<String, List<Property>> bySetting(LayerStack stack) {
        return MergedConfig.of(stack.layers()).properties().stream()
                .collect(Collectors.groupingBy(property -> PropertyNames.withoutIndex(property.name())));
    }

    /** Selects one setting, or what the source layer itself sets in a section. */
    void select(String nameOrPath) {
        String name = source.containsKey(nameOrPath) ? nameOrPath : PropertyNames.of(nameOrPath.replaceFirst("/$", ""));
        if (source.containsKey(name)) {
            selected.add(name);
        } else if (!selectOwn(name + ".")) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    sourceLayer + " has no value or section named " + nameOrPath
                            + "; to list the names, run: parley config explain " + LayerNames.applicationOf(sourceLayer)
                            + " --profile " + LayerNames.profileOf(sourceLayer));
        }
    }

    /** Selects the source layer's own settings whose names have a prefix, except secrets. Returns whether there are any such settings. */
    boolean selectOwn(String prefix) {
        List<String> own = source.keySet().stream()
                .filter(setting -> setting.startsWith(prefix))
                .filter(setting -> properties(source, setting)
                        .anyMatch(property -> property.source().layer().equals(sourceLayer)))
                .toList();
        own.forEach(
                setting -> (isSecret(source, setting) || isSecret(target, setting) ? secrets : selected).add(setting));
        return !own.isEmpty();
    }

    List<String> skippedSecrets() {
        return secrets.stream().filter(setting -> !selected.contains(setting)).toList();
    }

    /** @param reseal seals the secrets in a value of the given layer for the target layer */
    ReleasePlan plan(BiFunction<JsonNode, String, JsonNode> reseal) {
        Map<String, JsonNode> values = new TreeMap<>();
        List<Difference> differences = new ArrayList<>();
        for (String setting : selected) {
            if (JsonValues.same(valueOf(source, setting), valueOf(target, setting))) {
                continue;
            }
            if (isSecret(target, setting) && !isSecret(source, setting)) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        setting + " is a secret in " + LayerNames.profileOf(targetLayer) + " but plain text in "
                                + LayerNames.profileOf(sourceLayer) + "; change it with parley config set --secret");
            }
            properties(source, setting)
                    .forEach(property -> values.put(
                            pathOf(property),
                            reseal.apply(json(property), property.source().layer())));
            differences.add(difference(setting));
        }
        return new ReleasePlan(
                targetStack.revision(),
                List.of(targetLayer),
                LayerEdit.writes(storedTarget(), sourceLayer, values),
                differences);
    }

    private Difference difference(String setting) {
        String path = Stream.concat(properties(target, setting), properties(source, setting))
                .map(property -> PropertyNames.withoutIndex(pathOf(property)))
                .findFirst()
                .orElseThrow();
        String inheritedFrom = properties(target, setting)
                .map(property -> property.source().layer())
                .filter(layer -> !layer.equals(targetLayer))
                .findFirst()
                .orElse("");
        return new Difference(targetLayer + path, valueOf(target, setting), valueOf(source, setting), inheritedFrom);
    }

    private ConfigLayer storedTarget() {
        return targetStack.layers().stream()
                .filter(layer -> layer.prefix().equals(targetLayer))
                .findFirst()
                .orElseGet(() -> new ConfigLayer(targetLayer, Map.of()));
    }

    private static Stream<Property> properties(Map<String, List<Property>> profile, String setting) {
        return profile.getOrDefault(setting, List.of()).stream();
    }

    private static boolean isSecret(Map<String, List<Property>> profile, String setting) {
        return properties(profile, setting).anyMatch(property -> SealedText.occursIn(property.json()));
    }

    /** A list that is stored element by element becomes an object with keys such as {@code [0]}. */
    private static JsonNode valueOf(Map<String, List<Property>> profile, String setting) {
        ObjectNode parts = JsonNodeFactory.instance.objectNode();
        properties(profile, setting)
                .forEach(property -> parts.set(property.name().substring(setting.length()), json(property)));
        return parts.isEmpty() || parts.has("") ? parts.path("") : parts;
    }

    private static JsonNode json(Property property) {
        return Endpoint.readJson(property.json().unsafeArray());
    }

    private static String pathOf(Property property) {
        return property.source().entry()
                + property.source().members().stream()
                        .map(key -> "/" + PropertyNames.escape(key))
                        .collect(Collectors.joining());
    }
}
