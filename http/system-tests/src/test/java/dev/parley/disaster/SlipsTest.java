package dev.parley.disaster;

import static dev.parley.disaster.DrillSite.Kind.EMBEDDED;
import static dev.parley.disaster.DrillSite.Kind.STOCK;

import dev.parley.fixture.ParleyProcess;
import dev.parley.fixture.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An operator's slips and incidents. In each row, {@code parley doctor} or the refused start must name the cause and a remedy. After that
 * remedy, the node serves with every acknowledged write. Meanwhile no call of production's bystander fails, and none of its data leaks.
 */
@Tag("extended")
final class SlipsTest {
    private static final Map<DrillSite.Kind, DrillSite> SITES = new EnumMap<>(DrillSite.Kind.class);

    @TempDir
    static Path directory;

    /**
     * @param slip returns the affected node, which the test then starts or restarts
     * @param cause a part of the diagnosis
     * @param remedy another part, which {@code follow} carries out
     */
    record Slip(
            DrillSite.Kind kind,
            String name,
            Function<DrillSite, DrillNode> slip,
            String cause,
            String remedy,
            BiConsumer<DrillSite, DrillNode> follow) {
        @Override
        public String toString() {
            return kind + ": " + name;
        }
    }

    static Stream<Slip> gravest() {
        return Stream.of(
                rehearsal(STOCK, "at another path", site -> site.copy().recover()),
                rehearsal(
                        STOCK,
                        "in production's path, on a copy that knows no member's address",
                        site -> site.copy().lose("gossip/members").recover().set(site.productionsZooKeeper())),
                stray(
                        "its own id and secret",
                        "staging",
                        "the-secret-of-staging",
                        "rejects this node's cluster secret"),
                new Slip(
                        STOCK,
                        "ZooKeeper still has the former password",
                        site -> {
                            site.spareZooKeeper().start("the-former-password");
                            return site.empty().set(site.inSpareZooKeeper());
                        },
                        "ZooKeeper did not accept this node's credentials",
                        "will be repeated",
                        (site, node) -> site.spareZooKeeper().start(DrillSite.PASSWORD)),
                new Slip(
                        STOCK,
                        "a backup is restored over the old log",
                        site -> site.single(Map.of()).restore("--cluster.id parley"),
                        "still holds another log",
                        "parley drop-log parley",
                        (site, node) -> node.dropLog("parley").start()));
    }

    static Stream<Slip> copiesAndStrangers() {
        return Stream.of(
                rehearsal(EMBEDDED, "with a server of its own", site -> site.copy()
                        .recover()),
                rehearsal(EMBEDDED, "with production's peers", site -> site.copy()
                        .recover()
                        .set(site.voter(3, 1, 2, 4))),
                rehearsal(
                        EMBEDDED,
                        "as a client of production's servers, on a copy that knows no member's address",
                        site -> site.copy().lose("gossip/members").recover().set(site.productionsZooKeeper())),
                rehearsal(STOCK, "in production's path", site -> site.copy()
                        .recover()
                        .set(site.productionsZooKeeper())),
                stray("its own id", "staging", TestCluster.SECRET, "belongs to the cluster parley"),
                stray("production's id and secret", "parley", TestCluster.SECRET, "separate clusters with the same id"),
                wrong(
                        STOCK,
                        "zookeeper.connect",
                        "staging has production's path",
                        site -> site.single(site.otherSecret()).set(site.productionsZooKeeper()),
                        "belongs to another cluster",
                        "check zookeeper.connect"),
                wrong(
                        STOCK,
                        "zookeeper.connect",
                        "staging has production's path and secret",
                        site -> site.single(Map.of()).set(site.productionsZooKeeper()),
                        "belongs to a different cluster",
                        "check zookeeper.connect"));
    }

    static Stream<Slip> wrongSettings() {
        return Stream.of(
                wrong(
                        EMBEDDED,
                        "cluster.secret-file",
                        "a voter has another secret",
                        site -> site.member().set(site.otherSecret()),
                        "rejects this node's cluster secret",
                        "secret-file"),
                wrong(
                        EMBEDDED,
                        "cluster.secret-file",
                        "a change of the secret begins with its second step",
                        site -> site.member()
                                .set("cluster.secret-file", site.file("the-next-secret-of-all", TestCluster.SECRET)),
                        "rejects this node's cluster secret",
                        "secret-file"),
                wrong(
                        STOCK,
                        "cluster.secret-file",
                        "a node has another secret",
                        site -> site.member().set(site.otherSecret()),
                        "expects a different cluster secret",
                        "--secret-file"),
                wrong(
                        STOCK,
                        "zookeeper.sasl",
                        "the login is missing",
                        site -> site.member().unset("zookeeper.sasl"),
                        "require a SASL login",
                        "set zookeeper.sasl.user"),
                wrong(
                        STOCK,
                        "zookeeper.connect",
                        "the path is mistyped",
                        site -> site.member().set(site.ownZooKeeper()),
                        "does not have the log",
                        "check zookeeper.connect"),
                wrong(
                        STOCK,
                        "zookeeper.connect",
                        "the port is mistyped",
                        site -> site.member().set(site.inSpareZooKeeper()),
                        "is not responding",
                        "zookeeper.connect"),
                wrong(
                        STOCK,
                        "zookeeper",
                        "zookeeper.connect is missing",
                        site -> site.member().unset("zookeeper"),
                        "does not have the log",
                        "check zookeeper.connect"),
                wrong(
                        EMBEDDED,
                        "cluster.id",
                        "the cluster is renamed",
                        site -> site.member().set("cluster.id", "orders"),
                        "belongs to parley",
                        "or remove it"),
                wrong(
                        EMBEDDED,
                        "data.directory",
                        "two nodes have one directory",
                        site -> site.empty()
                                .set("data.directory", site.member().data().toString()),
                        "is in use",
                        "--data"),
                wrong(
                        EMBEDDED,
                        "http.port",
                        "two nodes have one port",
                        site -> site.empty()
                                .set("http.port", Integer.toString(site.member().port())),
                        "is taken",
                        "--port"),
                wrong(
                        EMBEDDED,
                        "zookeeper.embedded",
                        "a single node is given peers",
                        site -> site.single(Map.of()).set(site.voter(1, 4, 5, 6)),
                        "belongs to a single node",
                        "remove the setting"));
    }

