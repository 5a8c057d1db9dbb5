package dev.parley.http.cli.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.kubernetes.ChartRelease.RestoreSource;
import dev.parley.http.cli.kubernetes.ChartRelease.Source;
import dev.parley.http.cli.shared.client.Endpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** The decisions of the chart's Jobs. The trial {@code kubelet} runs them against a real API server. */
final class ChartJobsTest {
    private final FakeKubernetes kubernetes = new FakeKubernetes();
    private final ReleaseNamespace namespace = new ReleaseNamespace(kubernetes, "default", "parley");
    private final AtomicInteger pauses = new AtomicInteger();
    private final JobRetries retries = new JobRetries(() -> pauses.incrementAndGet() < 20);
    private final List<String> log = new ArrayList<>();

    private Source key = new Source("parley-key", "", List.of("config.key"));
    private List<String> hosts = List.of("*.parley-members.default.svc", "parley");
    private String restoredBackup = "";
    private Map<String, String> settings = Map.of();

    private ChartRelease release() {
        return new ChartRelease(
                "parley",
                "default",
                3,
                new Source("parley-cluster", "", List.of("secret")),
                key,
                new Source("parley-admin", "", List.of("admin.access")),
                new Source("parley-tls", "", List.of("tls.crt", "tls.key", "ca.crt")),
                hosts,
                Endpoint.JSON.createObjectNode(),
                Endpoint.JSON.createObjectNode().put("storageClassName", "slow"),
                new RestoreSource(restoredBackup, "parley-backups"),
                Map.of("backup", "manage cluster"),
                settings);
    }

    private void prepare() {
        new ReleasePreparation(release(), namespace, log::add).run(kubernetes.now, kubernetes.now);
    }

    private void claim(String name) {
        namespace.createClaim(name, "parley", Endpoint.JSON.createObjectNode(), Map.of());
    }

    private void pass(Duration time) {
        kubernetes.now = kubernetes.now.plus(time);
    }

    private void install() {
        prepare();
        List.of("data-parley-0", "data-parley-1", "data-parley-2").forEach(this::claim);
        kubernetes.statefulSet(3);
        pass(Duration.ofMinutes(1));
    }

    private String text(String secret, String name) {
        return namespace.secret(secret).orElseThrow().text(name);
    }

    private void assertRefused(String reason) {
        String before = kubernetes.objects.toString();
        String message =
                String.valueOf(assertThrows(JobFailure.class, this::prepare).getMessage());
        assertTrue(message.contains(reason), message);
        assertEquals(before, kubernetes.objects.toString());
    }

    @Test
    void aSecondRunChangesNothing() {
        install();
        String before = kubernetes.objects.toString();
        prepare();
        assertEquals(before, kubernetes.objects.toString());
    }

    @Test
    void aJobThatIsKilledAfterEachWriteCompletesTheRelease() {
        claim("data-parley-0"); // as with kubectl apply
        for (int run = 0; run < 5; run++) {
            kubernetes.writesLeft = 1;
            assertThrows(JobFailure.class, this::prepare);
        }
        kubernetes.writesLeft = 1;
        prepare();
        assertEquals(5, log.size(), log::toString);
        assertEquals(7, kubernetes.objects.size());
    }

    @Test
    void aMissingSecretIsNotGeneratedBesideData() {
        install();
        for (String secret : List.of("parley-key", "parley-admin", "parley-cluster", "parley-ca")) {
            ObjectNode removed = kubernetes.objects.remove("secrets/" + secret);
            assertRefused("the Secret " + secret + " is missing");
            kubernetes.objects.put("secrets/" + secret, removed);
        }
    }

    @Test
    void backupsNeedTheKeyButNotTheClusterSecret() {
        prepare();
        pass(Duration.ofMinutes(1));
        kubernetes.objects.remove("secrets/parley-cluster");
        prepare();
        kubernetes.objects.remove("secrets/parley-key");
        assertRefused("parley-backups");
    }

    @Test
    void theClaimsOfAnotherReleaseDoNotCount() {
        claim("data-parley-2-0");
        pass(Duration.ofMinutes(1));
        prepare();
        assertTrue(namespace.secret("parley-key").isPresent());
    }

    @Test
    void wrongValuesAreRefusedByName() {
        key = new Source("own", "existingSecrets.key", List.of("config.key"));
        assertRefused("existingSecrets.key: the Secret own does not exist");
        namespace.createSecret("own", Map.of("key", "x"));
        assertRefused("existingSecrets.key: the Secret own lacks the key config.key");
        settings = Map.of("compaction.agee", "1h");
        assertRefused("settings: unknown key compaction.agee");
    }

