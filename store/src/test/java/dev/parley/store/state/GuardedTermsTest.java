package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.command.LockCommand;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.PlacementCommand;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.command.Submission.Fence;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.LockName;
import dev.parley.store.data.LockName.Kind;
import dev.parley.store.view.Leadership;
import dev.parley.store.view.LiveMembers;
import dev.parley.store.view.Processes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which singletons may write the keys that a guard of their name protects. */
final class GuardedTermsTest {
    private static final String NODE = StateScript.NODE;
    private static final String NAME = "nightly";

    private final StateScript script = new StateScript();
    private long epoch;

    @BeforeEach
    void startBeforeTheUpgrade() {
        script.leadUpgraded();
        script.run(new LivenessCommand.Enter(NODE, new UUID(5, 1), "1", List.of(), 1, LivenessCommand.Origin.NONE));
        script.run(new MemberCommand.ClaimLeadership(NODE, new UUID(8, 1)));
        epoch = Leadership.in(script.map).orElseThrow().epoch();
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.LEVEL_OF_ONE_HOLDER - 1));
        script.run(new LockCommand.PutGuard(NAME, "g", Bytes.utf8("reports/")));
    }

    private void upgrade() {
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.LEVEL_OF_ONE_HOLDER));
    }

    private Outcome ask(Kind kind, String name) {
        var lease = new LeaseChoice.Own(Duration.ofMinutes(1));
        return script.run(new LockCommand.Acquire(new LockName(kind, name), "me", lease, 1, 1, Bytes.EMPTY, true));
    }

    private Fence hold(Kind kind, String name) {
        return new Fence(
                kind.text(),
                name,
                ((Outcome.LockGranted) ask(kind, name)).holder().token());
    }

    private void release(Fence fence) {
        script.run(
                new LockCommand.Release(new LockName(Kind.ofText(fence.kind()).orElseThrow(), NAME), fence.token()));
    }

    private Fence startProcess(int instances) {
        script.run(new ProcessCommand.PutProcess(NAME, ProcessHandlerTest.specification(instances)));
        long revision = Processes.find(script.map, NAME).orElseThrow().revision();
        long memberEpoch = LiveMembers.find(script.map, NODE).orElseThrow().memberEpoch();
        script.run(new PlacementCommand.PlaceInstance(epoch, NAME, revision, NODE, memberEpoch, NODE));
        return new Fence(
                Processes.FENCE,
                NAME,
                Processes.placement(script.map, NAME, NODE).orElseThrow().fencingToken());
    }

    private void assertWrite(Class<? extends Outcome> expected, Fence... fences) {
        assertInstanceOf(
                expected,
                script.run(new Submission(StateScript.put("reports/a", "x"), "", Optional.empty(), List.of(fences))));
    }

    @Test
    void aLeaderWritesFromTheUpgradeUntilItsTermEnds() {
        Fence term = hold(Kind.ELECTION, NAME);
        assertWrite(Outcome.Guarded.class, term);
        upgrade();
        assertWrite(Outcome.Stored.class, term);
        assertWrite(Outcome.Guarded.class, hold(Kind.ELECTION, "other"));

        release(term);
        hold(Kind.LOCK, NAME);
        assertWrite(Outcome.Fenced.class, term);
    }

    @Test
    void ofTheHoldersFromBeforeTheUpgradeOnlyOneWritesAtATime() {
        Fence process = startProcess(1);
        Fence term = hold(Kind.ELECTION, NAME);
        Fence lock = hold(Kind.LOCK, NAME);
        Fence permit = hold(Kind.SEMAPHORE, NAME);
        upgrade();
        assertWrite(Outcome.Guarded.class, process, term, permit);
        assertWrite(Outcome.Stored.class, process, lock);

        release(lock);
        assertWrite(Outcome.Guarded.class, process, permit);
        assertWrite(Outcome.Stored.class, term);

        release(term);
        assertWrite(Outcome.Guarded.class, permit);
        assertWrite(Outcome.Stored.class, process);
    }

    @Test
    void aProcessWithSeveralInstancesIsNoSingleton() {
        upgrade();
        assertWrite(Outcome.Guarded.class, startProcess(2));
    }
}
