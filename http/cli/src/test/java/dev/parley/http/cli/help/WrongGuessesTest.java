package dev.parley.http.cli.help;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.Main;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.server.TestServer;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A newcomer's wrong guess keeps its exit code, and its message names Parley's flag or command. */
final class WrongGuessesTest {
    private static TestServer server;

    private record Run(int exitCode, String out, String err) {}

    @BeforeAll
    static void start() {
        server = TestServer.start();
        server.node().useNewestFormat();
        server.put("/v1/kv/app/a", "1");
        server.put("/v1/config/features/checkout", "true");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static Run run(String line, StreamKind kind) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var terminal = Terminal.of(
                InputStream.nullInputStream(),
                StreamKind.OTHER,
                new StandardOutput(out, kind),
                err,
                kind,
                Map.of("PARLEY_ENDPOINT", "127.0.0.1:" + server.port()));
        int exitCode = Main.run(List.of(line.split(" ")), terminal);
        return new Run(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        kv get a -w json                 | unknown flag -w; use --output json
        kv get -w json a                 | unknown flag -w; use --output json
        -w json kv get a                 | unknown flag -w; use --output json
        --endpoints=a:1 kv get a         | unknown flag --endpoints; use --endpoint host:port
        kv get app/ --prefix --keys-only | parley kv ls <prefix>
        kv get -keys                     | parley kv ls <prefix>
        kv ls --keys-only                | kv ls prints only the keys
        kv get -recurse app/             | unknown flag -recurse; use --prefix
        kv delete -recurse app/          | unknown flag -recurse; use --prefix
        kv ls --prefix app/              | give <prefix> as an argument
        config get -recurse a/           | add --as tree
        kv get a --rev 3                 | use --revision
        kv watch a --rev=3               | use --from
        kv put -cas a 1                  | use --if-revision
        kv get -stale a                  | did you mean --stale?
        kv get a --user ann              | parley login
        kv get a -x                      | unknown flag -x; if it is a value
        config explain --service orders  | give <service> as an argument
        config get --environment prod    | use --env
        config get --servce cart         | did you mean --service?
        run orders server -p 80          | unknown flag -p; if it is the program's flag
        kv put a 1 EX 30                 | --ttl 30s
        kv put a two words               | in quotes
        kv get a b                       | --prefix
        SET a 1                          | did you mean kv set?
        kv GET a                         | did you mean get?
        keys *                           | parley kv ls
        endpoint health                  | parley status
        snapshot save a                  | parley backup
        agent -dev                       | parley dev
        services register                | parley service list
        service register                 | --keep-alive
        kv put -http-addr=a:1 z 1        | unknown flag -http-addr; use --endpoint host:port
        -http-addr=a:1 kv put z 1        | unknown flag -http-addr; use --endpoint host:port
        kv get -host a z                 | unknown flag -host; use --endpoint host:port
        kv put z -hello                  | unknown flag -hello
        config set -yhx a 1              | unknown flag -yhx
        -Verbose status                  | unknown flag -Verbose
        lock -http-addr=a:1 a -- true    | unknown flag -http-addr
        user passwd blue                 | PUT /v1/access/users/<user>
        user put blue --password x       | PUT /v1/access/users/<user>
        user release red locks           | to free the user's locks, release leases
        lock list                        | did you mean parley locks list?
        servce                           | did you mean service?
        """)
    void anUnknownWordPointsOnward(String line, String advice) {
        Run run = run(line, StreamKind.OTHER);

        assertEquals(ExitCode.USAGE, run.exitCode(), run::err);
        assertTrue(run.err().lines().findFirst().orElseThrow().contains(advice), run::err);
        assertEquals("", run.out());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        kv put a 1 --ttl 30             | For 30 seconds, write --ttl 30s.
        kv put a 1 --ttl 900d           | parley: --ttl must be a duration from
        config set a 1 --quorum most    | parley: --quorum must be
        config set a 1 --applied some   | parley: --applied must be
        config get --as xml             | parley: --as must be
        kv get app/                     | run: parley kv ls app/
        kv get app/* --stale            | run: parley kv ls app/
        config get nothing/             | run: parley config ls nothing/
        """)
    void aRefusalUsesTheWordsOfTheCommand(String line, String advice) {
        Run run = run(line, StreamKind.OTHER);

        assertEquals(ExitCode.FAILED, run.exitCode(), run::err);
        assertTrue(run.err().contains(advice), run::err);
        assertFalse(run.err().contains("/v1/") || run.err().contains("parameter"), run::err);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kv get features/checkout",
                "kv get features/checkout --stale",
                "kv get features/ --prefix",
                "kv ls features/",
                "config get app/a",
                "config list app/"
            })
    void aMissAtATerminalNamesACommandThatFindsTheValue(String line) {
        Run atTerminal = run(line, StreamKind.TERMINAL);
        Run piped = run(line, StreamKind.OTHER);

        assertEquals(piped.exitCode(), atTerminal.exitCode());
        assertFalse(piped.err().contains("try:"), piped::err);
        assertTrue(atTerminal.err().contains("try: parley "), atTerminal::err);
        Run advised =
                run(atTerminal.err().replaceFirst("(?s).*try: parley ", "").strip(), StreamKind.OTHER);
        assertEquals(ExitCode.OK, advised.exitCode(), advised::err);
        assertFalse(advised.out().isEmpty());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-h",
                "-hV",
                "kv -help",
                "kv put -h z 1",
                "kv put z 1 --ttl 1m -h",
                "kv get -ho json",
                "kv get -hojson",
                "config set -yh",
                "config set -hy"
            })
    void aRealHelpFlagPrintsTheHelp(String line) {
        Run run = run(line, StreamKind.OTHER);

        assertEquals(ExitCode.OK, run.exitCode(), run::err);
        assertTrue(run.out().contains("Usage: parley"), run::out);
    }

    @Test
    void aValueAfterTwoDashesMayLookLikeAHelpFlag() {
        assertEquals(
                ExitCode.OK, run("kv put dashed -- -hello", StreamKind.OTHER).exitCode());
        assertEquals("-hello", run("kv get dashed", StreamKind.OTHER).out().strip());
    }

    @Test
    void deletingAFolderAsAKeyNamesThePrefixFlag() {
        assertTrue(run("kv del app/", StreamKind.TERMINAL).err().contains("parley kv del --prefix app/"));
        assertEquals(new Run(ExitCode.OK, "0\n", ""), run("kv del app/", StreamKind.OTHER));
        assertEquals("", run("kv ls app/", StreamKind.TERMINAL).err());
    }

    @Test
    void onlyATableAtATerminalHasTheManualsHeadings() {
        assertTrue(run("config acks -o table", StreamKind.TERMINAL).out().contains("INSTANCE"));
        assertTrue(run("config acks -o table", StreamKind.OTHER).out().startsWith("CLIENT"));
    }
}
