package dev.parley.store.state;

import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.ConfigCommand.DeleteSchema;
import dev.parley.store.command.ConfigCommand.PutSchema;
import dev.parley.store.command.Outcome;
import dev.parley.store.config.SchemaScope;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Version;
import dev.parley.store.view.ConfigSchemas;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Schemas of the configuration. What a schema says is for the members to judge; here it is bytes. */
final class SchemaHandler {
    private SchemaHandler() {}

    /** Refused when a value below the prefix is newer than those that were judged by the schema. */
    static Outcome put(BatchContext run, String author, PutSchema put, Precondition precondition) {
        if (put.judgedRevision() > 0 && isNewerThan(run, put)) {
            return new Outcome.Superseded("the configuration below " + put.prefix() + " changed since it was judged");
        }
        Optional<Outcome> rollout = ConfigPaths.rolloutIn(
                run.map(), run.revision(), KeyRange.prefix(put.prefix().bytes()));
        if (rollout.isPresent()) {
            return rollout.get(); // its values were judged by the schemas that there were
        }
        long former = revision(run, put.prefix());
        boolean isNew = former == 0;
        if (isNew && ConfigSchemas.all(run.map(), run.revision()).size() >= Limits.SCHEMAS_MAX) {
            return new Outcome.LimitReached("schemas", Limits.SCHEMAS_MAX);
        }
        Optional<Outcome> changed = KeyHandler.preconditionRefusal(put.prefix(), former, precondition);
        if (changed.isPresent()) {
            return changed.get();
        }
        run.put(Keyspace.CONFIG_SCHEMA, put.prefix(), "application/json", put.json());
        changed(run, author, put.prefix());
        return new Outcome.SchemaStored(run.revision(), isNew);
    }

    /** 0 when there is none. */
    private static long revision(BatchContext run, Key prefix) {
        return run.map()
                .liveAt(Keyspace.CONFIG_SCHEMA, prefix, run.revision())
                .map(Version.Live::modRevision)
                .orElse(0L);
    }

    private static boolean isNewerThan(BatchContext run, PutSchema put) {
        if (!run.hasApplicationSchemas()) {
            return isNewerThan(
                    run, put, Keyspace.CONFIG, KeyRange.prefix(put.prefix().bytes()));
        }
        KeyRange range = new SchemaScope(put.prefix()).range();
        return isNewerThan(run, put, Keyspace.CONFIG, range) || isNewerThan(run, put, Keyspace.CONFIG_TRAIL, range);
    }

    private static boolean isNewerThan(BatchContext run, PutSchema put, Keyspace keyspace, KeyRange range) {
        List<Key> newer = new ArrayList<>(1);
        run.map().scan(keyspace, range, run.revision(), false, (path, live) -> {
            if (live.modRevision() > put.judgedRevision()) {
                newer.add(path);
            }
            return newer.isEmpty();
        });
        return !newer.isEmpty();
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
        run.map().put(Keyspace.CONFIG_SCHEMA, delete.prefix(), new Version.Tombstone(run.nextRevision()));
        changed(run, author, delete.prefix());
        return new Outcome.Acknowledged();
    }

    private static void changed(BatchContext run, String author, Key prefix) {
        SystemKeys.putNumber(run.map(), SystemKeys.SCHEMA_REVISION, run.nextRevision());
        run.commit(author, List.of(new Change(Keyspace.CONFIG_SCHEMA, prefix)));
    }
}
