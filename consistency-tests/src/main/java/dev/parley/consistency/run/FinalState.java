package dev.parley.consistency.run;

import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.client.Contents;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compares the keys, values, revisions and versions that all nodes hold at one revision. */
final class FinalState {
    private static final Duration ANSWERED_WITHIN = Duration.ofSeconds(30);

    private final List<NodeClient> nodes;
    private final String prefix;
    private final Recorder recorder;

    /** @param prefix limits the comparison to the keys that begin with it; it needs no escaping in a URL */
    FinalState(List<NodeClient> nodes, String prefix, Recorder recorder) {
        this.nodes = nodes;
        this.prefix = prefix;
        this.recorder = recorder;
    }

    Verdict compare() {
        Optional<Long> revision = revision();
        if (revision.isEmpty()) {
            return Verdict.unknown(new Finding(
                    "not-recovered", "", "No node responded to a linearizable read after all faults had ended."));
        }
        Map<String, Contents> contents = new LinkedHashMap<>();
        for (NodeClient node : nodes) {
            Optional<Contents> content = content(node, revision.get());
            if (content.isEmpty()) {
                return Verdict.unknown(new Finding(
                        "not-recovered",
                        "",
                        "Node " + node.name() + " did not return its content at revision " + revision.get()
                                + " after all faults had ended."));
            }
            contents.put(node.name(), content.get());
            Map<String, Json> fields = new LinkedHashMap<>();
            fields.put("node", Json.of(node.name()));
            fields.put("revision", Json.of(revision.get()));
            fields.put("items", Json.of(content.get().items().size()));
            recorder.note("state", Json.of(content.get().digest()), fields);
        }
        return judge(revision.get(), contents);
    }

    private static Verdict judge(long revision, Map<String, Contents> contents) {
        Map.Entry<String, Contents> first = contents.entrySet().iterator().next();
        List<Finding> findings = new ArrayList<>();
        contents.forEach((node, content) -> {
            if (!content.digest().equals(first.getValue().digest())) {
                findings.add(new Finding(
                        "diverged",
                        "",
                        "At revision " + revision + " nodes " + first.getKey() + " and " + node
                                + " hold different content: "
                                + first.getValue().difference(content) + "."));
            }
        });
        Validity answer = findings.isEmpty() ? Validity.VALID : Validity.INVALID;
        return new Verdict(
                answer,
                findings,
                Map.of(
                        "final_revision",
                        Json.of(revision),
                        "final_items",
                        Json.of(first.getValue().items().size())));
    }

    private Optional<Long> revision() {
        return Polling.find(
                () -> nodes.stream().flatMap(node -> revision(node).stream()).findFirst(), ANSWERED_WITHIN);
    }

    private Optional<Long> revision(NodeClient node) {
        if (isEtcd(node)) {
            return Contents.readByEtcd(node, prefix, 0).map(Contents::revision);
        }
        return Optional.of(node.send("GET", "/v1/kv?count_only=true&prefix=" + prefix))
                .filter(reply -> reply.status() == 200)
                .map(reply -> reply.member("revision").asLong(0));
    }

    /** Whether the node is etcd itself, which lacks the API of Parley. */
    private boolean isEtcd(NodeClient node) {
        return node.send("GET", "/v1/kv?count_only=true&consistency=stale&prefix=" + prefix)
                        .status()
                == 404;
    }

    private Optional<Contents> content(NodeClient node, long revision) {
        return Polling.find(
                () -> isEtcd(node)
                        ? Contents.readByEtcd(node, prefix, revision)
                        : Contents.read(node, "consistency=stale&revision=" + revision + "&prefix=" + prefix),
                ANSWERED_WITHIN);
    }
}
