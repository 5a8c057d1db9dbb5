package dev.parley.http.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.parley.http.TestPorts;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Leadership;
import dev.parley.store.view.Rollouts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Real programs under {@code run}, against a node in this JVM. Each test has an application of its own. */
@Tag("slow")
final class RunLoopTest {
    /** Notes each start in a file named after its client, and cannot start with a pool of 5000. */
    private static final String SERVER = """
            cd "$DIR"; name=${PARLEY_CLIENT%%,*}
            echo "$DB_POOL" >>"$name"
            [ "$DB_POOL" != 5000 ] || exit 1
            echo "$DB_POOL" >"$name.serves"
            exec sleep 600""";

    private static final String SERVES = "grep -qsx \"$DB_POOL\" \"$DIR/${PARLEY_CLIENT%%,*}.serves\"";

    private static final String CRASHES_ON_DEMAND = "until [ -e \"$DIR/crash\" ]; do sleep 0.1; done; exit 3";

    private static TestServer server;

    @TempDir
    Path directory;

    private final List<AutoCloseable> running = new ArrayList<>();
    private final List<String> proxiedMethods = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void startNode() {
        server = TestServer.start();
        await(() -> submit(new MemberCommand.ClaimLeadership("n1", new UUID(4, 4))), Outcome.Done.class::isInstance);
        try (StateView view = server.node().replica().view().orElseThrow()) {
            long epoch = Leadership.in(view).orElseThrow().epoch();
            submit(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.FORMAT_LEVEL));
            submit(new LeaderCommand.Tick(epoch, System.currentTimeMillis()));
        }
    }

    @AfterAll
    static void stopNode() {
        server.close();
    }

    @AfterEach
    void stopPrograms() throws Exception {
        for (AutoCloseable each : running) {
            each.close();
        }
    }

    @Test
    void aFatalValueStopsItsRolloutAtTheFirstProgramWhichRecovers() throws Exception {
        set("orders/_base/db/pool", "10");
        set("orders/prod/db/pool", "20");
        for (String client : List.of("web-1,zone=a", "web-2,zone=b", "web-3,zone=b")) {
            runServer(node(), "orders", "--instance", client, "--splay", "0s");
        }
        for (String client : List.of("web-1", "web-2", "web-3")) {
            awaitReport(client, "orders/_base/", "applied", 0);
            awaitReport(client, "orders/prod/", "applied", 0);
        }

        String otherLayer = beginRollout("orders/_base/colour", "1");
        await(() -> server.get(otherLayer).json().toString(), json -> json.contains("\"status\":\"applied\""));
        String fatal = beginRollout("orders/prod/db/pool", "5000");

        JsonNode stopped =
                await(() -> server.get(fatal).json(), json -> state(json).equals("stopped"));
        String reason = stopped.path("reason").asString();
        assertTrue(reason.matches("web-1 rejected it: exit code 1 after \\d+\\.\\d s"), reason);
        awaitReport("web-1", "orders/prod/", "applied", 0);
        await(() -> lines("web-1"), List.of("20", "20", "5000", "20")::equals);
        assertEquals(List.of("20"), lines("web-2"));
        assertEquals(List.of("20"), lines("web-3"));
        assertEquals("running", state(server.get(otherLayer).json()));
    }

    @Test
    void aFailedStartSparesTheRolloutOfTheSameLayerThatRanWell() throws Exception {
        set("spared/prod/db/pool", "20");
        runServer(node(), "spared", "--instance", "sp,zone=a", "--splay", "0s");
        awaitReport("sp", "spared/prod/", "applied", 0);
        String good = beginRollout("spared/prod/colour", "1");
        awaitStatus(good, "applied");

        String fatal = beginRollout("spared/prod/db/pool", "5000");

        await(() -> state(server.get(fatal).json()), "stopped"::equals);
        awaitReport("sp", "spared/prod/", "applied", Long.parseLong(fatal.replaceFirst(".*/", "")));
        assertEquals(List.of("20", "20", "5000", "20"), lines("sp"));
        assertEquals("running", state(server.get(good).json()));
    }

    @Test
    void anInstanceWhoseEnvironmentHidesTheValueIsNoCanaryOnceTheNodesKnowThat() {
        set("preset/prod/dir", "1");
        runServer(node(), "preset", "--instance", "ps,zone=a");
        awaitReport("ps", "preset/prod/", "applied", 0);

        String rollout = beginRollout("preset/prod/dir", "2");
        awaitReport("ps", "preset/_base/", "applied", set("preset/_base/dir", "3"));

        assertEquals(0, server.get(rollout).json().at("/clients/read").asInt());
    }

    @ParameterizedTest
    @ValueSource(strings = {"signal", "exit"})
    void aStopSignalAndExitCodeZeroAreOrderlyEndings(String ending) throws Exception {
        String application = "ends-by-" + ending;
        set(application + "/prod/db/pool", "20");
        String rollout = beginRollout(application + "/prod/db/pool", "30");
        TestRun run = run(
                node(),
                "until [ -e \"$DIR/done\" ]; do sleep 0.1; done",
                application,
                "--instance",
                "e,zone=a",
                "--settle",
                "0s");
        awaitStatus(rollout, "applied");

        if (ending.equals("exit")) {
            Files.createFile(directory.resolve("done"));
        } else {
            run.close();
        }

        awaitStatus(rollout, "left");
        long id = server.get(rollout).json().path("id").asLong();
        try (StateView view = server.node().replica().view().orElseThrow()) {
            assertTrue(Rollouts.reader(view, id, "e")
                    .orElseThrow()
                    .sessions()
                    .getFirst()
                    .isOrderly());
        }
    }

    @Test
    void anIdleInstanceOnlyReads() throws Exception {
        set("idle/prod/db/pool", "20");
        int port = TestPorts.free(1);
        proxy(port, 0);
        runServer("127.0.0.1:" + port, "idle", "--instance", "id");
        awaitReport("id", "idle/prod/", "applied", 0);
        long revision = server.get("/v1/config-acks").revision();

        await(proxiedMethods::size, count -> count >= 10);

        assertEquals(revision, server.get("/v1/config-acks").revision());
        assertEquals(0, proxiedMethods.stream().filter("POST"::equals).count());
    }

    @Test
    void aOneOffCommandGetsTheStableValueAndItsFailureStopsNothing() throws Exception {
        set("oneoff/prod/db/pool", "20");
        String rollout = server.post("/v1/config-rollouts?quorum=1", """
                {"changes":[{"path":"oneoff/prod/db/pool","value":30}],"stages":[{"percent":100,"for":"1h"}]}""")
                .header("Location")
                .orElseThrow();

        TestRun run = run(node(), "echo $DB_POOL >\"$DIR/got\"; exit 4", "oneoff", "--once");

        assertEquals(4, run.awaitExit());
        assertEquals(List.of("20"), lines("got"));
        assertEquals("running", state(server.get(rollout).json()));
        assertTrue(server.get("/v1/config-acks?prefix=oneoff/")
                .json()
                .path("items")
                .isEmpty());
        assertTrue(
                server.get("/v1/config-instances/oneoff").json().path("items").isEmpty());
    }

    @Test
    @Tag("extended")
    void anUnreadyCanaryIsRevertedWhileNoNodeIsReachable() throws Exception {
        set("island/prod/db/pool", "20");
        String rollout = beginRollout("island/prod/db/pool", "30");
        int port = TestPorts.free(1);
        HttpServer proxy = proxy(port, 0);
        runServer("127.0.0.1:" + port, "island", "--instance", "i,zone=a");
        awaitStatus(rollout, "applied");

        proxy.stop(0);
        Files.delete(directory.resolve("i.serves"));

        await(() -> lines("i"), List.of("30", "20")::equals);
        proxy(port, 0);
        await(() -> state(server.get(rollout).json()), "stopped"::equals);
    }

    @Test
    void aLateCrashIsRememberedByTheClusterWhileTheRolloutGoesOn() throws Exception {
        set("tolerant/prod/db/pool", "20");
        String rollout = beginRollout("tolerant/prod/db/pool", "30", 2);
        TestRun run = run(node(), CRASHES_ON_DEMAND, "tolerant", "--instance", "t,zone=a", "--settle", "0s");
        awaitReport("t", "tolerant/prod/", "applied", 0);

        Files.createFile(directory.resolve("crash"));
        assertEquals(3, run.awaitExit());
        runServer(node(), "tolerant", "--instance", "t,zone=a");

        await(() -> lines("t"), List.of("20")::equals);
        assertEquals("running", state(server.get(rollout).json()));
        assertEquals(
                "rejected", server.get(rollout).json().at("/reports/0/status").asString());
    }

    @Test
    @Tag("extended")
    void aRejectionThatCouldNotBeDeliveredIsSentAfterTheNextStart() throws Exception {
        String cache = fillCache("cut");
        String rollout = beginRollout("cut/prod/db/pool", "30");
        int port = TestPorts.free(1);
        HttpServer proxy = proxy(port, 0);
        TestRun run = run(
                "127.0.0.1:" + port,
                CRASHES_ON_DEMAND,
                "cut",
                "--instance",
                "c,zone=a",
                "--cache",
                cache,
                "--settle",
                "0s");
        awaitReport("c", "cut/prod/", "applied", 0);

        proxy.stop(0);
        Files.createFile(directory.resolve("crash"));
        assertEquals(3, run.awaitExit());
        assertEquals("running", state(server.get(rollout).json()));
        runServer(node(), "cut", "--instance", "c,zone=a", "--cache", cache);

        await(
                () -> server.get(rollout).json().path("reason").asString(),
                reason -> reason.startsWith("c rejected it: exit code 3"));
        await(() -> lines("c"), List.of("20")::equals);
    }

    @Test
    void aValueIsCachedOnlyWhenItsRolloutHasFinished() throws Exception {
        String cache = fillCache("staged");
        String rollout = beginRollout("staged/prod/db/pool", "30");
        runServer(node(), "staged", "--instance", "g,zone=a", "--cache", cache);
        awaitReport("g", "staged/prod/", "applied", 0);
        assertEquals(List.of("30"), lines("g.serves"));
        assertTrue(lines("cache/staged@prod.json").getFirst().contains("\"db/pool\":20"));

        server.post(rollout + ":finish", "");

        await(() -> lines("cache/staged@prod.json").getFirst(), cached -> cached.contains("\"db/pool\":30"));
    }

    @Test
    void theCacheStartsTheProgramDuringAnOutageAndRunCatchesUp() throws Exception {
        String cache = fillCache("stock");
        assertEquals("rw-------", permissions("cache/stock@prod.json"));
        long revision = set("stock/prod/db/pool", "30");
        int port = TestPorts.free(1);

        TestRun run = runServer("127.0.0.1:" + port, "stock", "--instance", "late", "--cache", cache, "--splay", "0s");
        await(() -> lines("late"), List.of("20")::equals);
        assertTrue(run.log.getFirst().startsWith("starting from the cache"), run.log.toString());
        proxy(port, 0);

        awaitReport("late", "stock/prod/", "applied", revision);
        assertEquals(List.of("20", "30"), lines("late"));
        assertTrue(lines("cache/stock@prod.json").getFirst().contains("\"db/pool\":30"));
    }

    @ParameterizedTest
    @ValueSource(ints = {401, 403})
    void theCacheIsNotUsedAfterARefusal(int status) throws Exception {
        String application = "refused" + status;
        String cache = fillCache(application);
        int port = TestPorts.free(2);
        proxy(port, 502);
        proxy(port + 1, status);

        String nodes = "127.0.0.1:" + port + ",127.0.0.1:" + (port + 1);
        TestRun run = runServer(nodes, application, "--instance", "refused", "--cache", cache);

        String message = assertThrows(CommandFailure.class, run::awaitExit).getMessage();
        assertTrue(message.startsWith(status == 401 ? "The token is missing" : "HTTP 403"), message);
        assertEquals(List.of(), lines("refused"));
    }

    @Test
    void theProgramItsFileAndTheCacheOutliveTheApplication() throws Exception {
        String cache = fillCache("gone");
        set("gone/prod/colour", "1");
        String file = directory.resolve("app.env").toString();
        String script = "echo up >>\"$DIR/starts\"; exec sleep 600";
        String[] options = {"--instance", "v", "--cache", cache, "--file", file, "--splay", "0s", "--settle", "0s"};
        TestRun run = run(node(), script, "gone", options);
        awaitReport("v", "gone/prod/", "applied", 0);
        await(() -> lines("starts").size(), starts -> starts == 1);
        awaitReport("v", "gone/prod/", "applied", delete("gone/prod/colour"));
        await(() -> lines("starts").size(), starts -> starts == 2);

        JsonNode report = awaitReport("v", "gone/prod/", "rejected", delete("gone/prod/db/pool"));

        assertEquals("the service has no entries left", report.path("reason").asString());
        assertTrue(run.log.toString().contains("the program keeps its configuration"), run.log.toString());
        assertEquals(List.of("DB_POOL='20'"), lines("app.env"));
        assertEquals(2, lines("starts").size());
        run.close();
        assertEquals(
                20,
                run(node(), "exit $DB_POOL", "gone", "--cache", cache, "--once").awaitExit());
        runServer(node(), "gone", "--instance", "v2", "--cache", cache);
        awaitReport("v2", "gone/prod/", "rejected", 0);
        await(() -> lines("v2"), List.of("20")::equals);
        awaitReport("v2", "gone/prod/", "applied", set("gone/prod/db/pool", "20"));
    }

    @Test
    void anAbortedRolloutOfTheFirstValuesIsReverted() {
        String rollout = beginRollout("first/prod/db/pool", "30");
        runServer(node(), "first", "--instance", "f,zone=a", "--splay", "0s");
        awaitStatus(rollout, "applied");

        server.post(rollout + ":abort", "");

        await(() -> lines("f"), List.of("30", "")::equals);
    }

    @Test
    @Tag("extended")
    void aStartCanWaitForTheClusterUntilItIsStopped() throws Exception {
        set("patient/prod/db/pool", "20");
        int port = TestPorts.free(1);
        String nodes = "127.0.0.1:" + port;
        TestRun patient = runServer(nodes, "patient", "--instance", "w", "--wait", "1h");
        TestRun stopped = runServer(nodes, "patient", "--instance", "w2", "--wait", "1h");
        assertEquals(69, runServer(nodes, "patient", "--wait", "7s").awaitExit());

        stopped.close();
        proxy(port, 0);

        assertEquals(128 + 15, stopped.awaitExit());
        await(() -> lines("w"), List.of("20")::equals);
        assertTrue(patient.log.getFirst().startsWith("waiting up to 1h for the cluster: "), patient.log.toString());
    }

    @Test
    void readyAndReloadTakeUrls() throws Exception {
        set("url/prod/db/pool", "20");
        var status = new AtomicInteger(204);
        List<String> requests = new CopyOnWriteArrayList<>();
        HttpServer program = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        program.createContext("/", exchange -> {
            requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
            exchange.sendResponseHeaders(status.get(), -1);
            exchange.close();
        });
        program.start();
        running.add(() -> program.stop(0));
        String url = "http://127.0.0.1:" + program.getAddress().getPort();
        run(node(), "exec sleep 600", "url", "--instance", "ur", "--ready", url + "/up", "--reload", url + "/load");
        awaitReport("ur", "url/prod/", "applied", 0);
        awaitReport("ur", "url/prod/", "applied", set("url/prod/db/pool", "30"));
        status.set(500);

        JsonNode rejected = awaitReport("ur", "url/prod/", "rejected", set("url/prod/db/pool", "40"));

        assertTrue(rejected.path("reason").asString().startsWith("--reload: HTTP 500 after "), rejected.toString());
        assertEquals(List.of("GET /up", "POST /load", "GET /up", "POST /load"), requests);
    }

    @Test
    void aDamagedCacheIsIgnoredAndReplaced() throws Exception {
        Path file = Files.createDirectory(directory.resolve("cache")).resolve("damaged@prod.json");
        Files.writeString(file, "{\"revision\":");

        fillCache("damaged");

        assertTrue(Files.readString(file).contains("\"db/pool\":20"));
    }

    @Test
    void aFileIsCheckedBesideItsPlaceAndThenSignalled() throws Exception {
        set("proxy/prod/port", "1");
        String script = """
                cd "$DIR"
                load() { echo "$$ ${PORT:-none} $(cat "$PARLEY_FILE")" >>loads; cp "$PARLEY_FILE" loaded; }
                trap load HUP; load
                while :; do sleep 600 & wait; done""";
        String check = "! grep -q bad \"$PARLEY_FILE\"";
        String ready = "cmp -s \"$PARLEY_FILE\" \"$DIR/loaded\"";
        String file = directory.resolve("app.env").toString();
        run(
                node(),
                script,
                "proxy",
                "--instance",
                "p",
                "--file",
                file,
                "--check",
                check,
                "--signal",
                "HUP",
                "--ready",
                ready);
        awaitReport("p", "proxy/prod/", "applied", 0);

        JsonNode rejected = awaitReport("p", "proxy/prod/", "rejected", set("proxy/prod/port", "\"bad\""));
        assertTrue(rejected.path("reason").asString().startsWith("--check: exit code 1 after "), rejected.toString());
        assertEquals(List.of("PORT='1'"), lines("app.env"));
        awaitReport("p", "proxy/prod/", "applied", set("proxy/prod/port", "2"));

        String pid = lines("loads").getFirst().split(" ", 2)[0];
        assertEquals(List.of(pid + " none PORT='1'", pid + " none PORT='2'"), lines("loads"));
        assertEquals("rw-------", permissions("app.env"));
        try (Stream<Path> files = Files.list(directory)) {
            assertFalse(files.anyMatch(each -> each.getFileName().toString().startsWith(".")));
        }
    }

    @Test
    void aProgramThatReadsItselfGetsNoVariablesAndIsReloadedAgainWhenTheValueIsGone() throws Exception {
        set("spring/prod/db/pool", "20");
        String script = "echo \"${DB_POOL:-none}\" >>\"$DIR/starts\"; exec sleep 600";
        String reload = "echo $DB_POOL >>\"$DIR/reloads\"; [ $DB_POOL != many ] || exit 22";
        run(node(), script, "spring", "--instance", "s", "--reload", reload, "--settle", "0s");
        awaitReport("s", "spring/prod/", "applied", 0);

        JsonNode rejected = awaitReport("s", "spring/prod/", "rejected", set("spring/prod/db/pool", "\"many\""));
        awaitReport("s", "spring/prod/", "applied", set("spring/prod/db/pool", "20"));

        assertTrue(rejected.path("reason").asString().startsWith("--reload: exit code 22 after "), rejected.toString());
        assertEquals(List.of("many", "20"), lines("reloads"));
        await(() -> lines("starts"), List.of("none")::equals);
    }

    @Test
    void aCheckThatHangsAndAProgramThatNeverGetsReadyAreRejected() {
        set("slow/prod/a", "1");
        String sleep = "exec sleep 600";

        TestRun hangs = run(node(), sleep, "slow", "--instance", "h", "--check", sleep, "--ready-timeout", "100ms");
        TestRun unready = run(node(), sleep, "slow", "--instance", "u", "--ready", "false", "--ready-timeout", "100ms");

        assertEquals(1, hangs.awaitExit());
        assertEquals(1, unready.awaitExit());
        assertTrue(awaitReport("h", "slow/prod/", "rejected", 0).toString().contains("--check: killed after "));
        assertTrue(
                awaitReport("u", "slow/prod/", "rejected", 0).toString().contains("not ready within 100ms; --ready"));
    }

    @Test
    void aStopWaitsForTheWholeGroup() throws Exception {
        // The wrapper ends at once on SIGTERM, and the server below it finishes its work only after that.
        String script = """
                cd "$DIR"
                (trap 'while kill -0 $$; do sleep 0.05; done; sleep 0.3; echo drained >>state; exit' TERM
                 echo up >state; while :; do sleep 0.05; done) &
                wait""";
        TestRun run = run(node(), script, "drain", "--instance", "d", "--stop-timeout", "2m");
        await(() -> lines("state"), List.of("up")::equals);

        run.close();

        assertEquals(List.of("up", "drained"), lines("state"));
    }

    @Test
    void aProgramThatIgnoresTheStopIsKilledAndNothingIsRejected() {
        set("stubborn/prod/a", "1");
        String script = "trap '' TERM; echo up >\"$DIR/state\"; exec sleep 600";
        TestRun run = run(node(), script, "stubborn", "--instance", "k", "--stop-timeout", "100ms", "--settle", "10m");
        await(() -> lines("state"), List.of("up")::equals);

        run.close();

        assertEquals(128 + 9, run.awaitExit());
        assertTrue(run.log.toString().contains("is sent SIGKILL"), run.log.toString());
        assertTrue(server.get("/v1/config-acks?client=k").json().path("items").isEmpty());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            s1 | app.env  | --settle 0s   | password     | false
            s2 | app.json | --signal HUP  | password     | false
            s3 | app.conf | --settle 0s   | nginx/secret | false
            s4 | app.conf | --settle 0s   | password     | true
            s5 | app.env  | --once        | password     | true
            s6 | app.env  | --reload true | password     | true
            s7 | app.env  | --settle 0s   |              | true
            """)
    void aFileIsDeletedAtTheEndOnlyIfItHoldsASecret(
            String service, String name, String options, String secretEntry, boolean stays) {
        set(service + "/prod/nginx/gzip", "true");
        if (secretEntry != null) {
            set(service + "/prod/" + secretEntry, sealed(service));
        }
        Path file = directory.resolve(name);
        String[] words = Stream.concat(Stream.of("--file", file.toString()), Stream.of(options.split(" ")))
                .toArray(String[]::new);

        assertEquals(
                0, run(node(), "grep -qi gzip \"$PARLEY_FILE\"", service, words).awaitExit());

        assertEquals(stays, Files.exists(file));
    }

    @ParameterizedTest
    @ValueSource(strings = {"change", "rollout"})
    void aSecretThatArrivesLaterIsDeletedBehindItsLinkWhenRunIsStopped(String way) throws Exception {
        String service = "late-" + way;
        set(service + "/prod/port", "1");
        Path link = Files.createSymbolicLink(directory.resolve("link.env"), Path.of("real"));
        String[] options = {
            "--instance", service + ",zone=a", "--file", link.toString(), "--splay", "0s", "--settle", "0s"
        };
        TestRun run = run(node(), "exec sleep 600", service, options);
        awaitReport(service, service + "/prod/", "applied", 0);
        if (way.equals("change")) {
            set(service + "/prod/password", sealed(service));
        } else {
            beginRollout(service + "/prod/password", sealed(service));
        }
        await(() -> lines("real"), lines -> lines.contains("PASSWORD='hunter2'"));

        run.close();

        assertFalse(Files.exists(directory.resolve("real")));
        assertTrue(Files.isSymbolicLink(link));
    }

    @Test
    void aSecretFromTheCacheIsDeletedAfterACrashDuringAnOutage() throws Exception {
        set("cached/prod/password", sealed("cached"));
        String cache = fillCache("cached");
        Path file = directory.resolve("app.env");
        String unavailable = "127.0.0.1:" + proxy(0, 503).getAddress().getPort();
        String script = "grep -q hunter2 \"$PARLEY_FILE\" && exit 3";

        assertEquals(
                3,
                run(unavailable, script, "cached", "--cache", cache, "--file", file.toString())
                        .awaitExit());

        assertFalse(Files.exists(file));
    }

    @Test
    void theFileOfASuccessorStays() throws Exception {
        set("successor/prod/password", sealed("successor"));
        String file = directory.resolve("app.env").toString();
        TestRun first =
                run(node(), "exec sleep 600", "successor", "--instance", "old", "--file", file, "--settle", "0s");
        awaitReport("old", "successor/prod/", "applied", 0);
        TestRun second =
                run(node(), "exec sleep 600", "successor", "--instance", "new", "--file", file, "--settle", "0s");
        awaitReport("new", "successor/prod/", "applied", 0);

        first.close();
        assertEquals(List.of("PASSWORD='hunter2'"), lines("app.env"));
        second.close();
        assertEquals(List.of(), lines("app.env"));
    }

    private static String sealed(String service) {
        return '"' + TestServer.KEYS.seal(service + "/prod/", "hunter2", new SecureRandom()) + '"';
    }

    /** Runs a short job with a pool of 20. */
    private String fillCache(String application) {
        set(application + "/prod/db/pool", "20");
        String cache = directory.resolve("cache").toString();
        assertEquals(
                0,
                run(node(), "exit 0", application, "--instance", "job", "--cache", cache, "--once")
                        .awaitExit());
        return cache;
    }

    private TestRun runServer(String nodes, String application, String... options) {
        String[] all =
                Stream.concat(Stream.of("--ready", SERVES), Stream.of(options)).toArray(String[]::new);
        return run(nodes, SERVER, application, all);
    }

    private TestRun run(String nodes, String script, String application, String... options) {
        List<String> words = new ArrayList<>(List.of(application, "--env", "prod"));
        words.addAll(List.of(options));
        var run = new TestRun(nodes, Map.of("DIR", directory.toString()), script, words);
        running.add(run);
        return run;
    }

    /** @param status of every answer, or 0 to pass requests on to the node, without long polling */
    private HttpServer proxy(int port, int status) throws IOException {
        HttpServer proxy = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
        proxy.createContext("/", exchange -> {
            try (exchange) {
                if (status == 0) {
                    passOn(exchange);
                } else {
                    exchange.sendResponseHeaders(status, -1);
                }
            }
        });
        proxy.start();
        running.add(() -> proxy.stop(0));
        return proxy;
    }

    private void passOn(HttpExchange exchange) throws IOException {
        proxiedMethods.add(exchange.getRequestMethod());
        byte[] body = exchange.getRequestBody().readAllBytes();
        Headers received = exchange.getRequestHeaders();
        String[] headers = Stream.of(
                        "If-None-Match", "Parley-Session", "Parley-Verdict", "Parley-Running", "Parley-Reason")
                .filter(received::containsKey)
                .map(name -> name + ": " + received.getFirst(name))
                .toArray(String[]::new);
        HttpReply reply = server.send(
                exchange.getRequestMethod(), exchange.getRequestURI().toString(), body, headers);
        for (String name : List.of("ETag", "Parley-Stable")) {
            reply.header(name).ifPresent(value -> exchange.getResponseHeaders().set(name, value));
        }
        exchange.sendResponseHeaders(reply.status(), reply.bytes().length == 0 ? -1 : reply.bytes().length);
        exchange.getResponseBody().write(reply.bytes());
    }

    private static String node() {
        return "127.0.0.1:" + server.port();
    }

    private static long set(String path, String json) {
        HttpReply reply = server.put("/v1/config/" + path + "?quorum=1", json);
        assertTrue(reply.status() < 300, reply::toString);
        return reply.revision();
    }

    private static long delete(String path) {
        HttpReply reply = server.delete("/v1/config/" + path + "?quorum=1");
        assertTrue(reply.status() < 300, reply::toString);
        return reply.revision();
    }

    /** @return the roll-out's address */
    private static String beginRollout(String path, String json) {
        return beginRollout(path, json, 1);
    }

    private static String beginRollout(String path, String json, int rejectionsToStop) {
        HttpReply begun = server.post("/v1/config-rollouts?quorum=1", """
                {"changes":[{"path":"%s","value":%s}],"stages":[{"labels":"zone=a","for":"1h"}],
                 "stop_when":{"rejected":%d}}""".formatted(path, json, rejectionsToStop));
        return begun.header("Location").orElseThrow();
    }

    private static void awaitStatus(String rollout, String status) {
        await(() -> server.get(rollout).json().at("/reports/0/status").asString(), status::equals);
    }

    private static String state(JsonNode rollout) {
        return rollout.path("state").asString();
    }

    private static JsonNode awaitReport(String client, String prefix, String status, long revisionMin) {
        return await(
                () -> server.get("/v1/config-acks?client=" + client + "&prefix=" + prefix)
                        .json()
                        .at("/items/0"),
                report -> report.path("status").asString().equals(status)
                        && report.path("revision").asLong() >= revisionMin);
    }

    private static Outcome submit(Command command) {
        Result result = server.node().replica().submit(Submission.of(command), Duration.ofMinutes(1));
        return assertInstanceOf(Result.Decided.class, result).outcome();
    }

    private List<String> lines(String file) throws IOException {
        Path path = directory.resolve(file);
        return Files.exists(path) ? Files.readAllLines(path) : List.of();
    }

    private String permissions(String file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(file)));
    }

    private static <T> T await(Callable<T> value, Predicate<T> wanted) {
        return Awaitility.await().atMost(Duration.ofMinutes(1)).until(value, wanted);
    }
}
