package dev.parley.coordination.config.change;

import dev.parley.coordination.config.IneffectiveRules;
import dev.parley.coordination.config.SchemaDrafts;
import dev.parley.coordination.config.SchemaRules;
import dev.parley.coordination.config.layer.JsonEquality;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.coordination.json.StrictJson;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.SchemaEdit;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Version;
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.ConfigEntry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Tells the new schemas of a change from those that it repeats or brings back. A new schema is refused if a rule in it checks nothing, and
 * gets the {@linkplain SchemaRules strict rules}. The others are stored as they are, and so keep their verdicts.
 */
public final class NewSchemas {
    private NewSchemas() {}

    /** A schema that a request wants to store, and the one that it replaces. */
    private record Sent(Key path, Bytes text, JsonNode json, Optional<JsonNode> stored, boolean isBroughtBack) {
        Sent(Key path, Bytes text, Optional<Bytes> stored, boolean isBroughtBack) {
            this(path, text, StrictJson.stored(text), stored.map(StrictJson::stored), isBroughtBack);
        }

        private boolean repeats(Optional<JsonNode> other) {
            return other.filter(schema -> JsonEquality.sameIgnoringScale(schema, json))
                    .isPresent();
        }

        void requireEffective(Supplier<Optional<String>> wrongDepth) {
            if (isBroughtBack || repeats(stored.map(schema -> SchemaRules.asWritten(schema, json)))) {
                return;
            }
            List<String> findings = IneffectiveRules.in(json);
            if (findings.isEmpty()) {
                findings = wrongDepth.get().stream().toList();
            }
            if (!findings.isEmpty()) {
                throw RefusedChange.doubtful(
                        Doubt.INEFFECTIVE_RULE,
                        path.toString(),
                        "The schema for " + path + " has a rule that would check nothing. "
                                + String.join(" ", findings));
            }
        }

        Bytes toStore(StateSnapshot read) {
            if (repeats(stored)) {
                return text;
            }
            if (ClusterState.formatLevel(read.view()) < EntryCodec.LEVEL_OF_INTENDED_CONFIG) {
                requireDraftOfOlderNodes();
                return text;
            }
            Bytes marked = isBroughtBack ? text : SchemaRules.marked(text);
            requireFits(Stream.of(Optional.of(marked)));
            return marked;
        }

        /** A node of version 1.5 could not use the schema, and would vote against every value. */
        private void requireDraftOfOlderNodes() {
            if (json.findValues("$schema").stream().anyMatch(id -> SchemaDrafts.isUnversioned(id.stringValue("")))) {
                throw new RefusedChange(new ChangeRefusal.MalformedSchema(
                        "",
                        "a $schema without a draft needs format level " + EntryCodec.LEVEL_OF_INTENDED_CONFIG
                                + "; remove it, or finish the upgrade first"));
            }
        }
    }

    /**
     * Checks the well-formed schema of a prefix, and returns the text to store.
     *
     * @throws RefusedChange if the schema is doubtful
     */
    static Bytes admit(ChangeContext context, StateSnapshot read, Key prefix, Bytes schema) {
        Sent sent = sentFor(context, read, prefix, schema);
        Doubts.unlessAllowed(
                context,
                Doubt.INEFFECTIVE_RULE,
                () -> sent.requireEffective(() -> SchemaDepth.ofPrefix(context, read, prefix, sent.json())));
        return sent.toStore(read);
    }

    private static Sent sentFor(ChangeContext context, StateSnapshot read, Key prefix, Bytes schema) {
        Optional<Bytes> stored = read.get(Keyspace.CONFIG_SCHEMA, prefix).map(Version.Live::value);
        return new Sent(prefix, schema, stored, context.envelope().bringsBack());
    }

    /** The same for the edits of a review. A repeated request gets its first response, even if it is doubtful by now. */
    public static List<SchemaEdit> admit(ChangeContext context, List<SchemaEdit> edits) {
        if (edits.isEmpty()) {
            return edits;
        }
        try (StateSnapshot read = context.readNewest()) {
            boolean isRepeated = context.isRepeated(read);
            List<SchemaEdit> admitted = edits.stream()
                    .map(edit -> new SchemaEdit(
                            edit.prefix(),
                            edit.json()
                                    .map(json -> isRepeated
                                            ? sentFor(context, read, edit.prefix(), json)
                                                    .toStore(read)
                                            : admit(context, read, edit.prefix(), json)),
                            edit.isForced()))
                    .toList();
            requireFits(admitted.stream().map(SchemaEdit::json));
            return admitted;
        }
    }

    /** Refuses a doubtful schema of a service. The verdict depends on the stored schema, so one that the requester may not read passes. */
    static void check(ChangeContext context, StateSnapshot read, Release release) {
        for (Sent sent : sentIn(read, release)) {
            if (context.mayRead(sent.path())) {
                String service = ApplicationSchemas.describedBy(sent.path()).orElseThrow();
                sent.requireEffective(
                        () -> SchemaDepth.ofService(context, read, service, sent.json(), release.changes()));
            }
        }
    }

    /** The release with the texts to store for the schemas of services. */
    static Release asStored(StateSnapshot read, Release release) {
        Map<Key, Bytes> texts = new HashMap<>();
        sentIn(read, release).forEach(sent -> texts.put(sent.path(), sent.toStore(read)));
        if (texts.isEmpty()) {
            return release;
        }
        List<ConfigChange> stored = release.changes().stream()
                .map(change -> new ConfigChange(
                        change.path(), change.json().map(json -> texts.getOrDefault(change.path(), json))))
                .toList();
        requireFits(stored.stream().map(ConfigChange::json));
        return release.with(stored, release.request().precondition());
    }

    private static void requireFits(Stream<Optional<Bytes>> texts) {
        if (texts.flatMap(Optional::stream).mapToLong(Bytes::size).sum() > Limits.VALUE_BYTES_MAX) {
            throw RefusedChange.of(
                    Flaw.TOO_LARGE,
                    "The change exceeds " + Limits.VALUE_BYTES_MAX + " bytes once its new schemas have the keyword "
                            + SchemaRules.MARK + ".");
        }
    }

    private static List<Sent> sentIn(StateSnapshot read, Release release) {
        List<ConfigChange> schemas = release.changes().stream()
                .filter(change -> ApplicationSchemas.describedBy(change.path()).isPresent())
                .toList();
        if (schemas.isEmpty()) {
            return List.of();
        }
        boolean bringsBack =
                release.bringsBack() || release.request().restores().isPresent();
        // The release that the plan of a rename returns does not say so, but it deletes the schema at its former path.
        Optional<Bytes> moved = schemas.stream()
                .filter(change -> change.json().isEmpty())
                .findFirst()
                .flatMap(change -> storedAt(read, change.path()));
        return schemas.stream()
                .flatMap(change -> change.json().stream()
                        .map(text -> new Sent(
                                change.path(),
                                text,
                                storedAt(read, change.path()),
                                bringsBack
                                        || moved.filter(former -> JsonEquality.same(former, text))
                                                .isPresent())))
                .toList();
    }

    private static Optional<Bytes> storedAt(StateSnapshot read, Key path) {
        return read.get(Keyspace.CONFIG, path).map(live -> ConfigEntry.of(live).json());
    }
}
