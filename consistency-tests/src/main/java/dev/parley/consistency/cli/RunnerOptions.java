package dev.parley.consistency.cli;

import dev.parley.consistency.client.Api;
import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterCredentials;
import dev.parley.consistency.cluster.Docker;
import dev.parley.consistency.cluster.DockerEngine;
import dev.parley.consistency.cluster.Endpoints;
import dev.parley.consistency.cluster.EtcdProcesses;
import dev.parley.consistency.cluster.HostRequirement;
import dev.parley.consistency.cluster.LocalProcesses;
import dev.parley.consistency.cluster.NodeBuild;
import dev.parley.consistency.cluster.WithNonVoters;
import dev.parley.consistency.fault.Faults;
import dev.parley.consistency.run.RepeatOptions;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** Where the cluster under test comes from. */
final class RunnerOptions {
    private static final int NON_VOTERS_MAX = 20;

    @Option(
            names = {"--endpoints", "--endpoint"},
            converter = EndpointText.class,
            split = ",",
            paramLabel = "URL",
            description = "Test the running cluster at these URLs, without injecting faults. The credentials come from"
                    + " PARLEY_CA_FILE, PARLEY_ACCESS_FILE and PARLEY_CERTIFICATE_FILE.")
    private List<URI> endpoints = List.of();

