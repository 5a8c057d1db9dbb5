package dev.parley.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.http.TestPorts;
import dev.parley.http.cli.shared.client.AccessFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gives a cluster with TLS and enforced rights secrets, lets things go wrong, and looks for the secrets wherever others can read. */
@Tag("extended")
final class PlantedSecretsProcessTest {
    private static final String SIGNING_KEY = "planted-key-of-signatures";
    private static final String URL_TOKEN = "planted-token-in-a-url";
    private static final String PASSWORD = "planted-password";
    private static final String SEALED_VALUE = "planted-sealed-value";
    private static final String WRONG = "planted-wrong-secret";

    @TempDir
    Path directory;

    private final int port = TestPorts.free(2);

    /** By what each is. */
    private final Map<String, String> secrets = new LinkedHashMap<>();

    /** What others can read, by where it is. */
    private final Map<String, String> places = new LinkedHashMap<>();

    private Path data;
    private KvClient client;

    /** The header with the administrator's token. */
    private String admin;

    @Test
    void noSecretIsInALogAMetricAnEventAnErrorOrTheListOfProcesses() throws Exception {
        Files.writeString(directory.resolve("key"), SIGNING_KEY + "\n");
        data = directory.resolve("data/cluster");
        Map<String, String> settings = Map.of(
                "PARLEY_HOOKS_SECRET_FILE",
                "key",
                "PARLEY_HOOKS_NETWORKS",
                "127.0.0.1",
                "PARLEY_AUDIT_LEVEL",
                "all",
                "PARLEY_LOGGING_LEVEL",
                "trace,org=trace,io=trace");
        try (var cluster = ParleyProcess.start(
                directory, settings, "cluster", "--secure", "--nodes", "1", "--port", Integer.toString(port))) {
            cluster.awaitLine(line -> line.startsWith("try "));
            client = new KvClient(data.resolve("pki/ca.pem"));
            admin = AccessFile.firstLine(data.resolve("admin.access"));
            secrets.put(
                    "the cluster's secret",
                    Files.readString(data.resolve("secret")).strip());
            secrets.put("the administrator's token", admin.substring(admin.lastIndexOf('_') + 1));
            secrets.put("what was wrong", WRONG);

            failToJoin();
            damageTheCertificate();
            useAndMistypeCredentials();
            storeAndOpenASealedValue();
            storePlainValues();
            backUp();
            haveAHookRefused();
            ParleyProcess.await("a refused certificate", () -> asAdmin("GET", "/v1/events", "")
                    .contains("certificate_refused"));

            readTheNode();
            searchTheReplicatedLog();
            places.put("output", cluster.out() + " " + cluster.err());
            readCommandLines(ProcessHandle.of(cluster.pid()).orElseThrow());
            places.forEach((place, text) -> secrets.forEach((what, secret) ->
                    assertFalse(encodings(secret).anyMatch(text::contains), () -> what + " is in " + place)));
            ParleyProcess.await("files for their owner only", () -> isPrivate(data.resolve("n1")));
        }
    }

    @AfterEach
    void close() {
        if (client != null) {
            client.close();
        }
    }

    private KvClient.Answer expect(int hundreds, String method, String path, String body, String... headers) {
        KvClient.Answer answer = client.send(port, method, path, body, headers);
        assertEquals(hundreds, answer.status() / 100, () -> method + " " + path + " " + answer);
        return answer;
    }

    private String asAdmin(String method, String path, String body) {
        return expect(2, method, path, body, admin).body();
    }

    private void refused(String method, String path, String body, String... headers) {
        places.put(
                "refusal " + places.size() + " of " + method,
                expect(4, method, path, body, headers).body());
    }

    /** Runs a command, and keeps what it prints. */
    private void run(int exitCode, Map<String, String> environment, String... words) {
        try (var command = ParleyProcess.start(directory, environment, words)) {
            assertEquals(exitCode, command.awaitExit(ParleyProcess.PATIENCE), command.err()::toString);
            places.put("output of " + List.of(words), command.out() + " " + command.err());
        }
    }

    private void failToJoin() {
        run(
                1,
                Map.of("PARLEY_CLUSTER_SECRET", WRONG),
                "node",
                "--join=https://127.0.0.1:" + port,
                "--port=" + (port + 1),
                "--tls.directory=" + data.resolve("pki/tls"),
                "--tls.mode=require");
    }

    /** The node gets a key that does not belong to its certificate. */
    private void damageTheCertificate() throws IOException {
        Path file = data.resolve("pki/tls/node.pem");
        String own = Files.readString(file);
        String other = Files.readString(data.resolve("pki/client.pem"));
        String begin = "-----BEGIN PRIVATE KEY-----";
        // The first line is nearly the same in all keys, and the last ones may hold the public key.
        secrets.put(
                "the node's key",
                own.substring(own.indexOf(begin)).lines().toList().get(2));
        secrets.put(
                "the refused key",
                other.substring(other.indexOf(begin)).lines().toList().get(2));
        Files.writeString(file, own.substring(0, own.indexOf(begin)) + other.substring(other.indexOf(begin)));
    }

