package dev.parley.http.cli.config.files;

import com.fasterxml.jackson.databind.JsonNode;
import dev.parley.coordination.secret.SealedText;
import dev.parley.http.appconfig.PropertyNames;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.node.config.ConfigException;
import dev.parley.store.data.Limits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What has to change in one layer so that it matches the files.
 *
 * <p>A stored value that the files lack is deleted only when pruning, and a sealed one never. There are two exceptions, in which the files
 * replace the value rather than lack it: the value belongs to a {@linkplain EntryPaths#setting setting} that the files define, such as the
 * tail of a list that became shorter, or it is an empty object that gets members.
 */
final class LayerDiff {
    enum Kind {
        ADD,
        CHANGE,
        DELETE,
        /** The files lack the value, and it stays. */
        KEEP
    }

    /** @param path relative to the layer */
    record Item(Kind kind, String path, Optional<JsonNode> from, Optional<FileValue> to) {}

    private final FileLayer files;
    private final StoredLayer stored;
    private final boolean prune;
    private final NavigableMap<String, FileValue> wanted;
    private final Map<String, FileValue> listConflicts;
    private final Map<String, FileValue> wantedSettings = new HashMap<>();
    private final Set<String> wantedNames = new HashSet<>();
    private final Set<String> numberedMaps = new HashSet<>();
    private final Set<String> sealedSettings = new HashSet<>();
    private final NavigableMap<String, Item> items = new TreeMap<>();

    /** @throws CommandFailure when the files cannot be applied without losing a value that must stay */
    LayerDiff(FileLayer files, StoredLayer stored, boolean prune) {
        this.files = files;
        this.stored = stored;
        this.prune = prune;
        // Comparing a huge file takes seconds, so a file that cannot fit is refused first.
        long writes = stored.writesAtLeast(files.settingNames());
        if (writes > Limits.CHANGES_PER_PROPOSAL_MAX) {
            throw new ConfigException(files.origin() + ": at least " + writes
                    + " changes are needed, but a release holds at most " + Limits.CHANGES_PER_PROPOSAL_MAX);
        }
        StoredSpelling spelling = new StoredSpelling(files, stored);
        wanted = spelling.wanted();
        listConflicts = spelling.listConflicts();
        wanted.forEach((path, value) -> {
            wantedSettings.put(EntryPaths.setting(path), value);
            if (SealedText.occursIn(value.value())) {
                sealedSettings.add(EntryPaths.setting(path));
            }
        });
        findNumberedMaps();
        stored.values().forEach((path, value) -> {
            if (!wanted.containsKey(path)) {
                Kind kind = mustDelete(path, value) ? Kind.DELETE : Kind.KEEP;
                items.put(path, new Item(kind, path, Optional.of(value), Optional.empty()));
            }
        });
        wanted.values().forEach(this::compare);
    }

    private boolean mustDelete(String path, JsonNode value) {
        FileValue replacement = wantedSettings.get(EntryPaths.setting(path));
        if (replacement != null && !isOtherMapKey(path)) {
            requireStillSealed(path, value, replacement);
            return true;
        }
        boolean isSealed = SealedText.occursIn(value);
        if (prune && !isSealed) {
            return true;
        }
        Optional<FileValue> blocked = EntryPaths.conflict(path, wanted)
                .map(wanted::get)
                .filter(other -> !isEmptyObject(other.value()) || other.path().length() > path.length())
                .or(() -> Optional.ofNullable(listConflicts.get(path)));
        if (blocked.isEmpty() || isEmptyObject(value)) {
            return blocked.isPresent();
        }
        throw refusal(
                blocked.get(),
                "cannot be stored beside " + files.prefix() + path
                        + (isSealed
                                ? ", which is sealed; delete that entry first"
                                : "; delete that entry first, or run apply with --prune"));
    }

    /** The files replace a list as a whole, but only add to a map whose keys are numbers. */
    private boolean isOtherMapKey(String path) {
        return numberedMaps.contains(EntryPaths.setting(path)) && !wantedNames.contains(PropertyNames.of(path));
    }

    private void findNumberedMaps() {
        wanted.keySet().forEach(path -> wantedNames.add(PropertyNames.of(path)));
        Stream.concat(wantedNames.stream(), stored.values().keySet().stream().map(PropertyNames::of))
                .collect(Collectors.groupingBy(PropertyNames::withoutIndex))
                .forEach((setting, names) -> {
                    if (!names.contains(setting) && PropertyNames.areMapKeys(names)) {
                        numberedMaps.add(setting);
                    }
                });
    }

    private void compare(FileValue value) {
        String path = value.path();
        JsonNode former = stored.values().get(path);
        if (former == null) {
            // An empty object only says that the branch exists, which the values that stay below it do as well.
            if (EntryPaths.below(path, items).values().stream().noneMatch(item -> item.kind() == Kind.KEEP)) {
                items.put(path, new Item(Kind.ADD, path, Optional.empty(), Optional.of(value)));
            }
        } else if (!JsonValues.same(former, value.value())) {
            requireStillSealed(path, former, value);
            items.put(path, new Item(Kind.CHANGE, path, Optional.of(former), Optional.of(value)));
        }
    }

    /** Plain text in place of a secret is either a placeholder that would break the program, or a secret that would enter the history. */
    private void requireStillSealed(String path, JsonNode former, FileValue replacement) {
        if (SealedText.occursIn(former) && !sealedSettings.contains(EntryPaths.setting(path))) {
            throw refusal(
                    replacement,
                    "would replace the sealed value of " + files.prefix() + path + " with plain text; remove the key"
                            + " from the file, seal its value with parley config seal, or delete the entry first");
        }
    }

    private static CommandFailure refusal(FileValue value, String cause) {
        return new CommandFailure(ExitCode.FAILED, value.file().name() + ": " + value.path() + " " + cause);
    }

    private static boolean isEmptyObject(JsonNode value) {
        return value.isObject() && value.isEmpty();
    }

    FileLayer files() {
        return files;
    }

    /** Sorted by path. */
    List<Item> items() {
        return List.copyOf(items.values());
    }

    List<StoredLayer.EntryWrite> writes() {
        List<String> deleted = new ArrayList<>();
        Map<String, JsonNode> put = new TreeMap<>();
        for (Item item : items.values()) {
            item.to().ifPresent(value -> put.put(item.path(), value.value()));
            if (item.kind() == Kind.DELETE) {
                deleted.add(item.path());
            }
        }
        return stored.writes(deleted, put);
    }

    /** The file that causes a write of the entry; for a deletion, all files of the layer. */
    String originOf(String entry) {
        return items.values().stream()
                .filter(item -> stored.entryOf(item.path()).equals(entry))
                .flatMap(item -> item.to().stream())
                .map(value -> value.file().name())
                .findFirst()
                .or(() -> Optional.ofNullable(wanted.get(entry))
                        .map(value -> value.file().name()))
                .orElseGet(files::origin);
    }
}