    @Option(
            names = "--runner",
            paramLabel = "RUNNER",
            defaultValue = "docker",
            description = "How to run the nodes: docker (containers) or process (local processes, which"
                    + " support fewer faults). Default: ${DEFAULT-VALUE}.")
    private String runner;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            defaultValue = "3",
            description = "Number of nodes: 1, 3 or 5. Default: ${DEFAULT-VALUE}.")
    private int nodes;

    @Option(
            names = "--non-voters",
            paramLabel = "N",
            description = "Add this many nodes that do not vote, up to " + NON_VOTERS_MAX
                    + ". Requires --runner docker and 3 or 5 nodes.")
    private int nonVoters;

    @Option(
            names = "--zookeeper",
            paramLabel = "WHERE",
            defaultValue = "embedded",
            description = "Where ZooKeeper runs: embedded (inside the nodes) or external (three separate"
                    + " servers; requires --runner docker). Default: ${DEFAULT-VALUE}.")
    private String zookeeper;

    @Option(
            names = "--etcd",
            paramLabel = "PROGRAM",
            description = "Test this etcd executable instead of Parley, to validate the suite itself."
                    + " Requires --api etcd.")
    private String etcd = "";

    @Option(
            names = "--secure",
            description = "Run the nodes with TLS and access control. Requires --runner docker and embedded ZooKeeper.")
    private boolean secure;

    @Mixin
    private BuildOptions builds;

    @Option(
            names = "--variant",
            paramLabel = "NAME",
            description = "Run this deliberately faulty build of Parley. See parley consistency convict --list.")
    private String variant = "";

    List<URI> endpoints() {
        return endpoints;
    }

    /** Returns the jar of the release on this machine. */
    Path jar() {
        return builds.jar();
    }

    /** Whether nodes are local processes. */
    boolean usesProcesses() {
        return runner.equals("process") || !etcd.isEmpty();
    }

    /** Refuses APIs that the cluster does not serve. */
    void checkApis(CommandSpec spec, List<Api> apis) {
        if (!etcd.isEmpty() && apis.contains(Api.PARLEY)) {
            throw Usage.error(spec, "--etcd needs --api etcd");
        }
    }

    boolean isSecure() {
        return secure;
    }

    boolean hasNonVoters() {
        return nonVoters > 0;
    }

    boolean hasEmbeddedEnsembleInContainers() {
        return !usesProcesses() && zookeeper.equals("embedded") && nodes > 1;
    }

    private boolean usesContainers() {
        return endpoints.isEmpty() && !usesProcesses();
    }

    /**
     * Checks the options, the Docker engine and the image before anything starts. Without an engine, this method changes to local
     * processes if they suffice, and says so.
     *
     * @param faults names of the faults that must be possible
     * @return the check for what individual runs need from this machine
     * @throws IllegalArgumentException if the options contradict each other, or need an engine that is not available
     */
    HostCheck prepare(List<String> faults, PrintWriter out) {
        validate();
        Optional<String> containerFault = Faults.single(faults).stream()
                .filter(fault -> Faults.needContainers(List.of(fault)))
                .findFirst();
        if (usesContainers()) {
            Optional<String> problem = DockerEngine.connectionProblem();
            if (problem.isEmpty()) {
                DockerEngine.require(builds.containers(variant).image());
            } else if (containerFault.isPresent() || secure || hasNonVoters() || hasExternalZooKeeper()) {
                throw new IllegalArgumentException("this run needs containers, but " + problem.get());
            } else {
                out.println(
                        "The nodes run as local processes, which support fewer faults, because " + problem.get() + ".");
                out.flush();
                runner = "process";
            }
        } else if (containerFault.isPresent()) {
            throw new IllegalArgumentException(
                    "local processes do not support the fault " + containerFault.get() + ", which needs containers");
        }
        return new HostCheck(usesContainers(), HostRequirement::isMet);
    }

    /** Call {@link #prepare} first. */
    void warnOfOutdatedImage(PrintWriter err) {
        if (usesContainers()) {
            builds.warnOfOutdatedImage(err);
        }
    }

    private boolean hasExternalZooKeeper() {
        return zookeeper.equals("external");
    }

    private void validate() {
        if (nonVoters < 0 || nonVoters > NON_VOTERS_MAX) {
            throw new IllegalArgumentException("--non-voters must be between 0 and " + NON_VOTERS_MAX);
        }
        if (hasNonVoters() && (!endpoints.isEmpty() || usesProcesses() || nodes == 1)) {
            throw new IllegalArgumentException(
                    "--non-voters needs --runner docker and 3 or 5 nodes, and cannot be used with --endpoints");
        }
        if (secure && (!endpoints.isEmpty() || usesProcesses() || !zookeeper.equals("embedded"))) {
            throw new IllegalArgumentException(
                    "--secure needs --runner docker and --zookeeper embedded, and cannot be used with --endpoints");
        }
        if (!endpoints.isEmpty()) {
            return;
        }
        if (!Set.of(1, 3, 5).contains(nodes)) {
            throw new IllegalArgumentException("--nodes must be 1, 3 or 5");
        }
        if (!Set.of("embedded", "external").contains(zookeeper)) {
            throw new IllegalArgumentException("--zookeeper must be embedded or external, not " + zookeeper);
        }
        if (hasExternalZooKeeper() && usesProcesses()) {
            throw new IllegalArgumentException("--zookeeper external needs --runner docker");
        }
        if (!usesProcesses() && !runner.equals("docker")) {
            throw new IllegalArgumentException("--runner must be docker or process, not " + runner);
        }
    }

    /**
     * Starts the cluster, or names the one that runs. Call {@link #prepare} first.
     *
     * @param directory for the data of the nodes
     * @param faults names of the faults that must be possible
     * @throws IllegalArgumentException when the build does not exist
     */
    Cluster open(Path directory, List<String> faults, boolean secured) {
        if (!endpoints.isEmpty()) {
            return new Endpoints(endpoints, ClusterCredentials.fromEnvironment(System.getenv()));
        }
        if (!etcd.isEmpty()) {
            return new EtcdProcesses(Path.of(etcd), nodes, directory);
        }
        Map<String, String> settings = Faults.settings(faults);
        boolean diskDelays = Faults.need(Ability.DISK_DELAYS, faults);
        if (usesProcesses()) {
            return new LocalProcesses(builds.processes(variant), nodes, directory, settings, diskDelays);
        }
        NodeBuild build = builds.containers(variant);
        var kind = new Docker.Kind(
                build.image(),
                nodes,
                hasExternalZooKeeper() ? 3 : 0,
                settings,
                Faults.need(Ability.CLOCK, faults),
                Faults.need(Ability.SMALL_DISK, faults),
                secured,
                build.overlay(),
                diskDelays);
        Cluster founders =
                Faults.needDataDirectories(faults) ? new Docker(kind, directory) : Docker.withVolumes(kind, directory);
        return hasNonVoters() ? new WithNonVoters(founders, nonVoters) : founders;
    }

    /** Returns the options that describe the same cluster again. */
    String command(boolean secured) {
        if (endpoints.isEmpty() && !etcd.isEmpty()) {
            return " --etcd" + RepeatOptions.argument(etcd) + " --nodes " + nodes;
        }
        String cluster = endpoints.isEmpty()
                ? " --runner " + runner + " --nodes " + nodes
                        + RepeatOptions.unlessDefault("--non-voters", nonVoters, 0)
                        + (hasExternalZooKeeper() ? " --zookeeper external" : "")
                        + (secured ? " --secure" : "") + (variant.isEmpty() ? "" : " --variant " + variant)
                : " --endpoints "
                        + String.join(",", endpoints.stream().map(URI::toString).toList());
        return cluster + builds.command();
    }
}