    private void useAndMistypeCredentials() {
        asAdmin("PUT", "/v1/access/roles/reader", "{\"permissions\":[\"read key open/*\"]}");
        asAdmin("PUT", "/v1/access/users/bob", "{\"roles\":[\"reader\"],\"password\":\"" + PASSWORD + "\"}");
        String token = expect(2, "POST", "/v1/access/tokens", "{\"user\":\"bob\"}", admin)
                .field("token");
        String logIn = "{\"name\":\"bob\",\"password\":\"%s\"}";
        String login = expect(2, "POST", "/v3/auth/authenticate", logIn.replace("%s", PASSWORD))
                .field("token");
        String ticket = expect(2, "POST", "/v1/access/tickets", "", "Authorization: Bearer " + token)
                .field("ticket");
        secrets.put("a password", PASSWORD);
        secrets.put("a password in its header", basic(PASSWORD));
        secrets.put("a wrong password in its header", basic(WRONG));
        secrets.put("a token", token.substring(token.lastIndexOf('_') + 1));
        secrets.put("the token of a login", login.substring(login.lastIndexOf('.') + 1));
        secrets.put("a ticket", ticket.substring(ticket.lastIndexOf('.') + 1));

        String poll = "/v1/watch?prefix=open/&wait=0s&ticket=" + ticket;
        expect(2, "GET", poll, "", "Accept: application/json");
        refused("GET", poll, "");
        refused("GET", "/v1/kv/open/a?ticket=" + ticket, "", admin);
        for (String shown : List.of("Bearer " + token, "Bearer " + login, "Basic " + basic(PASSWORD))) {
            expect(2, "GET", "/v1/kv?prefix=open/", "", "Authorization: " + shown);
            refused("PUT", "/v1/kv/closed", "", "Authorization: " + shown);
        }
        for (String shown : List.of("Bearer " + token + "0", "Bearer " + WRONG, "Basic " + basic(WRONG))) {
            refused("GET", "/v1/kv/open/a", "", "Authorization: " + shown);
        }
        refused("POST", "/v3/auth/authenticate", logIn.replace("%s", WRONG));
        refused("PUT", "/v1/access/users/eve", "{\"roles\":[\"none\"],\"password\":\"" + PASSWORD + "\"}", admin);
        refused("PUT", "/v1/access/users/eve", "{\"password\":\"" + PASSWORD.repeat(10) + "\"}", admin);
        refused("PUT", "/v1/access/users/eve", "{\"password\":\"" + PASSWORD, admin);
        refused("GET", "/internal/v1/freshness", "", "Parley-Cluster-Secret: " + WRONG);
        refused("GET", "/v1/none", "", admin);
    }

    /** Base64 has three forms, depending on where the secret begins in the encoded data. */
    private static Stream<String> encodings(String secret) {
        byte[] bytes = secret.getBytes(StandardCharsets.UTF_8);
        Stream<String> base64 = Stream.of(0, 1, 2)
                .map(from -> Arrays.copyOfRange(bytes, from, from + (bytes.length - from) / 3 * 3))
                .map(Base64.getEncoder()::encodeToString);
        return Stream.concat(
                base64,
                Stream.of(
                        secret,
                        HexFormat.of().formatHex(bytes),
                        HexFormat.of().withUpperCase().formatHex(bytes)));
    }

    private void storePlainValues() {
        String value = "planted-plain-value";
        secrets.put("a value", value);
        asAdmin("PUT", "/v1/kv/plain", value);
        asAdmin("GET", "/v1/kv/plain", "");
        asAdmin("POST", "/v3/kv/range", "{\"key\":\"cGxhaW4=\"}");
        asAdmin("POST", "/v1/channels/plain/messages", "{\"data\":\"" + value + "\"}");
    }

    private void storeAndOpenASealedValue() throws IOException {
        secrets.put("a sealed value", SEALED_VALUE);
        secrets.put("the sealing key", read("config.key").strip());
        String body = "{\"layer\":\"orders/prod/\",\"value\":\"" + SEALED_VALUE + "\"}";
        String stored = '"' + expect(2, "POST", "/v1/config-seals", body, admin).field("sealed") + '"';
        asAdmin("PUT", "/v1/config/orders/prod/password", stored);
        assertTrue(asAdmin("GET", "/spring/orders/prod", "").contains(SEALED_VALUE));
        asAdmin("PUT", "/v1/config-schemas/orders/prod/other", "{\"not\":{}}");
        refused("PUT", "/v1/config/orders/prod/other", stored, admin);
        refused("PUT", "/v1/config/orders/dev/password", stored, admin);
        places.put("history", asAdmin("GET", "/v1/config-history?prefix=orders/", ""));
    }

