package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.Bytes;
import dev.parley.store.view.Access;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class PasswordChangeTest {
    private final StateScript script = new StateScript();
    private final long epoch = script.leadUpgraded();

    @BeforeEach
    void start() {
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.LEVEL_OF_SAFE_DEFAULTS - 1));
        setPassword("ann", "first");
        setPassword("bob", "first");
        script.run(new AccessCommand.PutToken("service", "ann", Bytes.EMPTY, 0));
    }

    private void upgrade() {
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.LEVEL_OF_SAFE_DEFAULTS));
    }

    private void setPassword(String user, String hash) {
        assertInstanceOf(Outcome.AccessStored.class, script.run(new AccessCommand.PutUser(user, List.of(), hash)));
    }

    private static AccessCommand.PutToken session(String user, String hash) {
        return new AccessCommand.PutToken("of-" + user, user, Bytes.EMPTY, 0, Access.passwordId(hash));
    }

    private List<String> tokens() {
        return Access.tokenIds(script.map, Long.MAX_VALUE, token -> true, 10);
    }

    @Test
    void theFormerLevelKeepsAllTokens() {
        assertEquals(EntryCodec.LEVEL_OF_SAFE_DEFAULTS, session("ann", "first").sinceLevel());

        setPassword("ann", "second");

        assertEquals(List.of("service"), tokens());
    }

    @Test
    void onlyAnotherPasswordOrItsRemovalEndsItsTokens() {
        upgrade();
        script.run(session("ann", "first"));
        script.run(session("bob", "first"));

        setPassword("ann", "first");
        setPassword("ann", AccessCommand.PutUser.SAME_PASSWORD);
        assertEquals(List.of("of-ann", "of-bob", "service"), tokens());

        setPassword("ann", "second");
        assertEquals(List.of("of-bob", "service"), tokens());
        setPassword("bob", "");
        assertEquals(List.of("service"), tokens());
    }

    @Test
    void aSignInThatTheChangeHasOvertakenGetsNoToken() {
        upgrade();
        setPassword("ann", "second");

        assertInstanceOf(Outcome.AccessRefused.class, script.run(session("ann", "first")));
        assertInstanceOf(Outcome.AccessStored.class, script.run(session("ann", "second")));
    }
}
