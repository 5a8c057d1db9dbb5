package dev.parley.store.command;

import dev.parley.store.data.Bounds;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Limits;
import dev.parley.store.rollout.Census;
import java.util.List;
import java.util.Optional;

/**
 * A change, a review or an approval, together with the census that its node has taken. A roll-out that begins with a census follows the
 * rules for targets, and one that begins without a census follows those of format level 11.
 *
 * @param untried names of targets that the user accepts without a canary
 */
@StoredAs(165)
public record WithCensus(Census census, List<String> untried, Command.ClientCommand command)
        implements Command.ClientCommand {
    public WithCensus {
        untried = Bounds.list("untried targets", untried, Limits.LABELS_MAX);
        untried.forEach(name -> Bounds.text("target", name));
        if (command instanceof WithCensus
                || command instanceof EmergencyOverride
                || command instanceof ComputedChange) {
            throw new IllegalArgumentException("a census must directly enclose its command");
        }
    }

    public static Optional<WithCensus> of(Submission submission) {
        Command inner =
                submission.command() instanceof EmergencyOverride override ? override.command() : submission.command();
        return inner instanceof WithCensus counted ? Optional.of(counted) : Optional.empty();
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
        // Released entries ignore the level of the enclosed command, and would count as damaged if they needed more
        // now.
        return command.sinceLevel() >= EntryCodec.LEVEL_OF_SHARES
                ? command.sinceLevel()
                : Math.max(EntryCodec.LEVEL_OF_TARGETS, census.tailLevel());
    }

    @Override
    public List<KeyRange> writes(Found found) {
        return List.of();
    }
}
