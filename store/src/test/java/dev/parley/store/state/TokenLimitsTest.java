package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.parley.store.access.IssuerSettings;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.IssuerCommand;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Holding;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.view.Access;
import dev.parley.store.view.Holdings;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class TokenLimitsTest {
    private final StateScript script = new StateScript();
    private final long epoch = script.leadUpgraded();
    private int tokens;

    @BeforeEach
    void start() {
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.LEVEL_OF_PLANS));
        List.of("orders", "ann").forEach(user -> script.run(new AccessCommand.PutUser(user, List.of(), "")));
        var groups = List.of(new IssuerSettings.GroupRole("/r", Access.ROOT));
        var settings = new IssuerSettings("https://id.example", "parley", "", "", groups, "groups", "", List.of(), "");
        script.run(new IssuerCommand.PutIssuer("corp", settings, true, Bytes.EMPTY));
    }

    private Outcome token(String user, String submitter) {
        return script.run(Submission.of(new AccessCommand.PutToken("t" + ++tokens, user, Bytes.EMPTY, 0))
                .by(submitter));
    }

    private Outcome signIn() {
        var command =
                new IssuerCommand.SignIn("corp", "1", "bob", List.of(Access.ROOT), "t" + ++tokens, Bytes.EMPTY, 1);
        return script.run(Submission.of(command).by(Submission.OPERATOR));
    }

    private void setTotal(long count) {
        SystemKeys.putNumber(script.map, SystemKeys.accessCount("token"), count);
    }

    private void upgrade() {
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.LEVEL_OF_INTEGRATIONS));
    }

    @Test
    void aClusterThatOneUserHasFilledServesTheOthersAfterTheUpgrade() {
        for (int i = 0; i < CountedLimit.TOKENS.share(); i++) {
            token("orders", "orders");
        }
        setTotal(100_000);
        assertEquals(new Outcome.LimitReached("tokens", 100_000), token("ann", Submission.OPERATOR));
        assertEquals(List.of(), Holdings.TOKENS.all(script.map));

        upgrade();
        assertEquals(new Outcome.LimitReached("tokens", 100_000), token("orders", "orders"));
        assertEquals(List.of(new Holding("orders", 1_000)), Holdings.TOKENS.all(script.map));
        assertInstanceOf(Outcome.AccessStored.class, signIn());
        setTotal(110_000);
        assertInstanceOf(Outcome.LimitReached.class, signIn());
        assertInstanceOf(Outcome.AccessStored.class, token("ann", "ann"));
        setTotal(120_000);
        assertInstanceOf(Outcome.LimitReached.class, token("ann", "ann"));
        assertInstanceOf(Outcome.AccessStored.class, token("orders", Submission.OPERATOR));
        setTotal(130_000);
        assertInstanceOf(Outcome.LimitReached.class, token("ann", Submission.OPERATOR));
    }

    @Test
    void theCountsFollowEveryWayInWhichTokensComeAndGo() {
        var random = new Random(65);
        for (int step = 0; step < 600; step++) {
            if (step == 100) {
                upgrade();
                signIn();
            }
            String user = random.nextBoolean() ? "orders" : "ann";
            String id = "r" + random.nextInt(30);
            switch (random.nextInt(step < 100 ? 9 : 12)) {
                case 0 -> script.run(new AccessCommand.DeleteToken(id));
                case 1 -> signIn();
                case 9 -> script.run(new AccessCommand.DeleteTokens(user, random.nextBoolean() ? id : ""));
                case 10 -> {
                    script.run(new AccessCommand.DeleteUser(user));
                    script.run(new AccessCommand.PutUser(user, List.of(), ""));
                }
                default -> script.run(new AccessCommand.PutToken(id, user, Bytes.EMPTY, 0));
            }
            for (String name : List.of("orders", "ann", "bob")) {
                int held = Access.tokenIds(
                                script.map,
                                script.revision(),
                                token -> token.user().equals(name),
                                1_000)
                        .size();
                assertEquals(step < 100 ? 0 : held, Holdings.TOKENS.of(script.map, name));
            }
        }
    }

    @Test
    void leasesAreCountedUntilTheyEndOrTheirUserIsDeleted() {
        var grant = Submission.of(new LeaseCommand.GrantLease(Duration.ofMinutes(1)))
                .by("orders");
        script.run(grant);
        assertEquals(0, Holdings.LEASES.of(script.map, "orders"));
        upgrade();
        script.run(grant);
        var granted = (Outcome.LeaseGranted) script.run(grant);
        script.run(new LeaseCommand.RevokeLease(granted.lease()));
        assertEquals(1, Holdings.LEASES.of(script.map, "orders"));
        script.run(new AccessCommand.DeleteUser("orders"));
        assertEquals(0, Holdings.LEASES.of(script.map, "orders"));
    }
}
