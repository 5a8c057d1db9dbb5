package dev.parley.http.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.process.command.AllowedCommand;
import dev.parley.http.api.settings.EtcdCompatibility;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class NodeConfigTest {
    private static final String PEERS =
            "1=10.0.0.1:2888:3888:2181/7070,2=10.0.0.2:2888:3888:2181/7070,3=10.0.0.3:2888:3888:2181/7070";

    @TempDir
    Path directory;

    @Test
    void withoutAWordANodeIsAClusterOfOneOnThisMachine() {
        NodeConfig config = NodeConfig.from(new ConfigSources());

        assertEquals("127.0.0.1", config.http().address());
        assertEquals("http://127.0.0.1:7070", config.http().advertiseUrl());
        var embedded = assertInstanceOf(ZooKeeperSettings.Embedded.class, config.zookeeper());
        assertEquals(1, embedded.peers().size());
        assertEquals(17070, embedded.self().clientPort());
        assertEquals(Optional.empty(), config.nodeId());
        assertEquals(Path.of("./data/node/parley.log"), config.logging().file());
    }

    @Test
    void aProgramBesideTheNodeAsksItWhereItListens() {
        var sources = new ConfigSources()
                .flag("http.address", "0.0.0.0")
                .flag("http.port", "7071")
                .flag("http.advertise-url", "http://n1.example:7070");
        assertEquals(
                List.of("http://127.0.0.1:7071", "http://n1.example:7070"),
                NodeConfig.from(sources).urlsHere());

        sources.flag("tls.directory", "tls");
        assertEquals(
                List.of("https://127.0.0.1:7071", "https://n1.example:7070"),
                NodeConfig.from(sources).urlsHere());
    }

    @Test
    void aFlagWinsOverTheEnvironmentWhichWinsOverTheFile() throws IOException {
        Path file = yaml("http:\n  port: 1001\n  address: 127.0.0.2\ncluster.id: blue\n");

        NodeConfig config = NodeConfig.from(new ConfigSources()
                .file(file)
                .environment(Map.of("PARLEY_HTTP_PORT", "1002", "PARLEY_HTTP_ADDRESS", "127.0.0.3"))
                .flag("http.port", "1003"));

        assertEquals(1003, config.http().port());
        assertEquals("127.0.0.3", config.http().address());
        assertEquals(Optional.of("blue"), config.clusterId());
    }

    @Test
    void listsUnitsAndNestedKeysAreRead() throws IOException {
        Path file = yaml("""
                cors:
                  origins: [https://a.example.org, https://b.example.org]
                storage:
                  memtable-bytes: 8MiB
                  flush-interval: 500ms
                zookeeper:
                  connect: 10.0.0.1:2181,10.0.0.2:2181/parley
                  session-timeout: 1m
                """);

        NodeConfig config = NodeConfig.from(new ConfigSources().file(file));

        assertEquals(
                List.of("https://a.example.org", "https://b.example.org"),
                config.http().corsOrigins());
        assertEquals(8 << 20, config.storage().memtableBytes());
        assertEquals(Duration.ofMillis(500), config.storage().flushInterval());
        assertEquals(
                new ZooKeeperSettings.External(
                        "10.0.0.1:2181,10.0.0.2:2181",
                        Optional.of("/parley"),
                        true,
                        Duration.ofMinutes(1),
                        Duration.ofMillis(700),
                        Optional.empty()),
                config.zookeeper());
    }

    @Test
    void valuesInAFileMeanWhatWasTyped() throws IOException {
        NodeConfig config = NodeConfig.from(new ConfigSources().file(yaml("""
                node: {id: 1.10}
                cluster: {id: no, may-begin: True}
                http: {port: 07070}
                requests: {queue-max: 16_384}
                """)));
        assertEquals(Optional.of("1.10"), config.nodeId());
        assertEquals(Optional.of("no"), config.clusterId());
        assertEquals(7070, config.http().port());
        assertEquals(16_384, config.requests().queueMax());
    }

    @Test
    void aValueHasNoLineEnd() {
        NodeConfig config = NodeConfig.from(new ConfigSources()
                .environment(Map.of("PARLEY_HTTP_PORT", "7071\r", "PARLEY_CLUSTER_SECRET", "0123456789abcdef\r"))
                .flag("data.directory", "/data\r"));
        assertEquals(7071, config.http().port());
        assertEquals(Optional.of("0123456789abcdef"), config.secret());
        assertEquals(Path.of("/data"), config.dataDirectory());
    }

    @Test
    void anIpv6AddressHasBracketsInUrlsOnly() {
        for (String address : List.of("::1", "[::1]")) {
            NodeConfig config = NodeConfig.from(new ConfigSources().flag("http.address", address));
            assertEquals("http://[::1]:7070", config.http().advertiseUrl());
            assertTrue(config.http().isLoopback());
            var embedded = assertInstanceOf(ZooKeeperSettings.Embedded.class, config.zookeeper());
            assertEquals("http://[::1]:7070", embedded.self().url());
        }
        var external = new ConfigSources().flag("zookeeper.connect", "[::1]:2181,zk_1:2181/parley");
        assertInstanceOf(
                ZooKeeperSettings.External.class, NodeConfig.from(external).zookeeper());
    }

    @Test
    void filesAreReadInTheEncodingsThatEditorsWrite() throws IOException {
        String text = "# é\nhttp:\n  port: 1234\n";
        for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
            Path file =
                    Files.write(directory.resolve("node.yaml"), ("\ufeff" + text).getBytes(Charset.forName(charset)));
            assertEquals(
                    1234, NodeConfig.from(new ConfigSources().file(file)).http().port(), charset);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    'http:\\n\\tport: 1'              | line 2 of FILE starts with a tab; YAML must be indented with spaces
                    'http:\\n  port:21620'           | a space is missing after port: in line 2 of FILE
                    'port:21620'                    | a space is missing after port: in line 1 of FILE
                    'http:\\n  address: ::1\\n  port:1' | a space is missing after port: in line 3 of FILE
                    'http: 1'                       | http in FILE must be a mapping of keys to values
                    '\\n'                            | the configuration file FILE is empty; omit --config to use the defaults
                    'http:\\n  port: 1\\n  port: 2'   | http.port is set twice in FILE
                    'http:\\n  port:'                | http.port has no value (FILE); remove the key to use its default
                    'http: &a {x: *a}'              | http.x.x.x.x.x.x.x.x.x.x is nested too deeply in FILE
                    """)
    void aSlipInAFileIsSaidInTheWordsOfWhoMadeIt(String text, String message) throws IOException {
        Path file = yaml(text.replace("\\n", "\n").replace("\\t", "\t"));
        assertEquals(
                message.replace("FILE", file.toString()),
                assertThrows(ConfigException.class, () -> new ConfigSources().file(file))
                        .getMessage());
    }

    @Test
    void aFileInACodePageIsRefusedWithItsLine() throws IOException {
        Path file =
                Files.write(directory.resolve("node.yaml"), "http:\n  # Größe\n".getBytes(StandardCharsets.ISO_8859_1));
        assertEquals(
                "line 2 of " + file + " is not UTF-8; save the file as UTF-8",
                assertThrows(ConfigException.class, () -> new ConfigSources().file(file))
                        .getMessage());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "*the-secret-of-all-nodes",
                "{the-secret-of-all-nodes: 1}",
                "the-secret-of-all nodes",
                "@the-secret-of-all"
            })
    void noMessageHasASecretInIt(String secret) throws IOException {
        Path file = yaml("cluster:\n  secret: " + secret + "\n");
        String message = assertThrows(ConfigException.class, () -> new ConfigSources().file(file))
                .getMessage();
        assertFalse(message.contains("the-secret"), message);
    }

    @Test
    void theElectionTimeoutMustFitIntoTheSession() {
        var sources = new ConfigSources().flag("zookeeper.embedded.election-timeout", "4s");

        String message = assertThrows(ConfigException.class, () -> NodeConfig.from(sources))
                .getMessage();

        assertTrue(message.contains("at most half of zookeeper.session-timeout"), message);
        assertEquals(
                Duration.ofSeconds(4),
                NodeConfig.from(sources.flag("zookeeper.session-timeout", "20s"))
                        .zookeeper()
                        .electionTimeout());
    }

    @Test
    void theGuardsTimeShrinksWithTheSessionThatZooKeeperGrants() {
        var asked = new ConfigSources().flag("zookeeper.session-timeout", "60s");
        ProcessSettings usual = NodeConfig.from(asked).processes();
        assertEquals(Duration.ofSeconds(20), usual.guardTimeout(Duration.ofSeconds(60)));
        assertEquals(
                Duration.ofMillis(6_666),
                usual.guardTimeout(Duration.ofSeconds(20)).truncatedTo(ChronoUnit.MILLIS));
        assertEquals(Duration.ofSeconds(20), usual.guardTimeout(Duration.ofSeconds(90)));
        ProcessSettings longest =
                NodeConfig.from(asked.flag("processes.guard-timeout", "29s")).processes();
        assertTrue(longest.guardTimeout(Duration.ofSeconds(20)).compareTo(Duration.ofSeconds(10)) < 0);
    }

    @Test
    void aPeerKnowsItselfAndTheOthers() {
        NodeConfig config = NodeConfig.from(new ConfigSources()
                .flag("zookeeper.embedded.peers", PEERS)
                .flag("zookeeper.embedded.server-id", "2")
                .flag("cluster.secret", "0123456789abcdef"));

        var embedded = assertInstanceOf(ZooKeeperSettings.Embedded.class, config.zookeeper());
        assertEquals("10.0.0.2", embedded.self().host());
        assertEquals(
                List.of("http://10.0.0.1:7070", "http://10.0.0.3:7070"),
                embedded.others().stream().map(ZooKeeperPeer::url).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    http.port          | 70700    | http.port must be a port from 1 to 65535, was 70700 (command line)
                    http.prot          | 7070     | unknown key http.prot in command line; did you mean http.port?
                    quite.else         | 1        | unknown key quite.else in command line
                    storage.flush-interval | 5    | storage.flush-interval must be a whole number with a unit, such as 500ms, 30s, 5m or 1h, was 5 (command line)
                    storage.flush-interval | 1ms  | storage.flush-interval must be from 100ms to 1h, was 1ms (command line)
                    storage.memtable-bytes | 64Mb | storage.memtable-bytes must be a whole number with a unit, such as 512B, 64KiB, 64MiB or 1GiB, was 64Mb (command line)
                    storage.memtable-bytes | 1KiB | storage.memtable-bytes must be from 1MiB to 1GiB, was 1KiB (command line)
                    cluster.format-level-max | 160 | cluster.format-level-max must be at most the level that parley --version shows, was 160 (command line)
                    cluster.format-level-max | 21 | cluster.format-level-max must be at least 23 (to leave a lower level, raise or remove the setting on all nodes first), was 21 (command line)
                    logging.format     | xml      | logging.format must be text or json, was xml (command line)
                    cluster.secret     | short    | cluster.secret must be at least 16 characters without spaces, was 5 characters (command line)
                    cluster.secret-file | /nowhere/at/all | cluster.secret-file must be a readable file, was /nowhere/at/all (command line)
                    http.address       | 127.0.0.1:7070 | http.address must be a host name or an address, without a port, was 127.0.0.1:7070 (command line)
                    zookeeper.embedded.address | :1 | zookeeper.embedded.address must be a host name or an address, without a port, was :1 (command line)
                    http.stop-delay    | 7s       | http.stop-delay must be from 0s to 6s, was 7s (command line)
                    node.id            | -n       | node.id must be 1 to 128 letters, digits, '.', '_' or '-', starting with a letter or digit, was -n (command line)
                    processes.guard-timeout | 3s  | processes.guard-timeout must be from 100ms to 2999ms, was 3s (command line)
                    processes.user | a b | processes.user must be a user or user:group, as names or numeric ids, was a b (command line)
                    processes.output-files | 1001 | processes.output-files must be from 1 to 1000, was 1001 (command line)
                    processes.commands | a=/bin/ls | processes.commands must be a name and a program with its arguments, as in name=["program","argument"], was a=/bin/ls (command line)
                    zookeeper.embedded.peers | 1=a:1:2:3 | zookeeper.embedded.peers must be a list of <server-id>=<host>:<quorum-port>:<election-port>:<client-port>/<http-port>, was 1=a:1:2:3 (command line)
                    """)
    void aRefusalNamesKeyRuleAndValue(String key, String value, String message) {
        var refusal = assertThrows(ConfigException.class, () -> NodeConfig.from(new ConfigSources().flag(key, value)));
        assertEquals(message, refusal.getMessage());
    }

    @Test
    void commandsAreAMappingInTheFileAndLinesInAVariable() throws IOException {
        Path file = Files.writeString(directory.resolve("commands.yaml"), """
                processes:
                  commands:
                    list: /bin/ls
                    re.size: [/usr/bin/resize, "--width={width}", 7]
                """);
        List<AllowedCommand> commands = List.of(
                new AllowedCommand("list", List.of("/bin/ls")),
                new AllowedCommand("re.size", List.of("/usr/bin/resize", "--width={width}", "7")));
        assertEquals(
                commands,
                NodeConfig.from(new ConfigSources().file(file)).processes().commands());
        String lines = "list=[\"/bin/ls\"]\nre.size=[\"/usr/bin/resize\",\"--width={width}\",\"7\"]\n";
        assertEquals(
                commands,
                NodeConfig.from(new ConfigSources().environment(Map.of("PARLEY_PROCESSES_COMMANDS", lines)))
                        .processes()
                        .commands());
        for (String broken : List.of("a=[]", "a=[\"{program}\"]", "a=[1]", "=[\"x\"]", "a=[\"x\"] y")) {
            assertThrows(ConfigException.class, () -> new ConfigSources().flag("processes.commands", broken), broken);
        }
        assertRefused(
                "processes.commands must be a list of commands with unique names, was a=[\"x\"] (command line)",
                new ConfigSources().flag("processes.commands", "a=[\"x\"]\na=[\"y\"]"));
    }

    @Test
    void clientsOfEtcdMayHaveAPortOfTheirOwn() {
        assertEquals(
                Optional.empty(), NodeConfig.from(new ConfigSources()).http().etcdPort());
        assertEquals(
                Optional.of(2379),
                NodeConfig.from(new ConfigSources().flag("etcd.port", "2379"))
                        .http()
                        .etcdPort());
        assertRefused(
                "etcd.port must be different from http.port, was 7070 (command line)",
                new ConfigSources().flag("etcd.port", "7070"));
    }

    @Test
    void theEtcdVersionAndProgressIntervalAreSettings() {
        assertEquals(
                EtcdCompatibility.DEFAULT,
                NodeConfig.from(new ConfigSources()).http().etcd());
        var given = new ConfigSources().flag("etcd.version", "3.6.4").flag("etcd.progress-interval", "5s");
        assertEquals(
                new EtcdCompatibility("3.6.4", Duration.ofSeconds(5)),
                NodeConfig.from(given).http().etcd());
        assertRefused(
                "etcd.version must be an etcd 3 version, such as 3.7.5, was v3.6 (command line)",
                new ConfigSources().flag("etcd.version", "v3.6"));
    }

    @Test
    void theProgressIntervalCanBeAsShortAsInEtcd() {
        var shortest = new ConfigSources().flag("etcd.progress-interval", "100ms");
        assertEquals(
                Duration.ofMillis(100), NodeConfig.from(shortest).http().etcd().progressInterval());
        assertRefused(
                "etcd.progress-interval must be from 100ms to 1h, was 99ms (command line)",
                new ConfigSources().flag("etcd.progress-interval", "99ms"));
    }

    @Test
    void externalAndEmbeddedZooKeeperExcludeEachOther() {
        assertRefused(
                "zookeeper.embedded.client-port must be omitted when zookeeper.connect is set, was 2181 (command line)",
                new ConfigSources()
                        .flag("zookeeper.connect", "127.0.0.1:2181")
                        .flag("zookeeper.embedded.client-port", "2181"));
    }

    @Test
    void anEnsembleIsOfOneThreeOrFiveAndContainsThisNode() {
        assertRefused(
                "zookeeper.embedded.peers must list 1, 3 or 5 servers, but lists 2",
                new ConfigSources()
                        .flag("zookeeper.embedded.peers", PEERS.substring(0, PEERS.lastIndexOf(',')))
                        .flag("zookeeper.embedded.server-id", "1"));
        assertRefused(
                "zookeeper.embedded.server-id must be the server id of one of the peers, was 4 (command line)",
                new ConfigSources().flag("zookeeper.embedded.peers", PEERS).flag("zookeeper.embedded.server-id", "4"));
    }

    @Test
    void anEnsembleOfSeveralNeedsASecretThatAllKnow() {
        assertRefused(
                "cluster.secret is not set, but all peers of an embedded ensemble need the same secret;"
                        + " set PARLEY_CLUSTER_SECRET or cluster.secret-file",
                new ConfigSources().flag("zookeeper.embedded.peers", PEERS).flag("zookeeper.embedded.server-id", "1"));
    }

    @Test
    void aMisspeltVariableIsRefusedWithTheNearestOne() {
        var refusal = assertThrows(
                ConfigException.class, () -> new ConfigSources().environment(Map.of("PARLEY_HTTP_PROT", "1")));
        assertEquals(
                "unknown environment variable PARLEY_HTTP_PROT; did you mean PARLEY_HTTP_PORT?", refusal.getMessage());
    }

    @Test
    void aKeyGivenTwiceOrAFileThatIsNoYamlIsRefused() throws IOException {
        Path twice = yaml("http:\n  port: 1\nhttp.port: 2\n");
        assertEquals(
                "http.port is set twice in " + twice,
                assertThrows(ConfigException.class, () -> new ConfigSources().file(twice))
                        .getMessage());
        Path broken = Files.writeString(directory.resolve("broken.yaml"), "http: [1\n");
        String message = assertThrows(ConfigException.class, () -> new ConfigSources().file(broken))
                .getMessage();
        assertEquals(broken + " is not well-formed YAML", message.substring(0, message.indexOf(':')));
        Path repeated = Files.writeString(directory.resolve("repeated.yaml"), "http:\n  port: 1\n  port: 2\n");
        assertThrows(ConfigException.class, () -> new ConfigSources().file(repeated));
        Path missing = directory.resolve("missing.yaml");
        assertEquals(
                "the configuration file " + missing + " does not exist",
                assertThrows(ConfigException.class, () -> new ConfigSources().file(missing))
                        .getMessage());
    }

    @Test
    void theSecretIsTheFirstLineOfItsFile() throws IOException {
        Path file = Files.writeString(directory.resolve("secret"), "\ufeff0123456789abcdef\r\n");

        NodeConfig config = NodeConfig.from(new ConfigSources().flag("cluster.secret-file", file.toString()));

        assertEquals(Optional.of("0123456789abcdef"), config.secret());
    }

    @Test
    void certificatesOfClientsCanBeRequiredOnlyWherePlainTextIsNotTaken() {
        var sources = new ConfigSources().flag("tls.directory", "tls").flag("tls.mode", "require");
        assertFalse(NodeConfig.from(sources).tls().orElseThrow().requiresClientCertificates());
        sources.flag("tls.client-certificates", "required");
        assertTrue(NodeConfig.from(sources).tls().orElseThrow().requiresClientCertificates());

        for (ConfigSources plain : List.of(
                sources.flag("tls.mode", "prefer"), new ConfigSources().flag("tls.client-certificates", "required"))) {
            String refusal = assertThrows(ConfigException.class, () -> NodeConfig.from(plain))
                    .getMessage();
            assertTrue(
                    refusal.startsWith("tls.client-certificates must be optional unless tls.mode is require"), refusal);
        }
    }

    @Test
    void onlyMetricsCanBeOpenedToEverybody() {
        assertFalse(NodeConfig.from(new ConfigSources()).http().opensMetrics());
        assertTrue(NodeConfig.from(new ConfigSources().flag("access.open", "metrics"))
                .http()
                .opensMetrics());

        String refusal = assertThrows(
                        ConfigException.class,
                        () -> NodeConfig.from(new ConfigSources().flag("access.open", "metrics,status")))
                .getMessage();
        assertTrue(refusal.startsWith("access.open must be"), refusal);
    }

    @Test
    void furtherLinesAreAdmittedSecretsUnlessTheyAreRemarks() throws IOException {
        Path file = Files.writeString(
                directory.resolve("secret"),
                "0123456789abcdef\n\n fedcba9876543210\r\nshort\nmade for the orders cluster\n####################\n0123456789abcdef\n");

        NodeConfig config = NodeConfig.from(new ConfigSources().flag("cluster.secret-file", file.toString()));

        assertEquals(Optional.of("0123456789abcdef"), config.secret());
        assertEquals(List.of("fedcba9876543210"), config.otherSecrets());
    }

    private Path yaml(String text) throws IOException {
        return Files.writeString(directory.resolve("node.yaml"), text);
    }

    private static void assertRefused(String message, ConfigSources sources) {
        assertEquals(
                message,
                assertThrows(ConfigException.class, () -> NodeConfig.from(sources))
                        .getMessage());
    }
}