    static Stream<Slip> losses() {
        return Stream.of(
                new Slip(
                        STOCK,
                        "ZooKeeper has lost the log",
                        site -> site.single(Map.of()).dropLog("parley"),
                        "does not have the log",
                        "parley recover --new-log",
                        (site, node) -> node.recover().start()),
                new Slip(
                        STOCK,
                        "ZooKeeper is down",
                        site -> site.empty().set(site.inSpareZooKeeper()),
                        "is not responding",
                        "ZooKeeper servers is running",
                        (site, node) -> site.spareZooKeeper().start(DrillSite.PASSWORD)),
                new Slip(
                        EMBEDDED,
                        "two of three voters are lost",
                        site -> {
                            List<DrillNode> voters = site.staging(Map.of());
                            voters.subList(0, 2).forEach(DrillNode::stop);
                            return voters.getLast();
                        },
                        "has no quorum",
                        "parley recover --new-log",
                        (site, node) -> node.recover().start()));
    }

    private static Slip rehearsal(DrillSite.Kind kind, String where, Function<DrillSite, DrillNode> slip) {
        return new Slip(
                kind,
                "a recovery is rehearsed " + where,
                slip,
                "is still running",
                "use another cluster secret and another place in ZooKeeper",
                (site, node) -> node.set(site.otherSecret()).correct("zookeeper"));
    }

    private static Slip stray(String with, String id, String secret, String cause) {
        return wrong(
                EMBEDDED,
                "zookeeper.embedded.peers",
                "a voter of staging with " + with + " has production's peers",
                site -> site.staging(Map.of("cluster.id", id, "cluster.secret-file", site.file(secret)))
                        .getLast()
                        .set(site.voter(3, 1, 2, 6)),
                cause,
                "zookeeper.embedded.peers");
    }

    /** A slip whose remedy is to correct one setting. */
    private static Slip wrong(
            DrillSite.Kind kind,
            String setting,
            String name,
            Function<DrillSite, DrillNode> slip,
            String cause,
            String remedy) {
        return new Slip(kind, name, slip, cause, remedy, (site, node) -> node.correct(setting));
    }

    @ParameterizedTest
    @MethodSource({"gravest", "dev.parley.disaster.DiagnosedSlips#closedPorts"})
    void aSlipIsHarmlessAndItsRemedyWorks(Slip row) throws IOException {
        boolean isIntact = false;
        try {
            DrillSite site = siteFor(row.kind());
            site.besideBystander(() -> play(row, site));
            isIntact = true;
        } finally {
            if (!isIntact) {
                closeSites();
            }
        }
    }

    @Tag("exhaustive")
    @ParameterizedTest
    @MethodSource({"copiesAndStrangers", "wrongSettings", "losses", "dev.parley.disaster.DiagnosedSlips#others"})
    void soAreTheOtherSlips(Slip row) throws IOException {
        aSlipIsHarmlessAndItsRemedyWorks(row);
    }

    private static void play(Slip row, DrillSite site) {
        DrillNode node = row.slip().apply(site).start();
        ParleyProcess.await(
                "\"" + row.cause() + "\" and \"" + row.remedy() + "\"",
                () -> Stream.of(row.cause(), row.remedy()).allMatch(node.diagnosis()::contains),
                node::diagnosis);
        row.follow().accept(site, node);
        site.assertServesAll(node);
        site.assertNothingLeakedTo(node);
    }

    private static DrillSite siteFor(DrillSite.Kind kind) throws IOException {
        if (!SITES.containsKey(kind)) {
            SITES.put(kind, new DrillSite(kind, Files.createTempDirectory(directory, "site")));
            SITES.get(kind).open();
        }
        return SITES.get(kind);
    }

    @AfterAll
    static void closeSites() {
        SITES.values().forEach(DrillSite::close);
        SITES.clear();
    }
}
