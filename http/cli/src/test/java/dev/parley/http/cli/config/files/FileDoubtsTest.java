package dev.parley.http.cli.config.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The slips that only a file shows, and their nearest innocent cases. In the tables, a semicolon stands for a line break, a middle dot for
 * a no-break space, and an at sign for a service that no other case uses.
 */
@Tag("slow")
final class FileDoubtsTest {
    private static final AtomicInteger SERVICES = new AtomicInteger();
    private static TestServer server;

    private final String service = "s" + SERVICES.incrementAndGet() + "x";

    @TempDir
    Path directory;

    @BeforeAll
    static void start() {
        server = TestServer.start();
        server.node().useNewestFormat();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private void write(String name, String lines) throws IOException {
        Path file = directory.resolve(name.replace("@", service));
        Files.createDirectories(file.getParent());
        Files.writeString(file, lines.replace(';', '\n').replace('·', '\u00a0').replace("@", service));
    }

    /** In the line, {@code ./} is the directory of the files. */
    private CommandRun config(String line) {
        return new CommandRun(
                Map.of("PARLEY_ENDPOINT", "127.0.0.1:" + server.port()),
                Stream.of(("config " + line).replace("@", service).split(" "))
                        .map(word -> word.startsWith("./") ? directory + word.substring(1) : word)
                        .toList());
    }

    private void assertRefused(String arguments, String kind, String cause) {
        long before = server.revision();
        for (String command : List.of("plan ", "apply ")) {
            CommandRun run = config(command + arguments);
            run.assertFails(ExitCode.FAILED, cause.replace("@", service));
            run.assertFails(ExitCode.FAILED, "--allow " + kind);
        }
        assertEquals(before, server.revision());
    }

    private String served(String environment) {
        return server.get("/v1/config-apps/" + service + "?profiles=" + environment)
                .body()
                .strip();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        @.yml        | a: 1;url: ENC[AES256_GCM,data:ab]   | ./              | encrypted-value      | line 2: url is encrypted with sops
        @.json       | {"l": [1,;"ENC[AES256_GCM,data:a]"]} | ./             | encrypted-value      | line 2: l[1] is encrypted
        @.properties | url={cipher}ab                      | ./              | encrypted-value      | line 1: url is encrypted for Spring
        @.properties | #;db:;  pool: 1                     | ./              | wrong-format         | line 3: the file looks like YAML
        @.properties | a=1;[db];pool=1                     | ./              | wrong-format         | line 2: the file looks like TOML
        @.properties | export A=1                          | ./              | wrong-format         | line 1: the file looks like an env
        @.yml        | db:;··pool: 1                       | ./              | misread-value        | line 2: a no-break space
        @.yml        | db:;  pool:·1                       | ./              | misread-value        | line 2: a no-break space
        @.yml        | a: 1;pool: 1·                       | ./              | misread-value        | line 2: a no-break space
        @.properties | pool·=·1                            | ./              | misread-value        | line 1: a no-break space
        @.yml        | a: 1;zip: 01234                     | ./              | misread-value        | line 2: YAML reads the value of zip as an octal
        @.yml        | jobs: [{time: 12:30}]               | ./              | misread-value        | jobs[0].time as a number in base 60
        @.yml        | phone: +4930123456                  | ./              | misread-value        | drops its plus sign
        @.env        | HOST=a;URL=x://${HOST}/             | ./              | unexpanded-reference | line 2: URL refers to a name
        @.env        | URL="${HOST}";HOST=a                | ./              | unexpanded-reference | add --expand
        @.env        | HOST=a;URL=$HOST                    | ./ --expand     | unexpanded-reference | replaces only ${NAME}
        a.yml        | a: 1;---;spring.profiles: prod;a: 2 | ./a.yml --to @/prod | skipped-document | use --service instead of --to
        @.yml        | a: 1;---;spring.config.activate.on-cloud-platform: kubernetes;a: 2 | ./ | skipped-document | --skip-documents
        @-prod.yml   | a: 1                                | ./              | wrong-layer          | would create the service @-prod
        @.Live.json  | {"a": 1}                            | ./ --env live   | wrong-layer          | as in --env Live
        values.yaml  | a: 1                                | ./              | wrong-layer          | with --service
        eu/@.yml     | a: 1                                | ./eu --env eu   | wrong-layer          | --folders env --env eu
        @.yml        | spring.profiles.group: {prod: [db, mq], db: x};---;spring.profiles: x;a: 1 | ./ | profile-group | list prod,db,x,mq
        @.properties | spring.profiles.include=a, b;#---;spring.profiles=b;a=1 | ./ | profile-group   | list a,b before
        """)
    void aSlipIsRefusedUntilItIsAllowedAndThenKeepsApplying(
            String name, String content, String arguments, String kind, String cause) throws IOException {
        write(name, content);
        assertRefused(arguments, kind, cause);

        long before = server.revision();
        config("apply " + arguments + " --allow " + kind).output();
        assertTrue(server.revision() > before);
        assertEquals(server.revision() + "\n", config("apply " + arguments).output());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        @.yml         | help: write {cipher} first;jasypt: ENC(ab)                      | ./
        @.properties  | a: 1;b: 2                                                       | ./
        @.yml         | # Note:·this;a: "·";b: Attention :·ici;c: 5·km;d: >;  ·x;  y;   | ./
        @.properties  | separator=\\u00a0                                               | ./
        @.yml         | zip: '01234';time: "12:30";mode: 0644;hour: 05;n: 1_000;on: yes | ./
        @.yml         | host: a;url: ${host}                                            | ./
        @.env         | HOST=a;A='${HOST}';B=${HOME};C=pa$word;PORT=${PORT:-80}         | ./
        @.env         | HOST=a;URL=${HOST}                                              | ./ --expand
        a.yml         | a: 1;---;spring.profiles: prod;a: 2                             | ./a.yml --to @/prod --skip-documents
        @-service.yml | a: 1                                                            | ./
        @-test.yml    | spring.application.name: @-test                                 | ./
        @-test.yml    | a: 1                                                            | ./ --service @-test
        @-test-eu.yml | a: 1                                                            | ./ --env eu
        eu/@-eu.yml   | a: 1                                                            | ./eu --env eu
        eu/@.yml      | a: 1                                                            | ./ --folders env --env eu
        prod/@.yml    | a: 1                                                            | ./prod
        @.yml         | spring.profiles.group.dev: [dev, api-docs]                      | ./
        """)
    void anOrdinaryFileIsNotRefused(String name, String content, String arguments) throws IOException {
        write(name, content);
        long before = server.revision();
        config("apply " + arguments).output();
        assertTrue(server.revision() > before);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        @.yml        | zip: 01234;a: 1               | zip: 01234;a: 2                  | zip: 01235;a: 2       | misread-value
        @.yml        | at: [12:30]                   | at: [noon, 12:30]                | at: [1:30, 12:30]     | misread-value
        @.properties | url={cipher}ab;a=1            | url={cipher}ab;a=2               | url={cipher}cd        | encrypted-value
        @.properties | [db];a=1                      | [db];a=2;b=3                     | [db];[mq]             | wrong-format
        @.env        | HOST=a;URL=${HOST}            | HOST=b;URL=${HOST}               | HOST=b;URL=${HOST}/   | unexpanded-reference
        """)
    void onlyNewAndChangedValuesAreJudged(String name, String first, String ordinary, String slip, String kind)
            throws IOException {
        write(name, first);
        config("apply ./ --allow " + kind).output();
        write(name, ordinary);
        config("apply ./").output();
        write(name, slip);
        assertRefused("./", kind, name);
    }

    @Test
    void aServicesOwnApplicationFileDoesNotReachEveryService() throws IOException {
        write("application.yml", "spring.application.name: @");
        assertRefused("./", "wrong-layer", "add --service @");
        assertRefused("./application.yml --to application/prod", "wrong-layer", "use --to @/prod/");
        write("src/main/resources/application.properties", "a=1");
        assertRefused("./src/main/resources", "wrong-layer", "add --service <service>");

        config("apply ./ --service @").output();
        assertEquals("{\"spring.application.name\":\"" + service + "\"}", served("prod"));
        write("application.yml", "spring.application.name: ${APP}");
        config("plan ./").output();
    }

    @Test
    void aMisspelledEnvironmentInAFileNameCreatesNoService() throws IOException {
        write("@-prod.yml", "a: 1");
        config("apply ./ --env prod").output();
        for (String name : List.of("@-prdo.yml", "@_prod.yml")) {
            write(name, "a: 2");
            assertRefused("./" + name + " --env prod", "wrong-layer", "must begin with @-prod");
        }

        write("new/@-rest.yml", "a: 1");
        write("new/@-test.yml", "a: 1");
        write("new/@load_test.yml", "a: 1");
        config("apply ./new --env test").output();
    }

    @Test
    void aDirectoryOfAStoredEnvironmentDoesNotChangeTheBaseLayer() throws IOException {
        write("staging/@.yml", "a: 1");
        config("apply ./ --folders env").output();
        assertRefused("./staging", "wrong-layer", "--to @/staging/");

        write("staging/@-staging.yml", "a: 1");
        config("apply ./staging --env staging").output();
    }

    @Test
    void anEnvironmentThatNoFileNamesDoesNotChangeTheBaseLayer() throws IOException {
        write("@.yml", "a: 1");
        assertRefused("./@.yml --env staging", "wrong-layer", "replace --env with --to @/staging/");
        config("plan ./ --env staging").output();

        config("apply ./@.yml --env staging,prod").output();
        config("apply ./@.yml --env staging").output();
        write("@.yml", "a: 2");
        config("plan ./ --env staging --prune-layers").output();
        write("@.yml", "a: 3;---;spring.profiles: staging;a: 4");
        config("plan ./@.yml --env staging").output();
        write("@.yml", "a: 5");
        write("@-staging.yml", "a: 6");
        config("plan ./ --env staging").output();
        config("apply ./@.yml --env staging").output();
        assertEquals("{\"a\":5}", served("prod"));
    }

    @Test
    void aDirectoryOfAnEnvironmentDoesNotReorderTheBaseLayer() throws IOException {
        write("@.yml", "rules: {b: 1, a: 2}");
        config("apply ./").output();
        write("eu/@.yml", "rules: {a: 2, b: 1}");
        assertRefused("./eu --env eu", "wrong-layer", "applies to every environment");
    }

    @Test
    void aMemberOfAGroupIsDoubtfulOnlyWhenItGetsItsFirstValues() throws IOException {
        write("@.yml", "spring.profiles.group.prod: [db]");
        config("apply ./").output();
        write("@-db.yml", "pool: 1");
        assertRefused("./ --env db", "profile-group", "would miss the values of db");

        config("apply ./ --env db --allow profile-group").output();
        write("@-db.yml", "pool: 2");
        write("@.yml", "spring.profiles.group.prod: [db, metrics]");
        config("apply ./ --env db").output();
        config("apply ./ --env db").assertFails(ExitCode.OK, "list prod,db,metrics");
    }

    @Test
    void aMisnamedFileThatClashesWithStoredValuesIsRefusedForItsFormat() throws IOException {
        write("a.yml", "db:;  url: a");
        config("apply ./a.yml --to @/prod").output();
        write("a.properties", "db:;  url: hunter2");
        assertRefused("./a.properties --to @/prod", "wrong-format", "looks like YAML");
    }

    private void edit(String name, String from, String to) throws IOException {
        Path file = directory.resolve(name.replace("@", service));
        Files.writeString(file, Files.readString(file).replace(from, to));
    }

    @Test
    void anExportRestoresWhatWasAcceptedUntilItIsEdited() throws IOException {
        config("set @/prod/url --string {cipher}ab").output();
        config("set @/prod/password --string hunter2 --allow plain-password").output();
        config("set @/test/open true").output();
        config("set @/_schema {\"minProperties\":0}").output();
        config("schema set @/test/n {\"minimum\":0}").output();
        config("export ./ --service @").output();
        config("delete --prefix @/prod/").output();

        // Neither Git's line ends nor a file that changes nothing make a difference.
        edit("@-prod.yml", "\n", "\r\n");
        edit("_export.json", "\n", "\r\n");
        edit("@-test.yml", "true", "true # for now");
        config("apply ./").output();
        assertTrue(served("prod").contains("hunter2"));

        write("@-test.yml", "open: 'false'");
        assertRefused("./", "spelled-type", "open");
        write("@-test.yml", "open: true;url: '{cipher}ab'");
        assertRefused("./", "encrypted-value", "url");
        write("@-test.yml", "open: true");
        write("@-qa.yml", "password: hunter3");
        assertRefused("./ --env qa", "plain-password", "password");
        write("@-qa.yml", "");
        edit("@.schema.json", "minProperties", "max");
        assertRefused("./ --env qa", "ineffective-rule", "max");
        edit("@.schema.json", "max", "minProperties");
        edit("_export.json", "minimum", "max");
        config("apply ./ --env qa").assertFails(ExitCode.FAILED, "--allow ineffective-rule");
    }

    @Test
    void anExportWithoutDigestsIsTrustedOnlyToFillEmptyLayers() throws IOException {
        write("@-prod.yml", "url: '{cipher}ab';password: hunter2");
        write("_export.json", """
            {"version":1,"profiles":["prod"],"objects":[],"secrets":[],"entries":{},"schemas":{}}""");
        config("apply ./").output();

        edit("@-prod.yml", "hunter2", "hunter3");
        assertRefused("./", "plain-password", "password");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        country: DE        |               | country: NO           | {"country":"NO"}
                           | country: DE   | country: NO           | {"country":"NO"}
                           | zip: '10115'  | zip: 01234            | {"zip":"01234"}
                           | to: [DE]      | to: [DE, NO, false]   | {"to":["DE","NO",false]}
                           | a: x          | <<: [{a: off}]        | {"a":"off"}
                           | debug: true   | debug: no             | {"debug":false}
                           | debug: 'true' | debug: no             | {"debug":false}
        tls: auto          | tls: true     | tls: off              | {"tls":false}
                           | wait: 20s     | wait: 1_000           | {"wait":1000}
        """)
    void textIsKeptWhereTextIsStored(String base, String before, String after, String expected) throws IOException {
        write("@.yml", base == null ? "" : base);
        write("@-prod.yml", before == null ? "" : before);
        config("apply ./ --env prod").output();
        write("@-prod.yml", after);

        String revision = config("apply ./@-prod.yml --env prod").output();

        assertEquals(expected, served("prod"));
        assertEquals(revision, config("apply ./ --env prod").output());
    }

    @Test
    void documentsWithEqualValuesKeepTheirOwnText() throws IOException {
        write("@.yml", "log: INFO;---;spring.profiles: prod;log: OFF;---;spring.profiles: qa;log: no");
        CommandRun run = config("apply ./");
        run.output();
        assertFalse(run.errors().contains("is read as"), run::errors);
        assertEquals(List.of("{\"log\":\"OFF\"}", "{\"log\":\"no\"}"), List.of(served("prod"), served("qa")));
    }

    @Test
    void aRandomFileThatWasAcceptedAppliesAgainWithoutAChange() throws IOException {
        List<String> scalars = List.of("DE", "NO", "off", "false", "'no'", "'true'", "01234", "12:30", "668", "0x1F");
        var random = new Random(1);
        int accepted = 0;
        for (int round = 0; round < 25; round++) {
            for (String name : List.of("@.yml", "@-prod.yml")) {
                write(
                        name,
                        random.ints(random.nextInt(3), 0, scalars.size())
                                .mapToObj(scalars::get)
                                .collect(Collectors.joining(
                                        ", ",
                                        "k" + round / 3 + ": " + scalars.get(random.nextInt(scalars.size())) + ";l"
                                                + round / 3 + ": [",
                                        "]")));
            }
            long before = server.revision();
            if (config("apply ./ --env prod --allow misread-value").exitCode() == ExitCode.OK) {
                accepted++;
                before = server.revision();
                config("apply ./ --env prod").output();
            }
            assertEquals(before, server.revision(), "round " + round);
        }
        assertTrue(accepted > 12, accepted + " files were accepted");
    }
}
