package dev.parley.http.cli.config;

import dev.parley.coordination.config.change.Doubt;
import dev.parley.coordination.config.edit.CompletedChanges;
import dev.parley.coordination.config.edit.EntryPaths;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.http.cli.shared.client.ChangeOptions;
import dev.parley.http.cli.shared.client.ChangingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.client.OwnPermissions;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.message.Percent;
import dev.parley.http.message.ProblemType;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.LayerPath;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads the list in which a path names an element, and makes the release that edits it. A node of version 1.5 would wipe the list. */
final class StoredList {
    private final ChangingCommand command;
    private final String path;
    private final OwnPermissions permissions;

    StoredList(ChangingCommand command, String path) {
        this.command = command;
        this.path = path;
        this.permissions = new OwnPermissions(command);
    }

    /**
     * The release is refused if the list changes after this read, so that no concurrent change is lost.
     *
     * @param ifRevision if positive, the revision that the list's entry must have
     * @return empty if the path is to be stored as an entry of its own
     */
    Optional<ObjectNode> releaseWith(JsonNode element, long ifRevision) {
        return LayerPath.of(path)
                .filter(parts -> EntryPaths.isListElement(parts.entry())
                        && Key.ruleBrokenBy(Bytes.utf8(path)).isEmpty())
                .flatMap(parts -> releaseWith(parts, element, ifRevision));
    }

    private Optional<ObjectNode> releaseWith(LayerPath parts, JsonNode element, long ifRevision) {
        if (!permissions.include("read config " + parts.layer() + "*")) {
            String name = PropertyNames.of(parts.entry());
            if (!PropertyNames.hasLargeIndex(name)) {
                command.allow.require(
                        Doubt.LIST_ELEMENT,
                        "The single element " + path
                                + " may break a list, and that cannot be checked because you may not read "
                                + parts.layer() + ". Set the whole list at " + parts.layer()
                                + PropertyNames.escape(PropertyNames.withoutIndex(name)) + ".");
            }
            return Optional.empty();
        }
        NodeAnswer layer;
        try {
            layer = command.get("/v1/config?relative=true&prefix=" + Percent.encode(parts.layer()));
        } catch (CommandFailure failure) {
            if (failure.status() == 422) {
                return Optional.empty(); // The layer is too large for one response, and so for every application.
            }
            throw failure;
        }
        Map<String, Bytes> entries = new LinkedHashMap<>();
        layer.json().forEachEntry((entry, value) -> entries.put(entry, Bytes.utf8(value.toString())));
        var requested = new ConfigChange(Key.of(path), Optional.of(Bytes.utf8(element.toString())));
        List<ConfigChange> changes;
        try {
            changes = CompletedChanges.ofLayer(new ConfigLayer(parts.layer(), entries), List.of(requested), true);
        } catch (UnrepresentableConfig tooLarge) {
            return Optional.empty();
        }
        String list = changes.getFirst().path().toString();
        if (list.equals(path) || !mayWrite(list)) {
            return Optional.empty();
        }
        if (ifRevision > 0) {
            requireRevision(list, layer.revision(), ifRevision);
        }
        return Optional.of(release(changes, changes.size() == 1 ? list : parts.layer(), layer.revision()));
    }

    private boolean mayWrite(String entry) {
        try {
            return permissions.include("write config " + entry);
        } catch (CommandFailure failure) {
            if (failure.status() == 400) {
                return true; // No permission can spell this path, so the release must find out.
            }
            throw failure;
        }
    }

    private void requireRevision(String list, long readAt, long expected) {
        String actual = command.get("/v1/config/" + Percent.encode(list) + "?revision=" + readAt)
                .header("ETag")
                .orElse("")
                .replaceAll("[^0-9]", "");
        if (!actual.equals(Long.toString(expected))) {
            String message = "the list " + list + " was last modified at revision " + actual + "; nothing was changed";
            throw new CommandFailure(
                    ExitCode.FAILED,
                    message,
                    Endpoint.JSON
                            .createObjectNode()
                            .put("type", ProblemType.URN + ProblemType.PRECONDITION_FAILED.typeName())
                            .put("title", message)
                            .put("status", 412));
        }
    }

    private static ObjectNode release(List<ConfigChange> changes, String guarded, long revision) {
        ObjectNode release = Endpoint.JSON.createObjectNode();
        ArrayNode items = release.putArray("changes");
        for (ConfigChange change : changes) {
            String entry = change.path().toString();
            change.json()
                    .ifPresentOrElse(
                            value -> items.add(ChangeOptions.entry(entry, value.unsafeArray())),
                            () -> items.addObject().put("path", entry).put("delete", true));
        }
        release.putObject("unchanged")
                .put("since", revision)
                .putArray("prefixes")
                .add(guarded);
        return release;
    }
}
