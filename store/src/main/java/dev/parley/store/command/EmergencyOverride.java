package dev.parley.store.command;

import dev.parley.store.data.Bounds;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Limits;
import java.util.List;

/** Applies a change of the configuration regardless of protections and freezes. All of the change's other conditions still apply. */
@StoredAs(161)
public record EmergencyOverride(String reason, Command.ClientCommand command) implements Command.ClientCommand {
    public EmergencyOverride {
        Bounds.within("length of the reason", reason.length(), 1, Limits.EMERGENCY_CHARS_MAX);
        if (command instanceof EmergencyOverride || !changesConfiguration(command.unconditional())) {
            throw new IllegalArgumentException("no protection applies to this command");
        }
    }

    private static boolean changesConfiguration(Command command) {
        return command instanceof ConfigCommand.Propose
                || command instanceof ConfigCommand.ProposeIfUnchanged
                || command instanceof ConfigCommand.ProposeChecked
                || command instanceof ConfigCommand.ProposeRollback
                || command instanceof ConfigCommand.PutSchema
                || command instanceof ConfigCommand.DeleteSchema
                || command instanceof RolloutCommand.ProposeRollout
                || command instanceof RolloutCommand.SteerRollout
                || command instanceof RolloutCommand.AcceptUntried;
    }

    @Override
    public Command unconditional() {
        return command.unconditional();
    }

    @Override
    public Precondition precondition() {
        return command.precondition();
    }

    @Override
    public Space space() {
        return command.space();
    }

    @Override
    public int sinceLevel() {
        return Math.max(EntryCodec.LEVEL_OF_TEAMS, command.sinceLevel());
    }

    @Override
    public List<KeyRange> writes(Found found) {
        return List.of();
    }
}
