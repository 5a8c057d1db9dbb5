package dev.parley.consistency.scenario;

import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.ClusterCredentials;
import dev.parley.consistency.cluster.LocalProcesses;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.NodeBuild;
import dev.parley.consistency.run.TestBed;
import dev.parley.consistency.run.TestContext;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Sends all {@link LargeEffects} to three nodes with small heaps. The soak's ordinary clients are the bystanders, and also hold a lease. In an
 * upgrade, each of the first three rounds replaces one node of the former release.
 */
final class LargeEffectsRound implements Round {
    /** Operations a second. The bystanders leave the processors to the bursts. */
    static final int BYSTANDER_RATE = 30;

    private static final int NODES = 3;

    /** The default, where other scenarios have a shorter one. */
    private static final Map<String, String> SETTINGS = Map.of("PARLEY_ZOOKEEPER_SESSION_TIMEOUT", "6s");

    /** The rounds before this one have fewer restores, leases and roll-outs, which take most of the time. */
    private static final int FIRST_FULL_ROUND = 5;

    private final LocalProcesses cluster;
    private final NodeBuild build;
    private final boolean isUpgrade;

    private LargeEffectsRound(LocalProcesses cluster, NodeBuild build, boolean isUpgrade) {
        this.cluster = cluster;
        this.build = build;
        this.isUpgrade = isUpgrade;
    }

    static Soak.Start start(TestBed bed, Optional<Path> formerJar) {
        List<String> command = formerJar
                .map(jar -> command(NodeBuild.right(bed.build().java(), jar.toAbsolutePath()), "3g"))
                .orElseGet(() -> smallNode(bed.build()));
        LocalProcesses cluster = LocalProcesses.withAccessControl(
                bed.build(), command, NODES, bed.directory(), TestBed.withDefaults(SETTINGS));
        return new Soak.Start(cluster, new LargeEffectsRound(cluster, bed.build(), formerJar.isPresent()));
    }

    private static List<String> smallNode(NodeBuild build) {
        return command(build, "512m");
    }

    /** The nodes hash gigabytes, and only the JVM's second compiler uses the processor's instructions for that. */
    private static List<String> command(NodeBuild build, String heap) {
        return build.nodeCommand("-Xmx" + heap, "-XX:+ExitOnOutOfMemoryError", "-XX:TieredStopAtLevel=4");
    }

    @Override
    public String perform(TestContext context, int number) throws InterruptedException {
        var bystanders = new Crowd(context, context.anyMachine().credentials());
        // A cluster shares and evicts by user only while it enforces access control.
        boolean isEnforced = number % 2 == 0;
        bystanders.write("PUT", "/v1/access", "{\"mode\":\"" + (isEnforced ? "enforce" : "off") + "\"}");
        var crowd = new Crowd(context, isEnforced ? newUser(bystanders) : ClusterCredentials.NONE);
        try (var lease = new RenewedLeases(context, bystanders, 1)) {
            bystanders.write("PUT", "/v1/kv/bystander?lease=" + lease.ids().getFirst(), "alive");
            sendBursts(context, crowd, number);
            if (bystanders
                    .read("/v1/leases/" + lease.ids().getFirst())
                    .get("id")
                    .isNull()) {
                context.reportViolation("lost-lease", "The bystanders' lease expired, although they were renewing it.");
            }
        }
        context.healed();
        return crowd.summary();
    }

    private ClusterCredentials newUser(Crowd administrator) {
        administrator.write("PUT", "/v1/access/users/crowd", "{\"roles\":[\"root\"]}");
        return ClusterCredentials.NONE.withToken(administrator
                .require(new Crowd.Request("POST", "/v1/access/tokens", "{\"user\":\"crowd\"}"), Reply::success)
                .get("token")
                .asText());
    }

    private void sendBursts(TestContext context, Crowd crowd, int number) throws InterruptedException {
        var effects = new LargeEffects(context, crowd, "round" + number + "-");
        long begun = effects.revision();
        long formerLevel = lowestLevel(crowd);
        effects.loadCatalog();
        if (isUpgrade && number <= NODES) {
            Machine node = cluster.machines().get(number - 1);
            crowd.restartDuringNextBurst(node, () -> cluster.restart(node, smallNode(build)));
        }
        effects.transactions(number / 2 % 2 == 1);
        context.awaitReady();
        if (isUpgrade && number == NODES && lowestLevel(crowd) > formerLevel) {
            crowd.await(
                    "the new format level",
                    () -> cluster.machines().getFirst().searchLog("format level has risen").stream()
                            .findAny());
        }

        // Without access control, the crowd would evict the responses on which the bystanders' retries depend.
        context.clients().stop();
        effects.rememberedTransactions();
        context.clients().start();
        effects.delete("catalog/");

        boolean isFull = number >= FIRST_FULL_ROUND;
        effects.restores(isFull ? 120 : 12);
        effects.leases(isFull ? 20 : 2, number / 2 % 2 == 1);
        effects.reportsBesideRollouts(isFull ? 4 : 1);
        effects.wrongValues();
        // These schemas fill any heap of version 1.5.
        if (!isUpgrade || number >= NODES) {
            effects.recursiveSchemas();
        }
        // This frees the gigabytes that the round before has written.
        crowd.write("POST", "/v1/compact", "{\"revision\":" + begun + "}");
    }

    private static long lowestLevel(Crowd crowd) {
        return crowd.read("/v1/members?all=true").get("members").items().stream()
                .mapToLong(member -> member.get("format_level").asLong(0))
                .min()
                .orElseThrow();
    }

    @Override
    public void verify(TestContext context) {
        context.history().events().stream()
                .filter(event -> event.fields().get("err").asText().startsWith("500"))
                .findFirst()
                .ifPresent(event -> context.reportViolation(
                        "wrong-response", "A bystander got 500 for a " + event.f() + " of " + event.key() + "."));
    }
}
