package dev.parley.consistency.procedures;

import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.NodeBuild;
import dev.parley.consistency.cluster.ReservedPorts;
import dev.parley.consistency.cluster.ReservedPorts.NodePorts;
import dev.parley.consistency.procedures.ClusterModel.Node;
import dev.parley.consistency.procedures.Procedure.OnAllNodes;
import java.net.URI;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The manual's procedures, for a cluster that was set up as in {@code docs/start/production.md}. Each method follows
 * the section that its comment names, and must not take a step that the section leaves out: if a procedure needs one,
 * the manual is wrong.
 */
final class Runbook {
    private static final String CLUSTER_ID = "orders";
    private static final String HOST = "127.0.0.1";
    private static final String OTHER_HOST = "localhost";

    private final Operator operator;
    private final ReservedPorts ports;
    private final PromisedWrites writes;
    private final NodeBuild newVersion;
    private final Map<String, Address> addresses = new HashMap<>();

    /** A node restarts with the flags that it had before, even if the node in its {@code --join} is gone by then. */
    private final Map<String, List<String>> flags = new HashMap<>();

    private int backups;

    private record Address(String host, NodePorts ports) {
        URI url() {
            return URI.create("https://" + host + ":" + ports.http());
        }

        String inPeers() {
            return host + ":" + ports.quorum() + ":" + ports.election() + ":" + ports.client() + "/" + ports.http();
        }
    }

    Runbook(Operator operator, ReservedPorts ports, PromisedWrites writes, NodeBuild newVersion) {
        this.operator = operator;
        this.ports = ports;
        this.writes = writes;
        this.newVersion = newVersion;
    }

    /** production.md, "Set up three machines" and "Give out tokens". */
    void setUp() {
        List<String> founders = ClusterModel.FOUNDERS;
        createMachines(founders);
        operator.run("cp pki/ca.pem ca.pem");
        operator.export("PARLEY_CA_FILE", "ca.pem");
        start(founders);
        if (Files.exists(operator.file("pki/admin.access"))) {
            operator.run("cp pki/admin.access admin.access");
            operator.export("PARLEY_ACCESS_FILE", "admin.access");
        } else {
            // A run that includes an upgrade begins with version 1.5, and follows that version's guide.
            operator.run("(cd n1 && parley admin admin --config node.yaml --out ../admin.access)");
            operator.export("PARLEY_ACCESS_FILE", "admin.access");
            operator.run(at("n1", "access enforce"));
        }
    }

    void perform(PlannedStep step) {
        String contact = step.contact();
        List<String> all = step.before().names();
        switch (step.procedure()) {
            case Procedure.Join(String node) -> join(node, contact);
            case Procedure.Promote(String node) -> operator.retry(at(contact, "members promote " + node));
            case Procedure.Demote(String node) -> operator.retry(at(contact, "members demote " + node));
            case Procedure.Remove(String node) -> {
                operator.stop(node);
                remove(node, contact);
            }
            case Procedure.ReplaceDisk(String node) -> replaceDisk(step, node);
            case Procedure.ReplaceMachine(String lost, String successor) -> replaceMachine(lost, successor, contact);
            case Procedure.RenameHost(String node) -> move(node, step.before());
            case Procedure.Restore restore -> restore(step, restore);
            case Procedure.Recover recover -> recover(step, recover);
            case OnAllNodes procedure -> perform(procedure, all, contact);
        }
    }

    private void perform(OnAllNodes procedure, List<String> all, String contact) {
        switch (procedure) {
            case ROLLING_RESTART -> restartInTurn(all);
            case COLD_START -> {
                all.forEach(operator::kill);
                start(all);
            }
            case ROTATE_SECRET -> rotateSecret(all);
            case RENEW_CERTIFICATES -> {
                createCertificates(all);
                installCertificates(all);
            }
            case REPLACE_CA -> replaceCa(all);
            case UPGRADE -> {
                backUp(contact);
                operator.install(newVersion);
                restartInTurn(all);
            }
        }
    }

    /** Starts nodes with their former flags, and waits until all of them are ready. */
    void start(List<String> nodes) {
        nodes.forEach(node -> operator.start(node, address(node).url(), flags.getOrDefault(node, List.of())));
        nodes.forEach(operator::awaitReady);
    }

