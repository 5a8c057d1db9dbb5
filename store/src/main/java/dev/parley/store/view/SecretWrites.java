package dev.parley.store.view;

import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Keeps the proposing node's check against unsealing true until the commit, as {@link ApplicationSchemas} does for schemas.
 *
 * <p>The state machine knows no JSON, so it records for each layer the last revision that may have written or staged a secret. A proposal
 * that may put plain text into a layer is refused if that revision is later than its check. A roll-out is checked only when it starts, so a
 * proposal with a secret is likewise refused if a roll-out has started in its layer since its check.
 */
public final class SecretWrites {
    /** The proposing node responds to this refusal by checking and proposing again. */
    public static final Outcome.Superseded CHECK_OUTDATED =
            new Outcome.Superseded("a layer changed while the change was checked for replacing a secret");

    /** Begins every sealed text. The decisions of this class are part of the format, so it has its own copy. */
    private static final String SEALED = "parley-sealed:";

    private static final Bytes SEALED_STRING = Bytes.utf8("\"" + SEALED);

    private static final Pattern ASCII_ESCAPE = Pattern.compile("\\\\u00([2-7]\\p{XDigit})");

    private SecretWrites() {}

    /** Whether a check at this revision says nothing about the present state. */
    public static boolean isOutdated(MapView view, List<ConfigChange> changes, long checkedRevision) {
        long checked = Math.max(0, checkedRevision);
        return plainLayers(changes).stream()
                        .anyMatch(layer -> SystemKeys.number(view, SystemKeys.secretWrite(layer), 0) > checked)
                || hasRolloutSince(view, secretLayers(view, changes), checked);
    }

    private static boolean hasRolloutSince(MapView view, Set<String> layers, long revision) {
        return !layers.isEmpty()
                && Rollouts.underWay(view).stream()
                        .map(id -> Rollouts.findLazily(view, id).orElseThrow())
                        .filter(rollout -> rollout.begun().getFirst().revision() > revision)
                        .flatMap(rollout -> rollout.paths().stream())
                        .flatMap(path -> LayerPath.split(path).stream())
                        .map(LayerPath::layer)
                        .anyMatch(layers::contains);
    }

    /** Records a release, or the start of a roll-out. */
    public static void recordCommit(StateMap map, List<ConfigChange> changes, long revision) {
        secretLayers(map, changes).forEach(layer -> SystemKeys.putNumber(map, SystemKeys.secretWrite(layer), revision));
    }

    /** The layers into which the changes may put plain text. */
    public static Set<String> plainLayers(List<ConfigChange> changes) {
        return layers(changes, json -> !json.startsWith(SEALED_STRING));
    }

    /** The layers into which the changes may put a secret. */
    public static Set<String> secretLayers(MapView view, List<ConfigChange> changes) {
        return layers(changes, json -> mayContainSecret(view, json.utf8()));
    }

    /** Escape sequences can spell the prefix. Earlier format levels take every such sequence for a secret. */
    private static boolean mayContainSecret(MapView view, String json) {
        if (!json.contains("\\u")) {
            return json.contains(SEALED);
        }
        return ClusterState.formatLevel(view) < EntryCodec.LEVEL_OF_SERIAL_CHANGES
                || ASCII_ESCAPE
                        .matcher(json)
                        .replaceAll(escape ->
                                Matcher.quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), 16))))
                        .contains(SEALED);
    }

    private static Set<String> layers(List<ConfigChange> changes, Predicate<Bytes> value) {
        return changes.stream()
                .filter(change -> change.json().filter(value).isPresent())
                .flatMap(change -> LayerPath.split(change.path()).stream())
                .map(LayerPath::layer)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
