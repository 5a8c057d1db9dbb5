package dev.parley.coordination.config.edit;

import com.google.common.collect.Sets;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.RelatedEntries;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.coordination.json.StrictJson;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Works out the entries that must change so that services get exactly what the author of some changes has named: the lists of the named
 * elements, and the other spellings of the named values.
 *
 * @param changes all that is to change; if one entry was requested, that entry or its list comes first
 * @param derived the paths whose new values depend on stored ones, which therefore must not change before the commit
 */
public record CompletedChanges(List<ConfigChange> changes, List<String> derived, List<Slip> slips) {
    /**
     * @param requested of this layer
     * @throws UnrepresentableConfig if the layer is too large to be read
     */
    public static List<ConfigChange> ofLayer(ConfigLayer layer, List<ConfigChange> requested, boolean withSpellings) {
        List<ConfigChange> edited = ListEdits.of(layer, requested);
        if (!withSpellings) {
            return edited;
        }
        Set<String> lists = Sets.difference(entriesOf(layer, edited), entriesOf(layer, requested));
        List<ConfigChange> followers = LayerEditor.followers(layer.only(entry -> !lists.contains(entry)), requested);
        return Stream.concat(edited.stream(), followers.stream()).toList();
    }

    private static Set<String> entriesOf(ConfigLayer layer, List<ConfigChange> changes) {
        return changes.stream().map(change -> layer.entryOf(change.path())).collect(Collectors.toSet());
    }

    /**
     * Completes the changes of each layer that can be read, and leaves all others as they are.
     *
     * @param withHeap as for {@link EffectCheck}
     */
    public static CompletedChanges of(
            ReadableLayers stored,
            List<ConfigChange> requested,
            boolean withSpellings,
            Predicate<Key> mayWrite,
            BiConsumer<List<ConfigLayer>, Runnable> withHeap) {
        Set<ConfigChange> changes = new LinkedHashSet<>(requested);
        List<String> derived = new ArrayList<>();
        var slips = new Slips();
        ResultChecks.byLayer(requested).forEach((prefix, ofLayer) -> {
            var related = new RelatedEntries(ofLayer.stream()
                    .map(change -> change.path().toString().substring(prefix.length()))
                    .toList());
            stored.allow(1);
            stored.layer(prefix, related::includes)
                    .ifPresent(layer -> withHeap.accept(List.of(layer, LayerEditor.writtenBy(layer, ofLayer)), () -> {
                        List<ConfigChange> completed = permitted(layer, ofLayer, withSpellings, mayWrite, slips);
                        Set<ConfigChange> named = Set.copyOf(ofLayer);
                        changes.removeAll(
                                Sets.difference(named, Set.copyOf(completed)).immutableCopy());
                        changes.addAll(completed);
                        completed.stream()
                                .filter(change -> !named.contains(change) && isDerived(layer, change))
                                .forEach(change -> derived.add(change.path().toString()));
                    }));
        });
        return new CompletedChanges(List.copyOf(changes), derived, slips.toList());
    }

    private static List<ConfigChange> permitted(
            ConfigLayer layer,
            List<ConfigChange> requested,
            boolean withSpellings,
            Predicate<Key> mayWrite,
            Slips slips) {
        try {
            List<ConfigChange> edited = ofLayer(layer, requested, false);
            if (!edited.stream().map(ConfigChange::path).allMatch(mayWrite)) {
                return requested; // The effect check finds what the element would do to its list.
            }
            List<ConfigChange> completed = withSpellings ? ofLayer(layer, requested, true) : edited;
            List<Key> forbidden = completed.stream()
                    .map(ConfigChange::path)
                    .filter(mayWrite.negate())
                    .toList();
            forbidden.forEach(path -> slips.add(
                    Slip.Kind.OTHER_SPELLING,
                    path.toString(),
                    "The entry " + path
                            + " spells a changed name differently, and would keep its value because you may not write it."
                            + " Ask somebody who may to make the change, or to delete that entry.",
                    Optional.empty()));
            return forbidden.isEmpty() ? completed : edited;
        } catch (UnrepresentableConfig tooLarge) {
            return requested; // The change may be what makes the layer readable again.
        }
    }

    private static boolean isDerived(ConfigLayer layer, ConfigChange change) {
        String entry = layer.entryOf(change.path());
        Bytes former = layer.entries().get(entry);
        return EntryPaths.isListElement(entry)
                || (former != null && StrictJson.stored(former).isContainer());
    }
}
