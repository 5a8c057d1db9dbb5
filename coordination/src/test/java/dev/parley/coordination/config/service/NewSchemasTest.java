package dev.parley.coordination.config.service;

import static dev.parley.coordination.config.service.ServiceFixture.TERMS;
import static dev.parley.coordination.config.service.ServiceFixture.change;
import static dev.parley.coordination.config.service.ServiceFixture.done;
import static dev.parley.coordination.config.service.ServiceFixture.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.config.SchemaRules;
import dev.parley.coordination.config.change.ChangeRefusal;
import dev.parley.coordination.config.change.ChangeResult;
import dev.parley.coordination.config.change.Doubt;
import dev.parley.coordination.config.change.Release;
import dev.parley.coordination.config.edit.ChangeSource;
import dev.parley.coordination.config.intent.Intent;
import dev.parley.coordination.config.intent.IntentPlan;
import dev.parley.coordination.config.review.ReviewRequest;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.SchemaEdit;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NewSchemasTest {
    private static final String SCHEMA = "orders/_schema";
    private static final String MISTYPED = "{\"properties\":{\"pool\":{\"max\":100}}}";

    private final ServiceFixture node = new ServiceFixture();
    private final ServiceFixture.Call call = node.call();

    @AfterEach
    void close() {
        node.close();
    }

    /** @param path of a service's schema, or a prefix */
    private ChangeResult<?> put(String path, String schema) {
        String json = schema.replace('\'', '"');
        return path.equals(SCHEMA)
                ? commit(change(path, json))
                : node.service.putSchema(call.context(), Key.of(path), Bytes.utf8(json), Precondition.NONE, false);
    }

    private ChangeResult<?> commit(List<ConfigChange> changes) {
        ChangeResult<Release> prepared = node.service.prepare(call.context(), changes, TERMS);
        return prepared instanceof ChangeResult.Done<Release>(Release release)
                ? node.service.commit(call.context(), release)
                : prepared;
    }

    private static void assertDoubtful(String meant, ChangeResult<?> result) {
        ChangeRefusal.Doubtful doubtful = refused(ChangeRefusal.Doubtful.class, result);
        assertEquals(Doubt.INEFFECTIVE_RULE, doubtful.doubt());
        assertTrue(doubtful.detail().contains(meant), doubtful::detail);
    }

    @Test
    void everyWayToStoreASchemaRefusesAnUnknownKeyword() {
        var edit = new SchemaEdit(Key.of("db/"), Optional.of(Bytes.utf8(MISTYPED)), true);
        Stream.<ChangeResult<?>>of(
                        put("db/", MISTYPED),
                        put(SCHEMA, MISTYPED),
                        node.service.plan(call.context(), new Intent.Entries(change(SCHEMA, MISTYPED)), TERMS, false),
                        node.service.openReview(call.context(), new ReviewRequest(Optional.empty(), List.of(edit), "")))
                .forEach(result -> assertDoubtful("/properties/pool/max is no keyword; did you mean maximum?", result));
        assertEquals(Optional.empty(), node.valueOf(SCHEMA));
    }

    @Test
    void anAllowedSchemaCanBeSentAgainAndRenamed() {
        call.allowed = Set.of(Doubt.INEFFECTIVE_RULE);
        List.of("db/", SCHEMA).forEach(path -> done(put(path, MISTYPED)));
        call.allowed = Set.of();
        for (String path : List.of("db/", SCHEMA)) {
            done(put(path, MISTYPED + "\n"));
            assertDoubtful("maximum", put(path, MISTYPED.replace("100", "200")));
        }
        IntentPlan rename =
                done(node.service.plan(call.context(), new Intent.Rename("orders", "cart", false), TERMS, false));
        done(commit(rename.release().orElseThrow().changes()));
        assertEquals(MISTYPED, node.valueOf("cart/_schema").orElseThrow().strip());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            orders/prod/db/ | {'properties':{'pool':{'maximum':9}}}          | orders/prod/db/pool is an entry of its own
            orders/*/db     | {'properties':{'pool':{'maximum':9}}}          | orders/prod/db/pool is an entry of its own
            orders/prod/db/ | {'properties':{'other':{'maximum':9}}}         |
            orders/prod/    | {'properties':{'pool':{'maximum':9}}}          |
            billing/        | {'properties':{'pool':{'maximum':9}}}          |
            orders/_schema  | {'properties':{'pool':{'maximum':9}}}          | If you mean orders/prod/db/pool
            orders/_schema  | {'properties':{'prod':{'properties':{'db':{}}}}} | Move its rules to the top
            orders/_schema  | {'properties':{'pool':{},'db':{}}}             |
            orders/_schema  | {'properties':{'pool':{},'logLevel':{}}}       |
            orders/_schema  | {'properties':{'db.pool':{'maximum':9}}}       |
            orders/_schema  | {'properties':{'other':{'maximum':9}}}         |
            """)
    void aSchemaIsRefusedIfItExpectsAllValuesAtAnotherDepth(String path, String schema, String meant) {
        node.set("orders/prod/db/pool", "5");
        node.set("orders/prod/reader", "{\"pool\":5}");
        node.set("application/_base/LOG_LEVEL", "\"info\"");
        if (meant == null) {
            done(put(path, schema));
        } else {
            assertDoubtful(meant, put(path, schema));
        }
    }

    /** The second attempt of a request with an idempotency key is no repetition of that request. */
    @ParameterizedTest
    @CsvSource({"orders/_schema, If you mean orders/prod/db/pool", "orders/prod/db/, is an entry of its own"})
    void aSchemaIsJudgedByTheValuesAtItsCommit(String path, String meant) {
        node.set("orders/prod/owner", "1");
        call.idempotencyKey = Optional.of("once");
        call.meanwhile = () -> node.setElsewhere("orders/prod/db/pool", "5");

        assertDoubtful(meant, put(path, "{'properties':{'pool':{'maximum':9}}}"));
    }

    @Test
    void aSchemaThatIsSentAgainIsNewIfAnotherHasReplacedItMeanwhile() {
        call.allowed = Set.of(Doubt.INEFFECTIVE_RULE);
        done(put(SCHEMA, MISTYPED));
        call.allowed = Set.of();
        call.meanwhile = () -> node.setElsewhere(SCHEMA, "{}");

        assertDoubtful("maximum", put(SCHEMA, MISTYPED));
    }

    @Test
    void onlyANewSchemaOfAServiceGetsTheStrictRules() {
        String schema = "{\"properties\":{\"url\":{\"format\":\"uri\"}}}";
        Release restored =
                done(node.service.prepare(call.context(), change(SCHEMA, schema), TERMS.from(ChangeSource.STORED)));
        done(node.service.commit(call.context(), restored));
        done(put(SCHEMA, schema));
        assertEquals(Optional.of(schema), node.valueOf(SCHEMA));

        done(put(SCHEMA, schema.replace("url", "home")));
        assertTrue(node.valueOf(SCHEMA).orElseThrow().contains(SchemaRules.MARK));
    }

    @Test
    void aMissingPermissionComesBeforeADoubt() {
        Key schema = Key.of(SCHEMA);
        call.permits = need -> need instanceof Need.Of of
                && (of.verb() == Verb.READ || need.equals(Need.of(Verb.WRITE, AccessKind.CONFIG, schema)));
        refused(ChangeRefusal.Denied.class, put(SCHEMA, MISTYPED));
    }

    @Test
    void aServicesSchemaThatItsAuthorMayNotReadIsNotDoubted() {
        call.permits = need -> !(need instanceof Need.Of of && of.verb() == Verb.READ);
        done(put(SCHEMA, MISTYPED));
    }

    @Test
    void aManagerWhoMayNotReadLearnsNoPath() {
        node.set("db/pool", "5");
        call.permits = need -> !(need instanceof Need.Of of && of.verb() == Verb.READ);
        done(put("db/", "{'properties':{'pool':{'maximum':9}}}"));
    }
}
