package dev.parley.http.cli.lock;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.server.TestServer;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands for leases, locks and elections. The test server has no leader, so no lease expires by itself. */
final class LeaseAndLockCommandsTest {
    private static TestServer server;

    @BeforeAll
    static void start() {
        server = TestServer.start();
        server.node().useNewestFormat();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static CommandRun run(String line) {
        return new CommandRun(server.port(), line, new byte[0]);
    }

    private static String printed(String line) {
        return run(line).output().strip();
    }

    @Test
    void revokingALeaseDeletesItsKeys() {
        String lease = printed("lease grant 45");
        printed("kv put leased/a 1 --lease \uFEFF" + lease + "\r");

        assertTrue(printed("lease list").lines().toList().contains(lease + " 45s"));
        assertTrue(printed("lease show " + lease).contains("[\"leased/a\"]"));
        assertEquals("renewed " + lease + " for 45s", printed("lease keep-alive --once " + lease));
        assertEquals("revoked " + lease, printed("lease revoke " + lease));
        run("kv get leased/a").assertFails(ExitCode.FAILED, "404");
        run("lease show " + lease).assertFails(ExitCode.FAILED, "404");
    }

    @Test
    void keepAliveRenewsUntilTheLeaseEnds() {
        String lease = printed("lease grant 1s");
        try (CommandRun keeper = run("lease keep-alive " + lease)) {
            keeper.awaitLine(1);
            printed("lease revoke " + lease);
            keeper.assertFails(ExitCode.FAILED, "the lease " + lease + " has expired or was revoked");
        }
    }

    @Test
    void aServiceIsRegisteredWhileItsCommandRuns() {
        try (CommandRun service = run("kv put services/web/1 10.0.0.7:80 --ttl 1h --keep-alive")) {
            service.awaitLine(1);
            assertEquals("10.0.0.7:80", printed("kv get --prefix services/web/ --values-only"));
        }
        assertEquals("", printed("kv get --prefix services/web/"));
    }

    @Test
    void commandsTakeAndPrintOrdinaryNames() {
        for (String name : List.of("orders/7", "orders%2F7", "order:release", "ann+x@example.org")) {
            String token = printed("locks acquire " + name);
            assertTrue(printed("locks show " + name).startsWith(name + " holding " + token + " "), name);
            assertEquals("released " + name, printed("locks release " + name + " " + token));
        }
    }

    @Test
    void aReleasedLockGoesToTheClientThatWaits() {
        String token = printed("locks acquire printer");
        run("locks acquire printer --wait 0s").assertFails(ExitCode.FAILED, "another client holds the lock printer");
        CommandRun next = run("locks acquire printer");
        await().atMost(CommandRun.TIMEOUT)
                .until(() -> printed("locks show printer").contains("printer waiting - - "));
        assertTrue(printed("locks list").contains("printer holding " + token + " "));

        assertEquals("released printer", printed("locks release printer " + token));

        assertTrue(Long.parseLong(next.output().strip()) > Long.parseLong(token));
        run("locks release printer " + token).assertFails(ExitCode.FAILED, "409");
    }

    @Test
    void aSemaphoreAdmitsAsManyAsItsLimit() {
        String token = printed("locks acquire pool --limit 2");
        printed("lock pool --limit 2 true");
        printed("locks acquire pool --limit 2");

        run("lock pool --limit 2 --wait 0s true")
                .assertFails(ExitCode.FAILED, "another client holds the semaphore pool");
        run("locks acquire pool --limit 3").assertFails(ExitCode.FAILED, "409");
        assertEquals("", printed("locks show pool"));
        printed("locks release pool --semaphore " + token);
        assertEquals(1, printed("locks list --semaphore").lines().count());
    }

    @Test
    void aLockAndASemaphoreOfOneNameExcludeEachOther() {
        server.node().useNewestFormat();
        String lock = printed("locks acquire both");
        assertEquals(ExitCode.FAILED, run("lock both --limit 1 --wait 0s true").exitCode());
        printed("lock both-not --limit 1 true");
        printed("locks release both " + lock);

        printed("lock both --limit 1 --wait 0s true");
    }

    @Test
    void theElectionShowsThatTheLeadersFunctionHasReturned() {
        server.node().useNewestFormat();
        String token = printed("election campaign returning a:80 --candidate a --lease " + printed("lease grant 1h"));
        server.put("/v1/elections/returning/holders/" + token + "/returned", "");

        assertTrue(printed("election show returning").lines().anyMatch(line -> line.matches(".*returned\\W+true")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"list", "show", "release"})
    void aLockCanHaveTheNameOfASubcommand(String name) {
        assertEquals(ExitCode.OK, run("lock " + name + " -- true").exitCode());
        printed("locks acquire " + name);
        run("lock " + name + " --wait 0s -- true")
                .assertFails(ExitCode.FAILED, "another client holds the lock " + name);
    }

    @Test
    void aLeaderThatLosesItsLeadershipExits() {
        try (CommandRun first = run("election campaign cron a:80 --candidate a --ttl 10s")) {
            String token = first.awaitLine(1);
            String lease = printed("lease grant 1h");
            // On a stalled machine, the campaign may have given up already, so the response is not checked.
            server.delete("/v1/elections/cron/holders/" + token);
            first.assertFails(ExitCode.FAILED, "the leadership of cron was lost");
            String next = printed("election campaign cron b:80 --candidate b --lease " + lease);

            assertEquals("b:80", printed("election leader cron"));
            assertEquals(next + " b b:80", printed("election observe cron --count 1"));
            assertTrue(printed("election list").contains("cron " + next + " b b:80"));
            assertTrue(printed("election show cron --json").contains("\"candidate\":\"b\""));
            printed("election resign cron " + next);
        }
        run("election leader cron").assertFails(ExitCode.FAILED, "the election cron has no leader");
    }

    @Test
    void aCampaignThatIsStoppedResigns() {
        CommandRun observer = run("election observe mailer --count 2");
        assertEquals("- - -", observer.awaitLine(1));
        try (CommandRun leader = run("election campaign mailer a:80 --candidate a --ttl 1h")) {
            assertEquals("- - -\n" + leader.awaitLine(1) + " a a:80\n", observer.output());
            run("election campaign mailer --wait 0s").assertFails(ExitCode.FAILED, "another candidate leads");
        }
        run("election leader mailer").assertFails(ExitCode.FAILED, "has no leader");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        lease                               | 64 | grant, list, show, keep-alive or revoke
        lease grant soon                    | 1  | ttl
        kv put a 1 --keep-alive             | 64 | --keep-alive requires --ttl
        kv put a 1 --ttl 1m --lease 1       | 64 | --ttl and --lease cannot be combined
        locks acquire a --ttl 1m --lease 1  | 64 | --ttl and --lease cannot be combined
        locks acquire a --ttl 1s            | 64 | --ttl must be from 10s to 24h
        locks release a first               | 64 | is not a 64-bit integer
        election observe ..                 | 1  | 400
        """)
    void badInputIsRefusedWithItsCause(String line, int exitCode, String message) {
        run(line).assertFails(exitCode, message);
    }
}
