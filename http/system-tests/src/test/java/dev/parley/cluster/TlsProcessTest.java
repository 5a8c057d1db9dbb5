package dev.parley.cluster;

import static dev.parley.cluster.SteadyClient.PATIENTLY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.tls.ClientTls;
import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.http.TestPorts;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.client.AccessFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A running cluster changes from plain text to TLS and enforced rights and back, and no write or read fails meanwhile. */
@Tag("extended")
@Execution(ExecutionMode.CONCURRENT)
final class TlsProcessTest {
    private static final String OFF = "";
    private static final String CERTIFICATES_REQUIRED = "--tls.client-certificates=required";

    @TempDir
    Path directory;

    private final int port = TestPorts.free(3);
    private final ParleyProcess[] nodes = new ParleyProcess[3];
    private Path pki;
    private SteadyClient client;

    @BeforeEach
    void prepare() throws Exception {
        pki = directory.resolve("pki");
        createCertificates();
        client = new SteadyClient(
                port,
                nodes.length,
                ClientTls.context(
                        Optional.of(pki.resolve("ca.pem")), Optional.of(pki.resolve("client.pem")), Instant.now()));
    }

    @AfterEach
    void close() {
        client.close();
        for (ParleyProcess node : nodes) {
            if (node != null) {
                node.close();
            }
        }
    }

    @Test
    @DisplayName("plain text, accept, prefer, require, observe, enforce")
    void aClusterChangesToTlsAndRightsWithoutAFailedRequest() throws Exception {
        startAll(OFF);
        client.begin();
        restart("accept");
        client.useScheme("https");
        restart("prefer");
        restart("require");

        makeAdministrator(Map.of());
        changeRights("observe", 200);
        changeRights("enforce", 401);
    }

    @Test
    @DisplayName("client certificates and enforce, renewal, prefer under enforce, off, accept, plain text")
    void andBack() throws Exception {
        startAll("require", CERTIFICATES_REQUIRED);
        client.useScheme("https");
        client.begin();
        createCertificates(); // the nodes notice while the rights change
        makeAdministrator(Map.of("PARLEY_TLS_CLIENT_CERTIFICATES", "required"));
        changeRights("enforce", 401);
        assertOnlyCertificatesAreServed();
        new ShownCertificates(pki, port, nodes.length).awaitThoseOfTheFiles();

        restart("prefer");
        assertStrangersGet(401);
        changeRights("off", 200);
        client.useToken("");
        restart("accept");
        client.useScheme("http");
        restart(OFF);
    }

    /** A second time it renews them. */
    private void createCertificates() {
        List<String> words = new ArrayList<>(List.of("cert", "create", "--out", pki.toString()));
        for (int node = 0; node < nodes.length; node++) {
            words.add("n" + (node + 1) + "=127.0.0.1:" + (port + node));
        }
        assertEquals(0, CommandRun.exitCodeOf(words.toArray(String[]::new)));
    }

    private void start(int node, String mode, String... more) {
        List<String> flags = new ArrayList<>(List.of(more));
        if (!mode.equals(OFF)) {
            flags.add("--tls.directory=" + pki.resolve("n" + (node + 1) + "/tls"));
            flags.add("--tls.mode=" + mode);
        }
        nodes[node] = ParleyProcess.node(
                directory.resolve("data"), nodes.length, port, node + 1, flags.toArray(String[]::new));
    }

    private void startAll(String mode, String... more) {
        for (int node = 0; node < nodes.length; node++) {
            start(node, mode, more);
        }
        for (ParleyProcess node : nodes) {
            node.awaitLine(line -> line.startsWith("ready "));
        }
    }

    /** One node after the other. */
    private void restart(String mode) {
        for (int next = 0; next < nodes.length; next++) {
            int node = next;
            client.without(node, () -> {
                nodes[node].terminate();
                nodes[node].awaitExit(ParleyProcess.PATIENCE);
                start(node, mode);
                nodes[node].awaitLine(line -> line.startsWith("ready "));
            });
            client.assertServed("while n" + (node + 1) + " changed to " + mode);
        }
    }

    /** By a node's configuration, from which the command takes the address, the authority, and the certificate that it may need. */
    private void makeAdministrator(Map<String, String> settings) {
        // The command gives a write five seconds, and a new cluster refuses rights at first; an operator would type it
        // again.
        ParleyProcess.await("administrator", () -> {
            try (var admin = ParleyProcess.start(
                    directory,
                    settings,
                    "admin",
                    "ann",
                    "--config=pki/n1/node.yaml",
                    "--secret-file=" + directory.resolve("data/secret"),
                    "--out=ann.access")) {
                int code = admin.awaitExit(ParleyProcess.PATIENCE);
                assertTrue(code == 0 || admin.err().toString().matches(".* 50[34] .*"), admin.err()::toString);
                return code == 0;
            }
        });
        String header = AccessFile.firstLine(directory.resolve("ann.access"));
        client.useToken(header.substring(header.lastIndexOf(' ') + 1));
    }

    /** @param toStrangers the status of a request without a token afterwards */
    private void changeRights(String mode, int toStrangers) throws IOException {
        client.send(0, "PUT", "/v1/access" + PATIENTLY, "{\"mode\":\"" + mode + "\"}");
        client.assertServed("after " + mode);
        assertStrangersGet(toStrangers);
    }

    private void assertStrangersGet(int status) throws IOException {
        for (int node = 0; node < nodes.length; node++) {
            assertEquals(
                    status,
                    client.once(node, "GET", "/v1/kv/key-0" + PATIENTLY, "", "").statusCode());
            int written = client.once(node, "PUT", "/v1/kv/of-strangers" + PATIENTLY, "", "")
                    .statusCode();
            assertEquals(status / 100, written / 100);
        }
    }

    private void assertOnlyCertificatesAreServed() throws Exception {
        String token = AccessFile.firstLine(directory.resolve("ann.access"));
        try (var without = new KvClient(pki.resolve("ca.pem"))) {
            for (int node = 0; node < nodes.length; node++) {
                assertEquals(
                        "urn:parley:problem:certificate-required",
                        without.send(port + node, "GET", "/v1/kv/key-0", "", token)
                                .field("type"));
                assertEquals(200, without.get(port + node, "/livez").status());
                // The node asks the next one, and shows its own certificate.
                client.send(node, "GET", "/v1/members/n" + ((node + 1) % nodes.length + 1) + "/load", "");
            }
        }
    }
}