    /** README.md, "Starting and stopping". */
    private void restartInTurn(List<String> nodes) {
        for (String node : nodes) {
            operator.stop(node);
            start(List.of(node));
        }
    }

    /** README.md, "Adding and removing a node", with the certificate of voters.md, "Replacing a lost machine". */
    private void join(String node, String contact) {
        createMachines(List.of(node));
        joinThrough(contact, node);
        start(List.of(node));
    }

    private void remove(String node, String contact) {
        // A killed node counts as running until its session expires. Waiting for that saves repetitions of the command.
        operator.await("failed-procedure", () -> {
            Reply member = operator.client(contact).send("GET", "/v1/members/" + node);
            return member.status() == 404
                    ? Optional.empty()
                    : Optional.of(node + " was still present: " + member.text());
        });
        operator.retry(at(contact, "members remove " + node));
        operator.run("rm -r " + node);
    }

    /** voters.md, "Replacing a lost disk". */
    private void replaceDisk(PlannedStep step, String node) {
        operator.kill(node);
        operator.run("rm -r " + node + "/data");
        if (!step.after().node(node).isListed()) {
            if (step.before().node(node).isListed()) {
                removeZooKeeperSettings(node);
            }
            joinThrough(step.contact(), node);
        }
        start(List.of(node));
    }

    /** voters.md, "Replacing a lost machine". */
    private void replaceMachine(String lost, String successor, String contact) {
        operator.kill(lost);
        join(successor, contact);
        operator.retry(at(contact, "members replace " + lost + " " + successor));
        remove(lost, contact);
    }

    /** README.md, "The ensemble is stored". The port changes too, because both host names lead to this machine. */
    private void move(String node, ClusterModel cluster) {
        Address former = address(node);
        var next = new Address(former.host().equals(HOST) ? OTHER_HOST : HOST, ports.takeForNode());
        operator.stop(node);
        addresses.put(node, next);
        createCertificates(List.of(node));
        copyCertificate(node);
        operator.run("sed -i.old 's|address: .*|address: " + next.host() + "|; s|port: .*|port: "
                + next.ports().http() + "|' " + node + "/node.yaml pki/" + node + "/node.yaml");
        operator.run("sed -i.old 's|=" + former.inPeers() + "|=" + next.inPeers() + "|' n*/node.yaml pki/*/node.yaml");
        List<String> listed = cluster.names(Node::isListed);
        List<String> others =
                listed.stream().filter(other -> !other.equals(node)).toList();
        if (cluster.node(node).votes() && cluster.failuresTolerated() == 0) {
            others.forEach(operator::stop);
            start(listed);
        } else {
            start(List.of(node));
            restartInTurn(others);
        }
    }

    /** production.md, "Restore three machines", and backup.md, "Restoring". */
    private void restore(PlannedStep step, Procedure.Restore restore) {
        int promised = writes.count();
        String backup = backUp(step.contact());
        writes.giveUpAfter(promised, operator.client(step.contact()));
        step.before().names().forEach(operator::kill);
        restore.lost().forEach(node -> operator.run("rm -r " + node));
        for (String node : step.after().names()) {
            operator.run(
                    restore.usesNewMachines()
                            ? "rm -r " + node + " && cp -R pki/" + node + " ."
                            : "rm -r " + node + "/data");
        }
        operator.run("(cd " + restore.first() + " && parley restore ../" + backup + " --data data --cluster.id "
                + CLUSTER_ID + ")");
        rebuild(step, restore.first());
    }

    /** recovery.md, "Recovering from a lost majority". */
    private void recover(PlannedStep step, Procedure.Recover recover) {
        String survivor = recover.survivor();
        writes.pauseAndAwait(operator.client(survivor));
        recover.failed().forEach(operator::kill);
        step.before().without(recover.failed()).names().forEach(operator::stop);
        recover.lost().forEach(node -> operator.run("rm -r " + node));
        operator.run("parley recover --new-log --data " + survivor + "/data");
        step.after().without(List.of(survivor)).names().forEach(node -> operator.run("rm -r " + node + "/data"));
        rebuild(step, survivor);
    }

