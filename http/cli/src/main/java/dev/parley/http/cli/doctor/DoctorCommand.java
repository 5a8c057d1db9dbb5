package dev.parley.http.cli.doctor;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeUrl;
import dev.parley.http.cli.shared.output.Colors;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.VerdictCommand;
import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.NodeConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.IExitCodeGenerator;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** {@code parley doctor}: what is wrong, and how to mend it. */
@Command(
        name = "doctor",
        description = "Diagnoses problems in a cluster or in a node's settings, and suggests fixes. Exits"
                + " with 1 if it finds an error; warnings do not affect the exit code.")
public final class DoctorCommand extends AskingCommand implements IExitCodeGenerator, VerdictCommand {
    @Option(
            names = "--config",
            paramLabel = "<file>",
            description = "Check whether a node could start on this machine with this node.yaml, instead of"
                    + " checking a running cluster.")
    private Optional<Path> config = Optional.empty();

    private boolean works = true;

    @Override
    public String question() {
        return "whether the cluster has errors";
    }

    @Override
    public void decide() {
        List<Diagnosis> findings = config.map(this::ofFile).orElseGet(this::ofCluster);
        works = findings.stream().noneMatch(finding -> finding.level() == Diagnosis.Level.ERROR);
        if (form.isJson()) {
            terminal.out().println(json(findings));
        } else {
            findings.forEach(this::printFinding);
        }
    }

    private void printFinding(Diagnosis finding) {
        String level = finding.level().name().toLowerCase(Locale.ROOT);
        terminal.rawOut().print(Colors.of(terminal).state(String.format("%-8s", level)));
        terminal.out().println(" " + finding.what());
        finding.steps().forEach(step -> terminal.out().println(" ".repeat(9) + step));
    }

    @Override
    public int getExitCode() {
        return works ? ExitCode.OK : ExitCode.FAILED;
    }

    private List<Diagnosis> ofFile(Path file) {
        var sources = new ConfigSources();
        sources.fileOfNode(file);
        sources.environment(terminal.environment());
        NodeConfig node = NodeConfig.from(sources);
        List<Diagnosis> findings = new ArrayList<>(ConfigCheck.of(node, sources.startsIn()));
        findings.addAll(ExternalEnsembleCheck.of(node));
        return findings;
    }

    private List<Diagnosis> ofCluster() {
        JsonNode status = get("/v1/status").json();
        if (!status.has("node")) {
            // The checks would take the missing fields for a lost quorum, and advise a recovery.
            return List.of(Diagnosis.error(
                    "the response to GET /v1/status did not come from a Parley node",
                    "check --endpoint, and any proxy in front of the node"));
        }
        List<NodeUrl> endpoints = endpoint.nodes(terminal);
        endpoint.stayOnCurrentNode(terminal);
        List<Diagnosis> conflicts = HistoryCheck.of(status);
        if (!conflicts.isEmpty()) {
            // The remedies for other findings assume one history, and could destroy the other.
            return conflicts;
        }
        JsonNode ready = answer("/readyz");
        var diagnoses = CollectedDiagnoses.collect(this::answer, System::currentTimeMillis);
        boolean isReady = ready.path("ready").asBoolean(false);
        PeerEvidence evidence =
                !isReady && endpoints.size() > 1 && endpoints.stream().anyMatch(this::serves)
                        ? PeerEvidence.ANOTHER_NODE_SERVES
                        : PeerEvidence.of(status, diagnoses.own().body());
        List<Diagnosis> findings = new ArrayList<>(ClusterCheck.of(
                ready,
                status,
                answer("/v1/members?all=true&consistency=stale"),
                answer("/v1/access"),
                evidence,
                diagnoses));
        // The harmless causes of an outage come before any advice that replaces a node or can lose data.
        findings.addAll(0, NodeFindingsCheck.of(diagnoses, this::answer));
        findings.addAll(IncidentCheck.of(status, answer("/v1/system"), answer("/v1/events?category=integrity")));
        findings.addAll(SecretsCheck.of(status.path("node").asString(""), this::answer));
        findings.addAll(OutgoingCallCheck.of(
                answer("/v1/hooks?consistency=stale"), answer("/v1/access/issuers?consistency=stale")));
        findings.addAll(CapacityCheck.of(status.path("node").asString(""), this::answer));
        findings.addAll(ProcessCheck.of(this::answer));
        findings.addAll(ProtectionGapCheck.of(this::answer));
        findings.addAll(RoleOverlapCheck.of(answer("/v1/access/roles?consistency=stale")));
        findings.addAll(LooseClaimsCheck.of(
                answer("/v1/access/users?consistency=stale"), answer("/v1/access/issuers?consistency=stale")));
        return findings;
    }

    private boolean serves(NodeUrl node) {
        try {
            return Endpoint.at(node.toString())
                    .get(terminal, "/readyz")
                    .json()
                    .path("ready")
                    .asBoolean(false);
        } catch (CommandFailure unready) {
            return false;
        }
    }

    /** A problem is an answer here, too. */
    private JsonNode answer(String path) {
        try {
            return get(path).json();
        } catch (CommandFailure refused) {
            if (refused.status() == 0) {
                throw refused;
            }
            return refused.problem();
        }
    }

    private static ArrayNode json(List<Diagnosis> findings) {
        ArrayNode all = Endpoint.JSON.createArrayNode();
        for (Diagnosis finding : findings) {
            all.addObject()
                    .put("level", finding.level().name().toLowerCase(Locale.ROOT))
                    .put("what", finding.what())
                    .put("remedy", finding.remedy());
        }
        return all;
    }
}
