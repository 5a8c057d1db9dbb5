package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.edit.FileValue;
import dev.parley.coordination.config.layer.EntryLeaf;
import dev.parley.coordination.config.layer.PlainPasswords;
import dev.parley.coordination.secret.SealedText;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.store.data.LayerPath;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** The plain passwords in the files of one prefix, which {@code --seal} turns into secrets on their way in. Only layers can hold secrets. */
final class FilePasswords {
    /** A scalar of a layer, whatever its spelling. */
    private record Name(String layer, long name) {}

    private record Password(Name name, String text) {}

    /** @param position among the scalars of the entry */
    private record StoredSecret(String path, int position, JsonNode sealed) {}

    private final FileLayer files;
    private final StoredEntries stored;
    private final List<FileValue> values;

    FilePasswords(FileLayer files, StoredEntries stored) {
        this.files = files;
        this.stored = stored;
        this.values = files.values().values().stream()
                .filter(value -> LayerPath.of(pathOf(value)).isPresent()
                        && !PlainPasswords.in(pathOf(value), value.value()).isEmpty())
                .toList();
    }

    private String pathOf(FileValue value) {
        return files.prefix() + value.path();
    }

    /** The paths of the passwords that are not stored as plain text already. */
    List<String> newPaths() {
        if (values.isEmpty()) {
            return List.of();
        }
        Set<String> known = new HashSet<>();
        stored.below(files.prefix())
                .forEach((entry, value) -> known.addAll(PlainPasswords.in(files.prefix() + entry, value)));
        return values.stream()
                .filter(value -> !known.containsAll(PlainPasswords.in(pathOf(value), value.value())))
                .map(this::pathOf)
                .toList();
    }

    /** Each sealing gives a different text, so a password that has not changed keeps the text that is stored. */
    void seal(AskingCommand command) {
        if (values.isEmpty()) {
            return;
        }
        Map<Name, StoredSecret> secrets = storedSecrets();
        Map<Password, JsonNode> sealed = new HashMap<>();
        files.replaceValues(value -> LayerPath.of(pathOf(value))
                .map(path -> PlainPasswords.replace(
                        pathOf(value),
                        value.value(),
                        leaf -> sealed.computeIfAbsent(
                                new Password(
                                        new Name(path.layer(), leaf.name()),
                                        leaf.value().asString("")),
                                password -> Optional.ofNullable(secrets.get(password.name()))
                                        .filter(secret -> holds(command, secret, password.text()))
                                        .map(StoredSecret::sealed)
                                        .orElseGet(
                                                () -> OpenedSecrets.sealed(command, path.layer(), password.text())))))
                .orElse(value.value()));
    }

    private Map<Name, StoredSecret> storedSecrets() {
        Map<Name, StoredSecret> secrets = new HashMap<>();
        stored.below(files.prefix()).forEach((entry, value) -> LayerPath.of(files.prefix() + entry)
                .filter(path -> SealedText.occursIn(value))
                .ifPresent(path -> {
                    List<EntryLeaf> leaves = EntryLeaf.of(path.entry(), value);
                    for (int i = 0; i < leaves.size(); i++) {
                        if (leaves.get(i).isSealed()) {
                            secrets.put(
                                    new Name(path.layer(), leaves.get(i).name()),
                                    new StoredSecret(
                                            files.prefix() + entry,
                                            i,
                                            leaves.get(i).value()));
                        }
                    }
                }));
        return secrets;
    }

    /** If the entry changes meanwhile, the release is refused for its condition, whatever this returns. */
    private static boolean holds(AskingCommand command, StoredSecret secret, String password) {
        try {
            return EntryLeaf.of("", OpenedSecrets.open(command, secret.path(), "")).stream()
                    .skip(secret.position())
                    .limit(1)
                    .anyMatch(leaf -> leaf.value().asString("").equals(password));
        } catch (CommandFailure failure) {
            if (failure.status() != 403) {
                throw failure;
            }
            command.note(PlanReport.shown(secret.path())
                    + " counts as changed, because comparing it needs the permission read secret");
            return false;
        }
    }
}
