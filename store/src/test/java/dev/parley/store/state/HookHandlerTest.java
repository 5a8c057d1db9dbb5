package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.Command;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.Command.Precondition.Match;
import dev.parley.store.command.HookCommand;
import dev.parley.store.command.HookOptions;
import dev.parley.store.command.HookScope;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Key;
import dev.parley.store.view.ClusterEvents;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.Hooks;
import dev.parley.store.view.Hooks.Hook;
import dev.parley.store.view.Leadership;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

final class HookHandlerTest {
    private static final String URL = "http://example.org/x";

    private final StateScript script = new StateScript();

    private Outcome put(String id, String event, int priority) {
        return script.run(new HookCommand.PutHook(id, event, URL, priority));
    }

    private long becomeLeader() {
        script.run(new MemberCommand.RegisterMember(StateScript.NODE, new UUID(1, 1), "http://n1", 1));
        script.run(new MemberCommand.ClaimLeadership(StateScript.NODE, new UUID(2, 2)));
        return Leadership.in(script.map).orElseThrow().epoch();
    }

    private Hook hook(String id) {
        return Hooks.find(script.map, id, ClusterState.revision(script.map)).orElseThrow();
    }

    @Test
    @DisplayName("a hook is made, changed and taken away, each in a revision of its own")
    void aHookIsMadeChangedAndTakenAway() {
        assertEquals(new Outcome.HookStored(1, true), put("a", "node_left", 5));
        assertEquals(new Outcome.HookStored(2, false), put("a", "*", 6));
        put("b", "node_left", 0);
        assertEquals(
                List.of(
                        new Hook("a", "*", URL, 6, HookScope.UNLIMITED, HookOptions.DEFAULT, 1, 2),
                        new Hook("b", "node_left", URL, 0, HookScope.UNLIMITED, HookOptions.DEFAULT, 3, 3)),
                Hooks.all(script.map, 3));
        assertTrue(hook("a").wants("anything"));
        assertTrue(!hook("b").wants("node_joined"));
        assertInstanceOf(Outcome.Acknowledged.class, script.run(new HookCommand.DeleteHook("a")));
        assertEquals(new Outcome.HookUnknown("a"), script.run(new HookCommand.DeleteHook("a")));
        assertEquals(1, Hooks.all(script.map, ClusterState.revision(script.map)).size());
    }

    @Test
    void aHookIsChangedAndTakenAwayOnlyWhileItIsAsTheClientSawIt() {
        Precondition isNew = new Precondition(new Match.Absent(), new Match.Any());
        var put = new HookCommand.PutHook("a", "*", URL, 0);
        var delete = new HookCommand.DeleteHook("a");
        assertEquals(new Outcome.HookStored(1, true), script.run(new Command.WhenMatches(isNew, put)));
        Outcome isAtOne = new Outcome.PreconditionFailed(Key.of("a"), 1);
        assertEquals(isAtOne, script.run(new Command.WhenMatches(isNew, put)));
        assertEquals(isAtOne, script.run(new Command.WhenMatches(at(7), put)));
        assertEquals(isAtOne, script.run(new Command.WhenMatches(at(7), delete)));
        assertEquals(new Outcome.HookStored(2, false), script.run(new Command.WhenMatches(at(1), put)));
        assertInstanceOf(Outcome.Acknowledged.class, script.run(new Command.WhenMatches(at(2), delete)));
        assertEquals(
                new Outcome.PreconditionFailed(Key.of("a"), 0), script.run(new Command.WhenMatches(at(2), delete)));
    }

    private static Precondition at(long revision) {
        return new Precondition(new Match.OneOf(List.of(revision)), new Match.Absent());
    }

    @Test
    void aNewHookIsToldOfWhatHappensFromNowOnAndAChangedOneGoesOnWhereItWas() {
        long epoch = becomeLeader();
        put("a", "*", 0);
        long begin = ClusterEvents.next(script.map) - 1;
        assertTrue(begin > 0, "there was an election");
        assertEquals(begin, Hooks.notified(script.map, "a"));
        long created = hook("a").created();
        assertInstanceOf(
                Outcome.Acknowledged.class, script.run(new LeaderCommand.HookNotified(epoch, "a", created, begin + 3)));
        put("a", "node_left", 0);
        assertEquals(begin + 3, Hooks.notified(script.map, "a"));
    }

    @Test
    void onlyTheLeaderSaysWhatWasTakenAndOnlyForwards() {
        long epoch = becomeLeader();
        put("a", "*", 0);
        long created = hook("a").created();
        assertInstanceOf(
                Outcome.Superseded.class, script.run(new LeaderCommand.HookNotified(epoch - 1, "a", created, 50)));
        assertInstanceOf(
                Outcome.Superseded.class, script.run(new LeaderCommand.HookNotified(epoch, "a", created + 1, 50)));
        assertInstanceOf(
                Outcome.Acknowledged.class, script.run(new LeaderCommand.HookNotified(epoch, "a", created, 50)));
        assertInstanceOf(Outcome.Superseded.class, script.run(new LeaderCommand.HookNotified(epoch, "a", created, 49)));
        assertEquals(50, Hooks.notified(script.map, "a"));
        script.run(new HookCommand.DeleteHook("a"));
        assertInstanceOf(Outcome.Superseded.class, script.run(new LeaderCommand.HookNotified(epoch, "a", created, 60)));
        assertEquals(0, Hooks.notified(script.map, "a"), "nothing of it is left");
    }

    @Test
    void thereAreNoMoreThanSoMany() {
        for (int i = 0; i < CountedLimit.HOOKS.max(); i++) {
            assertInstanceOf(Outcome.HookStored.class, put("h" + i, "*", 0));
        }
        assertEquals(new Outcome.LimitReached("hooks", CountedLimit.HOOKS.max()), put("more", "*", 0));
        assertInstanceOf(Outcome.HookStored.class, put("h0", "node_left", 0));
        script.run(new HookCommand.DeleteHook("h0"));
        assertInstanceOf(Outcome.HookStored.class, put("more", "*", 0));
    }
}