    /** Tables and backups hold only what has passed through this log. Finding the sealed text there shows that the search can see values. */
    private void searchTheReplicatedLog() throws IOException {
        boolean hasSealedText = false;
        try (Stream<Path> files = Files.walk(data.resolve("n1/zookeeper"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String content = Files.readString(file, StandardCharsets.ISO_8859_1);
                hasSealedText |= content.contains("parley-sealed:1:");
                assertFalse(content.contains(SEALED_VALUE), file::toString);
            }
        }
        assertTrue(hasSealedText);
    }

    private static String basic(String password) {
        return Base64.getEncoder().encodeToString(("bob:" + password).getBytes(StandardCharsets.UTF_8));
    }

    private void backUp() throws IOException {
        for (String name : List.of("the key of a backup", "the wrong key of a backup")) {
            secrets.put(
                    name,
                    Base64.getEncoder()
                            .encodeToString(
                                    (name + ".".repeat(32)).substring(0, 32).getBytes(StandardCharsets.UTF_8)));
        }
        Files.writeString(directory.resolve("backup.key"), secrets.get("the key of a backup"));
        Files.writeString(directory.resolve("other.key"), secrets.get("the wrong key of a backup"));
        Files.writeString(directory.resolve("no.key"), WRONG);
        Map<String, String> environment = Map.of(
                "PARLEY_ENDPOINT", "https://127.0.0.1:" + port,
                "PARLEY_CA_FILE", data.resolve("pki/ca.pem").toString(),
                "PARLEY_ACCESS_FILE", data.resolve("admin.access").toString());
        run(0, environment, "backup", "--out=backup", "--key-file=backup.key");
        assertTrue(places.values().stream().anyMatch(output -> output.contains("secrets need the key")));
        run(1, environment, "verify", "backup", "--key-file=other.key");
        run(1, environment, "verify", "backup", "--key-file=no.key");
        places.put("backup", Files.readString(directory.resolve("backup"), StandardCharsets.ISO_8859_1));
    }

    private void haveAHookRefused() throws IOException {
        secrets.put("the key of signatures", SIGNING_KEY);
        secrets.put("the token of a hook", URL_TOKEN);
        HttpServer receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        var refused = new AtomicInteger();
        receiver.createContext("/", exchange -> {
            exchange.sendResponseHeaders(500, -1);
            exchange.close();
            refused.incrementAndGet();
        });
        receiver.start();
        try {
            String url = "http://127.0.0.1:" + receiver.getAddress().getPort() + "/?token=" + URL_TOKEN;
            asAdmin("PUT", "/v1/hooks/refused", "{\"event\":\"*\",\"url\":\"" + url + "\"}");
            asAdmin("POST", "/v1/members/self:drain", "");
            ParleyProcess.await("a refused hook", () -> refused.get() > 1);
        } finally {
            receiver.stop(0);
        }
    }

    private void readTheNode() throws IOException {
        for (String path : List.of(
                "/metrics",
                "/v1/events",
                "/v1/status",
                "/v1/system",
                "/v1/members",
                "/v1/access/users",
                "/v1/access/tokens",
                "/v1/access/report",
                "/v1/ledgers/parley.audit/entries")) {
            places.put(path, asAdmin("GET", path, ""));
        }
        ParleyProcess.await("the last request in the audit log", () -> read("n1/audit/audit.log")
                .contains("/v1/ledgers/<"));
        places.put("audit log", read("n1/audit/audit.log"));
        places.put("log", read("n1/parley.log"));
        assertTrue(places.get("log").contains("level=DEBUG node=n1 logger=ZooKeeperServer"));
        assertTrue(places.get("log").contains("could not deliver an event to a hook"));
    }

    private String read(String file) {
        try {
            return Files.readString(data.resolve(file));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void readCommandLines(ProcessHandle cluster) throws IOException {
        for (ProcessHandle process :
                Stream.concat(Stream.of(cluster), cluster.descendants()).toList()) {
            byte[] words = Files.readAllBytes(Path.of("/proc", Long.toString(process.pid()), "cmdline"));
            places.put("process " + process.pid(), new String(words, StandardCharsets.UTF_8));
        }
    }

    /** New files of libraries get their permissions a few seconds later. */
    private static boolean isPrivate(Path data) {
        try (Stream<Path> files = Files.walk(data)) {
            return files.allMatch(file -> {
                try {
                    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file))
                            .endsWith("------");
                } catch (IOException gone) {
                    return !Files.exists(file);
                }
            });
        } catch (IOException | UncheckedIOException changing) {
            return false;
        }
    }
}
