package dev.parley.coordination.config.service;

import static dev.parley.coordination.config.service.ServiceFixture.TERMS;
import static dev.parley.coordination.config.service.ServiceFixture.change;
import static dev.parley.coordination.config.service.ServiceFixture.done;
import static dev.parley.coordination.config.service.ServiceFixture.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.config.change.ChangeRefusal;
import dev.parley.coordination.config.change.ChangeResult;
import dev.parley.coordination.config.change.Doubt;
import dev.parley.coordination.config.intent.Intent;
import dev.parley.coordination.config.intent.Rollback;
import dev.parley.coordination.config.service.ServiceFixture.Call;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PlainPasswordRefusalTest {
    private static final String LAYER = "orders/prod/";
    private static final String PATH = LAYER + "db/password";
    private static final String PLAIN = "\"hunter2\"";

    private final ServiceFixture node = new ServiceFixture();
    private final Call call = node.call();

    @AfterEach
    void close() {
        node.close();
    }

    private ChangeResult<?> commit(List<ConfigChange> changes) {
        return node.service.commit(call.context(), node.release(changes));
    }

    private long insist(String path, String json) {
        Call insisting = node.call();
        insisting.allowed = Set.of(Doubt.PLAIN_PASSWORD);
        return done(node.service.commit(insisting.context(), node.release(change(path, json))))
                .agreed()
                .revision();
    }

    private static String assertRefused(ChangeResult<?> result) {
        ChangeRefusal.Doubtful refusal = refused(ChangeRefusal.Doubtful.class, result);
        assertEquals(Doubt.PLAIN_PASSWORD, refusal.doubt());
        assertFalse(refusal.detail().contains("hunter"), refusal::detail);
        return refusal.detail();
    }

    @Test
    void aNewPasswordIsRefusedUnlessItIsSealedOrAllowed() {
        assertTrue(assertRefused(commit(change(PATH, PLAIN))).contains(PATH));
        assertRefused(node.service.plan(call.context(), new Intent.Entries(change(PATH, PLAIN)), TERMS, true));
        assertTrue(assertRefused(commit(change("db/password", PLAIN))).contains("<service>/<environment>/"));
        assertEquals(Optional.empty(), node.valueOf(PATH));

        done(commit(change(LAYER + "mail/password", node.sealed(LAYER, "hunter2"))));
        done(commit(change("orders/_schema", "{\"dependentRequired\":{\"api-key\":[\"account\"]}}")));
        insist(PATH, PLAIN);
        assertEquals(Optional.of(PLAIN), node.valueOf(PATH));
    }

    @Test
    void aStoredPasswordMayStayButNeitherChangeNorSpread() {
        insist(LAYER + "db", "{\"pool\":1,\"password\":\"hunter2\"}");
        done(commit(change(LAYER + "db", "{\"pool\":2,\"password\":\"hunter2\"}")));
        assertRefused(commit(change(LAYER + "db", "{\"pool\":2,\"password\":\"hunter3\"}")));
        assertRefused(commit(change(LAYER + "mail/password", PLAIN)));
        assertRefused(commit(change("orders/test/db/password", PLAIN)));
        done(commit(change(LAYER + "DB_PASSWORD", PLAIN)));
    }

    @Test
    void aMoveAndARollbackBringBackWhatWasAccepted() {
        long accepted = insist(PATH, PLAIN);
        done(commit(List.of(
                new ConfigChange(Key.of(PATH), Optional.empty()),
                change("billing/prod/db/password", PLAIN).getFirst())));
        done(node.service.rollBack(
                call.context(), new Rollback(ConfigScope.prefix(Bytes.utf8(LAYER)), accepted, false), TERMS, false));
        assertEquals(Optional.of(PLAIN), node.valueOf(PATH));
    }

    @Test
    void insistingOnUnsealingCoversOnlyTheSecretThatItReplaces() {
        node.set(PATH, node.sealed(LAYER, "secret"));
        call.allowed = Set.of(Doubt.WOULD_UNSEAL);
        assertRefused(commit(change(LAYER + "mail/password", PLAIN)));
        done(commit(change(PATH, PLAIN)));
    }

    @Test
    void aWriterWhoMayNotReadCannotTestAGuess() {
        insist(PATH, PLAIN);
        call.permits = need -> need instanceof Need.Of of && of.verb() == Verb.WRITE;
        for (String guess : List.of(PLAIN, "\"hunter3\"")) {
            assertRefused(commit(change(LAYER + "DB_PASSWORD", guess)));
        }
        for (String guess : List.of(PLAIN, "\"hunter3\"")) {
            done(commit(change(PATH, guess)));
        }
    }
}
