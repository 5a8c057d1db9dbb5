package dev.parley.http.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.tls.CertificateChecks;
import dev.parley.coordination.tls.NodeCertificates;
import dev.parley.coordination.tls.NodeTlsFiles;
import dev.parley.coordination.zookeeper.server.Membership;
import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.ensemble.EnsembleGuard;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What schemas cannot say: the manifests fit together, and to the program, the image and the documented commands. */
@Tag("extended") // The pods' scripts need Linux.
final class KubernetesTest {
    private static final Pattern METRIC = Pattern.compile("parley_[a-z_]+");

    @TempDir
    static Path home;

    private static DocumentedSecrets secrets = new DocumentedSecrets(Path.of(""));
    private static List<KubernetesResource> firstRelease = List.of();
    private static List<KubernetesResource> base = List.of();

    @BeforeAll
    static void read() throws Exception {
        secrets = DocumentedSecrets.make(home);
        firstRelease = KubernetesResource.ofFirstRelease();
        base = KubernetesResource.ofBase();
    }

    private static List<KubernetesResource> of(String kind, List<KubernetesResource> all) {
        return all.stream().filter(manifest -> manifest.kind().equals(kind)).toList();
    }

    private static KubernetesResource named(String name, List<KubernetesResource> all) {
        return all.stream()
                .filter(manifest -> manifest.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static KubernetesResource nodes(List<KubernetesResource> all) {
        return of("StatefulSet", all).getFirst();
    }

    // -- how pods start ---------------------------------------------------------------------------------------------

    /** With data of an earlier start. */
    private PodStart start(List<KubernetesResource> all, int number) throws Exception {
        Path pod = Files.createTempDirectory(home, "pod");
        Files.createDirectories(pod.resolve("var/lib/parley/identity"));
        return PodStart.of(nodes(all), number, pod, secrets.folder());
    }

    private static NodeConfig config(PodStart start) {
        return NodeConfig.from(new ConfigSources().environment(start.environment()));
    }

    private static void assertPeer(int number, String scheme, NodeConfig config) {
        assertEquals("parley-" + number, config.nodeId().orElseThrow());
        assertEquals(
                scheme + "://parley-" + number + ".parley-members:7070",
                config.http().advertiseUrl());
        var embedded = assertInstanceOf(ZooKeeperSettings.Embedded.class, config.zookeeper());
        assertEquals("parley-" + number + ".parley-members", embedded.self().host());
        assertEquals(3, embedded.peers().size());
    }

    @Test
    @DisplayName("the first three pods are the peers, and further ones connect to them")
    void everyPodHasAConfiguration() throws Exception {
        for (int number = 0; number < 7; number++) {
            PodStart start = start(base, number);
            assertEquals(List.of("node"), start.calls());
            NodeConfig config = config(start);
            NodeCertificates.read(config.tls().orElseThrow().files(), Instant.now());
            if (number < 3) {
                assertPeer(number, "https", config);
            } else {
                assertEquals(
                        "parley-0.parley-members:2181,parley-1.parley-members:2181,parley-2.parley-members:2181",
                        assertInstanceOf(ZooKeeperSettings.External.class, config.zookeeper())
                                .hosts());
            }
        }
    }

    @Test
    @DisplayName("five pods become five voters, and the ports of a promoted pod are declared")
    void scalingAddsVoters() throws Exception {
        NodeConfig joined = config(start(base, 4));
        assertEquals(5, joined.voters().orElseThrow().wanted());
        assertEquals(joined.voters(), config(start(base, 0)).voters());
        var server = EnsembleGuard.settingsOfJoined(joined, 5, new Membership(Membership.FOUNDING, List.of()))
                .self();
        assertEquals("parley-4.parley-members", server.host());
        List<String> declared =
                named("parley-members", of("Service", base)).content().findValuesAsString("port");
        for (int port : List.of(server.clientPort(), server.quorumPort(), server.electionPort())) {
            assertTrue(declared.contains(Integer.toString(port)), () -> port + " in " + declared);
        }
    }

    @Test
    @DisplayName("the node is not process 1, so the orphans of its programs are reaped")
    void podsHaveAnInitProcess() {
        for (List<KubernetesResource> all : List.of(firstRelease, base)) {
            assertTrue(nodes(all).pod().at("/spec/shareProcessNamespace").asBoolean());
        }
    }

    @Test
    @DisplayName("an alert fires for a node that the monitor cannot scrape")
    void unreachableNodesRaiseAnAlert() {
        String job = nodes(base).content().at("/spec/serviceName").asString();
        assertTrue(of("PrometheusRule", base).getFirst().content().findValuesAsString("expr").stream()
                .anyMatch(rule -> rule.startsWith("up{job=~\"parley|" + job + "\"} == 0")));
    }

    @Test
    @DisplayName("the file of the first release still starts peers without TLS, and further pods join")
    void everyPodOfTheFirstReleaseHasAConfiguration() throws Exception {
        for (int number = 0; number < 3; number++) {
            assertPeer(number, "http", config(start(firstRelease, number)));
        }
        assertEquals(
                List.of("node --join http://parley:7070"),
                start(firstRelease, 3).calls());
    }

    @Test
    @DisplayName("every pod gets the key for secrets and the first administrator's token")
    void podsGetTheKeyAndTheAdministrator() throws Exception {
        for (int number : List.of(0, 4)) {
            Map<String, String> environment = start(base, number).environment();
            assertTrue(Files.isSameFile(
                    secrets.folder().resolve("parley-key/config.key"),
                    Path.of(environment.getOrDefault("PARLEY_CONFIG_KEY_FILE", ""))));
            assertTrue(Files.isSameFile(
                    secrets.folder().resolve("parley-admin/admin.access"),
                    Path.of(environment.getOrDefault("PARLEY_ACCESS_INITIAL_ADMIN_FILE", ""))));
        }
    }

    @Test
    @DisplayName("with only the Secret of earlier releases, a pod has no key, and a new cluster still begins enforced")
    void theSecretOfEarlierReleasesIsEnough(@TempDir Path earlier) throws Exception {
        Path secret = Files.createDirectory(earlier.resolve("parley"));
        for (String key : List.of("secret", "nodes-ca.pem", "clients-ca.pem", "node.pem")) {
            Files.copy(secrets.folder().resolve("parley/" + key), secret.resolve(key.replace("node.", "parley-0.")));
        }
        PodStart start = PodStart.of(nodes(base), 0, Files.createTempDirectory(home, "pod"), earlier);
        NodeCertificates.read(config(start).tls().orElseThrow().files(), Instant.now());
        assertFalse(start.environment().containsKey("PARLEY_CONFIG_KEY_FILE"));
        assertTrue(Files.readString(Path.of(start.environment().getOrDefault("PARLEY_ACCESS_INITIAL_ADMIN_FILE", "")))
                .matches("Authorization: Bearer parley_[0-9a-f]{12}_[0-9a-f]{64}\n"));
    }

    @Test
    @DisplayName("a pod can use a certificate in cert-manager's form")
    void certManagersFilesAreUsed(@TempDir Path own) throws Exception {
        Path documented = secrets.folder().resolve("parley");
        Files.copy(
                documented.resolve("secret"),
                Files.createDirectory(own.resolve("parley")).resolve("secret"));
        Path tls = Files.createDirectory(own.resolve("parley-tls"));
        String both = Files.readString(documented.resolve("node.pem"));
        int key = both.indexOf("-----BEGIN PRIVATE KEY");
        Files.writeString(tls.resolve("tls.crt"), both.substring(0, key));
        Files.writeString(tls.resolve("tls.key"), both.substring(key));
        Files.copy(documented.resolve("nodes-ca.pem"), tls.resolve("ca.crt"));
        PodStart start = PodStart.of(nodes(base), 0, Files.createTempDirectory(home, "pod"), own);
        NodeCertificates.read(config(start).tls().orElseThrow().files(), Instant.now());
    }

    @Test
    @DisplayName("failed backups take the place of one another, and never that of a good one")
    void failedBackupsAreNotRotatedIn(@TempDir Path volume, @TempDir Path bin) throws Exception {
        for (int day = 10; day < 24; day++) {
            Files.createFile(volume.resolve("2020-01-" + day + ".backup"));
        }
        Set<String> expected = new TreeSet<>(List.of(volume.toFile().list()));
        expected.add("incomplete");

        for (String failure : List.of("echo first >$3; exit 1", "echo second >$3; exit 1", "exit 69")) {
            assertEquals(List.of("1"), runBackupJob(volume, bin, failure));
            assertEquals(expected, Set.of(volume.toFile().list()));
        }
        assertEquals("second\n", Files.readString(volume.resolve("incomplete")));

        assertEquals(List.of("0"), runBackupJob(volume, bin, "echo good >$3"));
        assertFalse(Files.exists(volume.resolve("2020-01-10.backup")));
        assertEquals(expected.size(), volume.toFile().list().length);
    }

    /** Returns the job's output, followed by its exit code. */
    private static List<String> runBackupJob(Path volume, Path bin, String parley) throws Exception {
        StandIn.write(bin.resolve("parley"), parley);
        JsonNode container = of("CronJob", base).getFirst().container();
        List<String> command = new ArrayList<>(List.of("sh", "-c", "\"$@\"; echo $?", "job"));
        container.path("command").forEach(word -> command.add(word.asString()));
        container.path("args").forEach(word -> command.add(word.asString()));
        return StandIn.run(command, volume, List.of(bin), Map.of());
    }

    // -- names ------------------------------------------------------------------------------------------------------

    @Test
    @DisplayName("a certificate is for the name of its pod and that of the service for clients")
    void certificatesAreForTheNamesInUse() throws Exception {
        NodeConfig config = config(start(base, 11));
        NodeTlsFiles files = config.tls().orElseThrow().files();
        NodeCertificates certificates = NodeCertificates.read(files, Instant.now());
        List<String> hosts = new ArrayList<>(config.http().hosts());
        hosts.add(URI.create(config.http().advertiseUrl()).getHost());
        for (String host : hosts) {
            assertEquals(List.of(), CertificateChecks.warnings(files, certificates, host, Instant.now()));
        }
    }

    /** Adds each {@code secret/key} that a manifest wants. */
    private static void addSecrets(JsonNode node, Set<String> wanted) {
        String name = node.path("secretName").asString(node.path("name").asString());
        if (node.has("key") && node.has("name")) {
            wanted.add(name + "/" + node.path("key").asString());
        }
        node.path("items")
                .forEach(item -> wanted.add(name + "/" + item.path("key").asString()));
        node.forEach(child -> addSecrets(child, wanted));
    }

    @Test
    @DisplayName("the documented commands make every secret")
    void secretsAreMade() {
        Set<String> wanted = new TreeSet<>();
        firstRelease.forEach(manifest -> addSecrets(manifest.content(), wanted));
        base.forEach(manifest -> addSecrets(manifest.content(), wanted));
        assertEquals(
                Set.of("parley/secret", "parley/nodes-ca.pem", "parley-backup/backup.access", "parley-metrics/token"),
                wanted);
        wanted.forEach(secret -> assertTrue(Files.exists(secrets.folder().resolve(secret)), secret));
    }

    @Test
    @DisplayName("labels are selected that pods and services have")
    void selectorsMatchLabels() {
        for (List<KubernetesResource> all : List.of(firstRelease, base)) {
            Map<String, String> labels =
                    KubernetesResource.texts(nodes(all).pod().at("/metadata/labels"));
            List<JsonNode> selectors = new ArrayList<>();
            of("Service", all).forEach(one -> selectors.add(one.content().at("/spec/selector")));
            of("PodDisruptionBudget", all)
                    .forEach(one -> selectors.add(one.content().at("/spec/selector/matchLabels")));
            of("NetworkPolicy", all).forEach(one -> selectors.add(one.content().at("/spec/podSelector/matchLabels")));
            selectors.add(nodes(all).content().at("/spec/selector/matchLabels"));
            nodes(all)
                    .pod()
                    .findValues("labelSelector")
                    .forEach(selector -> selectors.add(selector.path("matchLabels")));
            for (JsonNode selector : selectors) {
                assertFalse(selector.isEmpty());
                assertTrue(
                        labels.entrySet()
                                .containsAll(KubernetesResource.texts(selector).entrySet()),
                        selector.toString());
            }
        }
        JsonNode scraped = of("ServiceMonitor", base).getFirst().content().at("/spec/selector/matchLabels");
        assertEquals(
                List.of(nodes(base).content().at("/spec/serviceName").asString()),
                of("Service", base).stream()
                        .filter(service -> KubernetesResource.texts(
                                        service.content().at("/metadata/labels"))
                                .entrySet()
                                .containsAll(KubernetesResource.texts(scraped).entrySet()))
                        .map(KubernetesResource::name)
                        .toList(),
                "each node once");
        JsonNode clients =
                named("parley", of("NetworkPolicy", base)).content().at("/spec/ingress/1/from/0/podSelector");
        assertTrue(KubernetesResource.texts(of("CronJob", base).getFirst().pod().at("/metadata/labels"))
                .entrySet()
                .containsAll(
                        KubernetesResource.texts(clients.path("matchLabels")).entrySet()));
    }

    // -- ports and probes -------------------------------------------------------------------------------------------

    @Test
    @DisplayName("services, probes and policies use the ports of the container, which have different names")
    void portsAreThere() {
        for (List<KubernetesResource> all : List.of(firstRelease, base)) {
            JsonNode ports = nodes(all).container().path("ports");
            Set<String> names = new TreeSet<>(ports.findValuesAsString("name"));
            Set<String> numbers = new TreeSet<>(ports.findValuesAsString("containerPort"));
            assertEquals(ports.size(), names.size());
            assertEquals(ports.size(), numbers.size());
            for (KubernetesResource service : of("Service", all)) {
                JsonNode served = service.content().at("/spec/ports");
                assertTrue(names.containsAll(served.findValuesAsString("name")));
                assertTrue(numbers.containsAll(served.findValuesAsString("port")));
            }
            Set<String> either = new TreeSet<>(names);
            either.addAll(numbers);
            assertTrue(either.containsAll(nodes(all).container().findValuesAsString("port")));
            for (String kind : List.of("NetworkPolicy", "ServiceMonitor")) {
                of(kind, all)
                        .forEach(one ->
                                assertTrue(either.containsAll(one.content().findValuesAsString("port"))));
            }
        }
    }

    @Test
    @DisplayName("a pod is restarted when it does not live, and gets no requests while it is not ready")
    void probesAskWhatNodesAnswer() {
        for (List<KubernetesResource> all : List.of(firstRelease, base)) {
            JsonNode container = nodes(all).container();
            boolean hasTls = container.path("env").findValuesAsString("name").contains("PARLEY_TLS_MODE");
            Map.of("startupProbe", "/livez", "livenessProbe", "/livez", "readinessProbe", "/readyz")
                    .forEach((probe, path) -> {
                        JsonNode request = container.path(probe).path("httpGet");
                        assertEquals(path, request.path("path").asString(), probe);
                        assertEquals(
                                hasTls ? "HTTPS" : "HTTP",
                                request.path("scheme").asString("HTTP"),
                                probe);
                    });
        }
    }

    @Test
    @DisplayName("alerts use metrics that the manual explains")
    void alertsUseDocumentedMetrics() throws Exception {
        String manual = Files.readString(Path.of("../..", "docs", "operating", "metrics.md"));
        List<String> rules = of("PrometheusRule", base).getFirst().content().findValuesAsString("expr");
        assertFalse(rules.isEmpty());
        for (String rule : rules) {
            METRIC.matcher(rule).results().forEach(metric -> assertTrue(manual.contains(metric.group()), rule));
        }
    }
}