    /** Starts the restored or recovered node, and then the other nodes, whose data directories are empty. */
    private void rebuild(PlannedStep step, String first) {
        ClusterModel cluster = step.after();
        flags.clear();
        if (!cluster.node(first).isListed()) {
            removeZooKeeperSettings(first);
            step.before().names(Node::isListed).stream()
                    .filter(cluster.names()::contains)
                    .forEach(this::removeZooKeeperSettings);
        }
        start(List.of(first));
        writes.resume();
        ClusterModel others = cluster.without(List.of(first));
        others.names(node -> !node.isListed()).forEach(node -> joinThrough(first, node));
        start(others.names());
        awaitVotes(first, cluster.names(Node::isListed));
        others.names(node -> node.votes() && !node.isListed())
                .forEach(node -> operator.retry(at(first, "members promote " + node)));
    }

    private void awaitVotes(String asked, List<String> nodes) {
        nodes.forEach(node ->
                operator.note("retry votes " + node + " " + address(asked).url()));
        for (String node : nodes) {
            operator.await("failed-procedure", () -> {
                Reply member = operator.client(asked).send("GET", "/v1/members/" + node);
                return member.member("voter").isTrue()
                        ? Optional.empty()
                        : Optional.of(node + " did not have its vote back: " + member.text());
            });
        }
    }

    /** security.md, "Exchanging the cluster's secret". */
    private void rotateSecret(List<String> all) {
        operator.run("cp " + all.getFirst() + "/secret old-secret && head -c 24 /dev/urandom | base64 >new-secret");
        for (String lines : List.of("old-secret new-secret", "new-secret old-secret", "new-secret")) {
            operator.run("for file in n*/secret; do cat " + lines + " >$file; done");
            restartInTurn(all);
        }
        operator.run("for file in pki/secret pki/*/secret; do cat new-secret >$file; done");
    }

    /** security.md, "Replacing a CA". */
    private void replaceCa(List<String> all) {
        operator.run("rm pki/authorities/nodes.pem");
        createCertificates(all);
        operator.run("for file in ca.pem n*/tls/nodes-ca.pem; do cat pki/ca.pem >>$file; done");
        operator.reloadCredentials();
        operator.run("sleep 10");
        installCertificates(all);
        operator.run("for file in ca.pem n*/tls/nodes-ca.pem; do cat pki/ca.pem >$file; done");
        operator.reloadCredentials();
        restartInTurn(all);
    }

    /** security.md, "Renewing". */
    private void installCertificates(List<String> nodes) {
        nodes.forEach(this::copyCertificate);
        operator.note("sleep 10");
        for (String node : nodes) {
            operator.await(
                    "failed-procedure",
                    () -> operator.credentials().isPresented(address(node).url(), operator.file(node + "/tls/node.pem"))
                            ? Optional.empty()
                            : Optional.of(node + " did not present its new certificate"));
        }
    }

    private void copyCertificate(String node) {
        operator.run("cp pki/" + node + "/tls/node.pem " + node + "/tls/");
    }

    private void createMachines(List<String> nodes) {
        nodes.forEach(node -> addresses.put(node, new Address(HOST, ports.takeForNode())));
        createCertificates(nodes);
        nodes.forEach(node -> operator.run("cp -R pki/" + node + " ."));
    }

    private void createCertificates(List<String> nodes) {
        operator.run("parley cert create --out pki --cluster " + CLUSTER_ID + " "
                + nodes.stream()
                        .map(node -> node + "=" + address(node).url().getAuthority())
                        .collect(Collectors.joining(" ")));
    }

    private String backUp(String contact) {
        backups++;
        String file = backups + ".backup";
        operator.run(at(contact, "backup --out " + file));
        return file;
    }

    /** The section {@code zookeeper} is the last one in the files that {@code cert create} writes. */
    private void removeZooKeeperSettings(String node) {
        operator.run("sed -i.old '/^zookeeper:/,$d' " + node + "/node.yaml");
    }

    private void joinThrough(String contact, String node) {
        flags.put(node, List.of("--join", address(contact).url().toString()));
    }

    /** Returns the command line that sends a command to this node. */
    String at(String node, String command) {
        return "parley " + command + " --endpoint " + address(node).url();
    }

    private Address address(String node) {
        return Optional.ofNullable(addresses.get(node)).orElseThrow();
    }
}
