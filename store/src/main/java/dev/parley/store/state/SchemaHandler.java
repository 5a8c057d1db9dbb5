package dev.parley.store.state;

import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.ConfigCommand.DeleteSchema;
import dev.parley.store.command.ConfigCommand.PutSchema;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.SchemaEdit;
import dev.parley.store.config.CommitGuard;
import dev.parley.store.config.NewerValues;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Version;
import java.util.List;
import java.util.Optional;

/** Schemas of the configuration. What a schema says is for the members to judge; here it is bytes. */
final class SchemaHandler {
    private SchemaHandler() {}

    /** Refused when a value below the prefix is newer than those that were judged by the schema. */
    static Outcome put(BatchContext run, String author, PutSchema put, Precondition precondition) {
        if (put.judgedRevision() > 0 && isNewerThan(run, put)) {
            return CommitGuard.overtakenSchema(put.prefix());
        }
        Optional<Outcome> rollout = ConfigPaths.rolloutIn(
                run.map(), run.revision(), KeyRange.prefix(put.prefix().bytes()));
        if (rollout.isPresent()) {
            return rollout.get(); // its values were judged by the schemas that there were
        }
        long former = revision(run, put.prefix());
        boolean isNew = former == 0;
        Optional<Outcome> full = isNew ? run.limitRefusal(CountedLimit.SCHEMAS) : Optional.empty();
        if (full.isPresent()) {
            return full.get();
        }
        Optional<Outcome> changed = KeyHandler.preconditionRefusal(put.prefix(), former, precondition);
        if (changed.isPresent()) {
            return changed.get();
        }
        run.commit(author, write(run, author, List.of(new SchemaEdit(put.prefix(), Optional.of(put.json()), false))));
        return new Outcome.SchemaStored(run.revision(), isNew);
    }

    /** 0 when there is none. */
    static long revision(BatchContext run, Key prefix) {
        return run.map()
                .liveAt(Keyspace.CONFIG_SCHEMA, prefix, run.revision())
                .map(Version.Live::modRevision)
                .orElse(0L);
    }

    private static boolean isNewerThan(BatchContext run, PutSchema put) {
        return run.hasApplicationSchemas()
                ? NewerValues.underSchema(run.map(), run.revision(), put.prefix(), put.judgedRevision())
                : NewerValues.inRange(
                        run.map(),
                        run.revision(),
                        Keyspace.CONFIG,
                        KeyRange.prefix(put.prefix().bytes()),
                        put.judgedRevision());
    }

    static Outcome delete(BatchContext run, String author, DeleteSchema delete, Precondition precondition) {
        long former = revision(run, delete.prefix());
        Optional<Outcome> changed = KeyHandler.preconditionRefusal(delete.prefix(), former, precondition);
        if (changed.isPresent()) {
            return changed.get();
        }
        if (former == 0) {
            return new Outcome.SchemaUnknown(delete.prefix());
        }
        run.commit(author, write(run, author, List.of(new SchemaEdit(delete.prefix(), Optional.empty(), false))));
        return new Outcome.Acknowledged();
    }

    /** Why the schemas of a review cannot be changed now, apart from the values that they must accept. */
    static Optional<Outcome> refusal(BatchContext run, String author, List<SchemaEdit> edits) {
        long added = 0;
        for (SchemaEdit edit : edits) {
            boolean exists = revision(run, edit.prefix()) > 0;
            if (edit.json().isEmpty() && !exists) {
                return Optional.of(new Outcome.SchemaUnknown(edit.prefix()));
            }
            added += exists ? 0 : 1;
        }
        return run.limitRefusal(CountedLimit.SCHEMAS, added, author);
    }

    /** The values of a running roll-out were checked against the schemas at its start. */
    static Optional<Outcome> rolloutInTheWay(BatchContext run, List<SchemaEdit> edits) {
        return edits.stream()
                .filter(edit -> edit.json().isPresent())
                .flatMap(edit ->
                        ConfigPaths.rolloutIn(
                                run.map(),
                                run.revision(),
                                KeyRange.prefix(edit.prefix().bytes()))
                                .stream())
                .findFirst();
    }

    /** Changes schemas as of the next revision. Returns what this adds to that revision. */
    static List<Change> write(BatchContext run, String author, List<SchemaEdit> edits) {
        for (SchemaEdit edit : edits) {
            if (edit.json().isEmpty()) {
                run.removeFromShare(CountedLimit.SCHEMAS, edit.prefix());
            } else if (revision(run, edit.prefix()) == 0) {
                run.addToShare(CountedLimit.SCHEMAS, edit.prefix(), author);
            }
            edit.json()
                    .ifPresentOrElse(
                            json -> run.put(Keyspace.CONFIG_SCHEMA, edit.prefix(), "application/json", json),
                            () -> run.map()
                                    .put(
                                            Keyspace.CONFIG_SCHEMA,
                                            edit.prefix(),
                                            new Version.Tombstone(run.nextRevision())));
            SystemKeys.putNumber(run.map(), SystemKeys.SCHEMA_REVISION, run.nextRevision());
        }
        return edits.stream()
                .map(edit -> new Change(Keyspace.CONFIG_SCHEMA, edit.prefix()))
                .toList();
    }
}
