package dev.parley.http.cli.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.Main;
import dev.parley.http.cli.access.RestartSemaphore;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.message.ResourceNames;
import dev.parley.http.server.TestServer;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The permissions that a command derives from a name cover nothing of anybody else. */
@Tag("slow")
final class NewAppCommandTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final TestServer server = TestServer.start();
    private int files;

    @TempDir
    Path directory;

    @BeforeEach
    void upgrade() {
        server.node().useNewestFormat();
    }

    @AfterEach
    void close() {
        server.close();
    }

    private int run(String... words) {
        printed.reset();
        var terminal = Terminal.of(
                InputStream.nullInputStream(),
                StreamKind.OTHER,
                new StandardOutput(printed, StreamKind.OTHER),
                printed,
                Map.of("PARLEY_ENDPOINT", "127.0.0.1:" + server.port()));
        return Main.run(List.of(words), terminal);
    }

    private int create(String... words) {
        Stream<String> out =
                Stream.of("--out", directory.resolve("token" + files++).toString());
        return run(Stream.concat(Stream.of(words), out).toArray(String[]::new));
    }

    private boolean may(String user, String permission) {
        return server.get("/v1/access/check?user=" + user + "&permission=" + permission.replace(" ", "%20"))
                .json()
                .required("allowed")
                .asBoolean();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        services                   | other teams' registrations
        once-per                   | other teams' job records
        web --coordinate services  | other teams' registrations
        web --coordinate once-per  | other teams' job records
        restarts.web               | the restarts of other services
        parley.audit               | the ledger parley.audit,
        """)
    void aNameThatAllTeamsShareIsRefused(String arguments, String cause) {
        long revision = server.revision();

        assertEquals(ExitCode.USAGE, create(("service new " + arguments).split(" ", -1)), printed::toString);
        assertTrue(printed.toString().contains(cause), printed::toString);
        assertEquals(revision, server.revision());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"services-api", "once", "restarts", "parley", "services --env prod", "web --coordinate web"})
    void aSimilarNameIsAccepted(String arguments) {
        assertEquals(ExitCode.OK, create(("service new " + arguments).split(" ", -1)), printed::toString);

        assertFalse(printed.toString().contains("warning"), printed::toString);
    }

    @Test
    void aRenameToASharedNameIsRefusedToo() {
        create("service", "new", "web");
        server.put("/v1/config/web/prod/pool", "1");

        assertEquals(ExitCode.USAGE, run("service", "rename", "web", "services"), printed::toString);
        assertEquals(200, server.get("/v1/config/web/prod/pool").status());
        assertTrue(printed.toString().contains("other teams' registrations"), printed::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders orders-api-v2 orders-api", "orders-api orders-api-v2 orders"})
    void applicationsWithSimilarNamesShareNothing(String order) {
        for (String name : order.split(" ", -1)) {
            assertEquals(ExitCode.OK, create("service", "new", name), printed::toString);
        }
        for (String permission : List.of(
                "write key orders-api/7",
                "read config orders-api/db",
                "write lock orders-api",
                "write process orders-api-sync",
                "read ledger orders-api-zone")) {
            assertTrue(may("orders-api", permission), permission);
            assertFalse(may("orders", permission), permission);
        }
        assertFalse(may("orders-api", "write process orders-api-v2"));
        assertFalse(may("orders", "write key orders-later/7"));
        for (String permission : List.of("write key orders/7", "write lock orders-apis", "write lock orders-all")) {
            assertTrue(may("orders", permission), permission);
        }
        run("doctor");
        assertFalse(printed.toString().contains("also cover"), printed::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders orders-api", "orders-api orders"})
    void coordinatingGrantsWhatTheLibrariesNeedAndNothingOfANeighbour(String order) {
        for (String name : order.split(" ", -1)) {
            assertEquals(
                    ExitCode.OK,
                    create("service", "new", name, "--env", "prod", "--coordinate", name),
                    printed::toString);
        }
        for (String permission : List.of(
                "write config %s/prod/flag",
                "write lock %s-indexer",
                "write lock %s/7",
                "write lock %s:7",
                "write key once-per/%s/7",
                "write key once-per/%s:7",
                "write group %s",
                "write key %s/7",
                "read key once-per/%s",
                "write key once-per/%s-report",
                "write key services/%s/a:1")) {
            assertTrue(may("orders.prod", permission.formatted("orders")), permission);
            assertFalse(may("orders.prod", permission.formatted("orders-api")), permission);
        }
        assertTrue(may("orders.prod", "read key services/billing/*"));
        assertFalse(may("orders.prod", "write config orders/_base/flag"));
        assertFalse(may("orders.prod", "write process orders"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        orders --env prod --coordinate orders     | orders --env test --coordinate orders
        orders --env prod --coordinate orders     | orders --env test --coordinate orders-test
        orders --env prod --coordinate orders-eu  | orders --env test --coordinate own,orders
        orders --env prod,eu --coordinate orders  | orders --env test,eu --coordinate orders
        orders --env prod --coordinate shop       | billing --env test --coordinate shop
        orders --coordinate orders                | orders --env test --coordinate orders
        orders --env prod --coordinate orders     | orders-api --env test --coordinate orders-api,orders
        """)
    void aNameThatAnotherEnvironmentCoordinatesIsRefused(String first, String second) {
        assertEquals(ExitCode.OK, create(("service new " + first).split(" ")), printed::toString);
        long revision = server.revision();

        assertEquals(ExitCode.FAILED, create(("service new " + second).split(" ")), printed::toString);
        assertTrue(printed.toString().contains("--allow shared-name"), printed::toString);
        assertEquals(revision, server.revision());
        assertFalse(Files.exists(directory.resolve("token1")));

        String insisting = "service new " + second + " --allow shared-name --allow loose-claims";
        assertEquals(ExitCode.OK, create(insisting.split(" ")), printed::toString);
        assertEquals(ExitCode.OK, create(("service new " + first).split(" ")), printed::toString);
        assertTrue(printed.toString().contains("warning: the names of --coordinate"), printed::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        orders --env prod --coordinate orders         | orders --env test --coordinate orders.test
        orders --env prod --coordinate orders         | orders --env test
        orders --env prod --coordinate orders         | orders
        orders                                        | orders --env prod --coordinate orders
        orders --env prod,eu --coordinate shop        | billing --env eu,prod --coordinate shop
        orders --env prod --coordinate orders         | orders-api --env test --coordinate orders-api
        orders-api --env test --coordinate orders-api | orders --env prod --coordinate orders
        orders --env prod --coordinate orders         | order --env test --coordinate order
        """)
    void namesThatNoOtherEnvironmentCoordinatesAreAccepted(String first, String second) {
        for (String arguments : List.of(first, second, first, second)) {
            assertEquals(ExitCode.OK, create(("service new " + arguments).split(" ")), printed::toString);
            assertFalse(printed.toString().contains("warning"), printed::toString);
        }
    }

    @Test
    void anEnvironmentCanCoordinateUnderItsOwnName() {
        String[] command = {"service", "new", "orders", "--env", "test", "--coordinate", "orders.test"};
        assertEquals(ExitCode.OK, create(command), printed::toString);
        assertEquals(ExitCode.OK, create(command), printed::toString);

        assertTrue(may("orders.test", "write lock orders.test-indexer"));
        assertFalse(may("orders.test", "write lock orders-indexer"));
        assertFalse(may("orders.test", "write key services/orders/a:1"));
        for (String malformed : List.of("", ",", "*", "a/b")) {
            assertEquals(ExitCode.USAGE, create("service", "new", "orders", "--coordinate", malformed), malformed);
        }
    }

    @Test
    void aUserTakesOnlyTheTurnsOfItsOwnService() {
        List<String> applications = List.of("a", "a.b", "a-b", "a_-b", "restarts", "x".repeat(100), "x".repeat(101));
        for (String application : applications) {
            assertEquals(ExitCode.OK, create("service", "new", application), printed::toString);
        }
        assertEquals(ExitCode.OK, create("service", "new", "a", "--env", "b,c"), printed::toString);

        for (String application : applications) {
            for (String profiles : List.of("b", "c", "b,c", "b.c", "b,c,d", "p".repeat(100))) {
                String name = RestartSemaphore.name(application, List.of(profiles.split(",")));
                assertTrue(ResourceNames.isName(name), name);
                assertEquals(
                        application.equals("a") && profiles.equals("b,c"), may("a.b.c", "write lock " + name), name);
                for (String user : applications) {
                    assertEquals(user.equals(application), may(user, "write lock " + name), user + " " + name);
                }
            }
        }
    }

    @Test
    void theDoctorNamesOverlappingRolesOfEarlierReleases() {
        create("service", "new", "orders-api", "--env", "prod");
        run("role", "put", "app-orders", "write key orders/*", "read config orders-*");
        run("doctor");
        assertTrue(
                printed.toString().contains("the role app-orders also cover names that belong to orders-api"),
                printed::toString);
    }

    @Test
    void theNameOfAnotherApplicationOrUserIsRefused() {
        create("service", "new", "orders", "--env", "prod");
        assertEquals(ExitCode.FAILED, create("service", "new", "orders.prod"));
        assertFalse(may("orders.prod", "write key orders.prod/7"));
        assertEquals(ExitCode.OK, create("service", "new", "orders", "--env", "prod"), printed::toString);

        run("user", "put", "ann", "root");
        assertEquals(ExitCode.FAILED, create("service", "new", "ann"));
        assertTrue(may("ann", "manage cluster"));
        assertEquals(ExitCode.USAGE, create("service", "new", "application"));
    }

    @Test
    void anEmptyArgumentIsNotTakenForOneThatWasLeftOut() {
        run("user", "put", "ann", "root");
        assertEquals(ExitCode.USAGE, create("token", "new", ""));
        assertEquals(ExitCode.USAGE, create("token", "new", "ann", "--ttl", ""));
        assertEquals(ExitCode.USAGE, create("service", "new", "orders", "--env", ","));
    }
}
