package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.edit.FileValue;
import dev.parley.coordination.config.edit.LayerDiff.Item;
import dev.parley.coordination.config.layer.EntryLeaf;
import dev.parley.coordination.config.layer.PlainPasswords;
import dev.parley.coordination.secret.SealedText;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** Keeps passwords out of a plan, which often ends up in the log of a pipeline, and warns of those that are not sealed. */
public final class PlanSecrets {
    static final StringNode HIDDEN = StringNode.valueOf("(hidden)");

    /** Only the end of a name counts, so that {@code token-uri} and {@code password.min-length} do not match. */
    private static final Pattern SECRET_NAME =
            Pattern.compile("(?i)(password|passwd|passphrase|pwd|(?<![a-z])pass|(?<!existing)secret|token"
                    + "|(api|private|secret|access|signing|encryption)[-_.]?key)$");

    /** A reference, a switch, or text that another tool has encrypted. */
    private static final Pattern HARMLESS =
            Pattern.compile("(?s)|true|false|null|\\$\\{.*}|\\{\\{.*}}|ENC[(\\[].*|\\{cipher}.*");

    private static final Pattern URL_WITH_PASSWORD = Pattern.compile("://[^\\s/:@]*+:(?!\\$)[^\\s/@]++@");

    /** Taken from all layers, because a password often moves from the base file to a profile when it is sealed. */
    private final Set<Long> sealedNames;

    PlanSecrets(FilePlan plan) {
        sealedNames = plan.layers().stream()
                .flatMap(layer -> layer.items().stream())
                .flatMap(PlanSecrets::newLeaves)
                .filter(EntryLeaf::isSealed)
                .map(EntryLeaf::nameWithoutIndexes)
                .collect(Collectors.toSet());
    }

    /** Returns the item without the stored values that the plan seals. It may seal a password under a new name. */
    Item redact(Item item) {
        boolean seals = newLeaves(item).anyMatch(EntryLeaf::isSealed);
        boolean sealsWholeValue =
                seals && item.from().filter(SealedText::occursIn).isEmpty();
        return new Item(
                item.kind(),
                item.path(),
                item.from()
                        .map(value -> hide(
                                item,
                                value,
                                leaf -> sealsWholeValue
                                        || sealedNames.contains(leaf.nameWithoutIndexes())
                                        || !sealedNames.isEmpty() && looksSecret(leaf))),
                item.to());
    }

    /** Hides the parts of a value that look like a password, or that are sealed in one of the value's versions. */
    public static JsonNode redact(String path, JsonNode value, List<JsonNode> versions) {
        Set<Long> sealed = versions.stream()
                .flatMap(version -> EntryLeaf.of(path, version).stream())
                .filter(EntryLeaf::isSealed)
                .map(EntryLeaf::nameWithoutIndexes)
                .collect(Collectors.toSet());
        boolean hidesAll = !sealed.isEmpty() && !SealedText.occursIn(value);
        return EntryLeaf.replace(
                path,
                value,
                leaf -> !leaf.isSealed()
                                && (hidesAll || looksSecret(leaf) || sealed.contains(leaf.nameWithoutIndexes()))
                        ? HIDDEN
                        : leaf.value());
    }

    /** Also hides whatever looks like a password. The JSON form keeps those values, because programs compare them. */
    Item redactForDisplay(Item item) {
        return new Item(
                item.kind(),
                item.path(),
                redact(item).from().map(value -> hide(item, value, PlanSecrets::looksSecret)),
                item.to()
                        .map(to ->
                                new FileValue(to.path(), hide(item, to.value(), PlanSecrets::looksSecret), to.file())));
    }

    private static JsonNode hide(Item item, JsonNode value, Predicate<EntryLeaf> isHidden) {
        return EntryLeaf.replace(
                item.path(), value, leaf -> !leaf.isSealed() && isHidden.test(leaf) ? HIDDEN : leaf.value());
    }

    /** Whether the item replaces a sealed text with another one, which the masked values cannot show. */
    static boolean changesSecret(Item item) {
        List<JsonNode> before =
                sealedTexts(item.from().stream().flatMap(value -> EntryLeaf.of(item.path(), value).stream()));
        return item.to().isPresent()
                && !before.isEmpty()
                && !Set.copyOf(before).containsAll(sealedTexts(newLeaves(item)));
    }

    private static List<JsonNode> sealedTexts(Stream<EntryLeaf> leaves) {
        return leaves.filter(EntryLeaf::isSealed).map(EntryLeaf::value).toList();
    }

    /** One warning for each added or changed value that looks like a password. */
    static List<String> warnings(FileDiff layer) {
        return warnings(layer.items().stream().flatMap(item -> item.to().stream()));
    }

    static List<String> warnings(Stream<FileValue> values) {
        return values.filter(to -> EntryLeaf.of(to.path(), to.value()).stream().anyMatch(PlanSecrets::looksSecret))
                .map(to -> to.file().name() + ": " + PlanReport.shown(to.path())
                        + " looks like a password or token in plain text; encrypt it with parley config seal")
                .toList();
    }

    private static Stream<EntryLeaf> newLeaves(Item item) {
        return item.to().stream().flatMap(to -> EntryLeaf.of(item.path(), to.value()).stream());
    }

    /** Hiding an innocent value does no harm, so this accepts more than a node refuses. */
    private static boolean looksSecret(EntryLeaf leaf) {
        String text = leaf.value().asString("");
        return PlainPasswords.isPassword(leaf)
                || (!leaf.isSealed()
                        && !HARMLESS.matcher(text).matches()
                        && (SECRET_NAME.matcher(leaf.key()).find()
                                || URL_WITH_PASSWORD.matcher(text).find()));
    }
}