    @Test
    void theCertificateIsRenewedWhenItAgesOrLacksAHost() {
        install();
        String first = text("parley-tls", "tls.crt");
        String authority = text("parley-tls", "ca.crt");
        pass(Duration.ofDays(240));
        prepare();
        assertEquals(first, text("parley-tls", "tls.crt"));
        pass(Duration.ofDays(10));
        prepare();
        String second = text("parley-tls", "tls.crt");
        assertNotEquals(first, second);

        List<String> original = hosts;
        hosts = List.of("config.example.org");
        prepare();
        String third = text("parley-tls", "tls.crt");
        assertNotEquals(second, third);
        hosts = original;
        prepare();
        assertEquals(third, text("parley-tls", "tls.crt"), "a renewal keeps the former hosts");
        assertEquals(authority, text("parley-tls", "ca.crt"));
    }

    @Test
    void somebodyElsesCertificateIsNotOverwritten() {
        install();
        kubernetes.objects.put("secrets/parley-tls", Endpoint.JSON.createObjectNode());
        assertRefused("the chart has not created it");
    }

    @Test
    void aRestoreNeedsBackupsAndNoData() {
        restoredBackup = "latest";
        assertRefused("restore.claim");
        restoredBackup = "";
        install();
        restoredBackup = "latest";
        assertRefused("is installed");
        kubernetes.objects.remove("statefulsets/parley");
        kubernetes.objects.keySet().removeIf(name -> name.matches(".*data-parley-[01]"));
        assertRefused("data-parley-2");
        kubernetes.objects.remove("persistentvolumeclaims/data-parley-2");
        prepare();

        // A failed restore can be repeated, and so can the values of a finished one.
        prepare();
        install();
        prepare();
        restoredBackup = "earlier.backup";
        assertRefused("is installed");
    }

    /** Five members, of which those run that the StatefulSet has a pod for. */
    private JsonApi cluster(Set<String> members, String down) {
        List.of(0, 1, 2, 3, 4).forEach(ordinal -> members.add("parley-" + ordinal));
        kubernetes.statefulSet(5);
        return (method, path, body) -> {
            ObjectNode answer = Endpoint.JSON.createObjectNode();
            if (method.equals("GET")) {
                members.forEach(node -> answer.withArray("members")
                        .addObject()
                        .put("id", node)
                        .put("state", node.equals(down) ? "suspected" : "ready"));
                return new JsonApi.Result(200, answer);
            }
            assertEquals(members.size() - 1, namespace.replicas().orElseThrow(), "only one pod has stopped");
            boolean hasStopped = pauses.get() % 2 == members.size() % 2;
            return new JsonApi.Result(
                    hasStopped && members.remove(path.replaceAll(".*/|\\?.*", "")) ? 204 : 409, answer);
        };
    }

    @Test
    void shrinkingRemovesEachNodeBeforeItStopsTheNext() {
        Set<String> members = new TreeSet<>();
        new ReleaseMembers(release(), namespace, cluster(members, ""), retries, log::add).shrink();
        assertEquals(Set.of("parley-0", "parley-1", "parley-2"), members);
    }

    @Test
    void shrinkingStopsNoPodWhileARemainingNodeIsDown() {
        var members = new ReleaseMembers(release(), namespace, cluster(new TreeSet<>(), "parley-1"), retries, log::add);
        assertTrue(
                String.valueOf(assertThrows(JobFailure.class, members::shrink).getMessage())
                        .endsWith("down: parley-1"));
        assertEquals(5, namespace.replicas().orElseThrow());
    }

    @Test
    void aTokenIsReplacedOnlyIfTheClusterRefusesIt() {
        List<String> issued = new ArrayList<>();
        Set<String> valid = new TreeSet<>();
        JsonApi asAdmin = (method, path, body) -> {
            String token = "parley_" + issued.size();
            if (method.equals("POST")) {
                issued.add(token);
                valid.add(token);
            }
            return new JsonApi.Result(200, Endpoint.JSON.createObjectNode().put("token", token));
        };
        var tokens = new ReleaseTokens(
                release(),
                namespace,
                token -> (method, path, body) -> new JsonApi.Result(valid.contains(token) ? 403 : 401, body),
                log::add);
        tokens.provide(asAdmin);
        tokens.provide(asAdmin);
        assertEquals("parley_0", text("parley-backup", "token"));
        valid.clear();
        tokens.provide(asAdmin);
        assertEquals("Authorization: Bearer parley_1\n", text("parley-backup", "backup.access"));
    }
}
