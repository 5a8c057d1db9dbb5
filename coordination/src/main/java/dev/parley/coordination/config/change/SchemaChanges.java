package dev.parley.coordination.config.change;

import dev.parley.coordination.config.queue.ChangedPaths;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.command.Command;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.config.ChangeFootprint;
import dev.parley.store.config.SchemaScope;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.replica.Replica;
import dev.parley.store.view.CommandNeeds;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Attaches schemas to prefixes. */
public record SchemaChanges(ConfigChanges changes) {
    /** Either of two permissions allows a change of the prefix's schema. */
    public static void requirePermission(ChangeContext context, Key prefix) {
        SchemaPermission.require(
                context, CommandNeeds.toChangeSchema(new SchemaScope(prefix).writtenRange(), context::may));
    }

    /**
     * The state machine stores the schema only if the checked values are still there. Otherwise they are checked again.
     *
     * @param force attaches the schema even if existing values violate it
     */
    public Submitted put(ChangeContext context, Key prefix, Bytes schema, Precondition precondition, boolean force) {
        requirePermission(context, prefix);
        PrefixSchemaCheck.requireReadable(context, prefix);
        check().requireWellFormed(schema, "");
        var attempts = new ChangeAttempts(changes, context);
        attempts.catchUp();
        Replica.Result result = attempts.runWithoutVote(ChangeComputation.of(
                ChangeFootprint.ofSchema(prefix),
                ChangedPaths.of(List.of(), List.of(prefix)),
                List.of(new ConfigChange(prefix, Optional.of(schema))),
                () -> command(context, checked(attempts, prefix, schema, force), precondition)));
        return new Submitted(command(context, new ConfigCommand.PutSchema(prefix, schema, 0), precondition), result);
    }

    private static Command command(ChangeContext context, ConfigCommand.PutSchema put, Precondition precondition) {
        return context.withEmergency(
                precondition.equals(Precondition.NONE) ? put : new Command.WhenMatches(precondition, put));
    }

    /** Unless it is forced, the command names the revision at which every value satisfies the schema. */
    private ConfigCommand.PutSchema checked(ChangeAttempts attempts, Key prefix, Bytes schema, boolean force) {
        try (StateSnapshot read = attempts.read()) {
            Bytes text = NewSchemas.admit(attempts.context(), read, prefix, schema);
            if (force) {
                return new ConfigCommand.PutSchema(prefix, text, 0);
            }
            check().requireSatisfied(read, attempts.context(), prefix, text, Set.of());
            return new ConfigCommand.PutSchema(prefix, text, Math.max(1, read.revision()));
        }
    }

    private PrefixSchemaCheck check() {
        return new PrefixSchemaCheck(changes.applications().checker());
    }
}
