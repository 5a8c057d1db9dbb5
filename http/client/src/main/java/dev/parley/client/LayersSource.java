package dev.parley.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.parley.client.bind.DottedNames;
import dev.parley.client.bind.OverriddenValues;
import dev.parley.client.bind.ValueBinder;
import dev.parley.client.bind.VerbatimJson;
import dev.parley.client.config.BoundState;
import dev.parley.client.failover.ClientRequest;
import dev.parley.client.failover.Failover;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows one name in the layers of an application with a long poll.
 *
 * <p>The poll reads the layers, which show what changed. A second request reads the same revision as the node merges it. A third one
 * opens the secrets, but only if the bound name has some, because opening needs a permission and is audited.
 */
final class LayersSource implements BindingSource {
    private static final String SEALED = "parley-sealed:";

    /** Prevents a busy loop behind a proxy that answers a long poll at once. */
    private static final long POLL_PAUSE_MILLIS = 100;

    private final Nodes nodes;
    private final String name;
    private final String target;
    private final String path;
    private final Class<?> type;
    private final String session = UUID.randomUUID().toString();

    private String etag = "";
    private @Nullable Thread poller;
    private boolean closed;

    LayersSource(Nodes nodes, String application, List<String> profiles, String path, Class<?> type) {
        String joined = String.join(",", profiles);
        this.nodes = nodes;
        this.name = path + " of " + application + " [" + joined + "]";
        this.target =
                "/v1/config-apps/" + ClientRequest.encode(application) + "?profiles=" + ClientRequest.encode(joined);
        this.path = path;
        this.type = type;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public ValueBinder binder() {
        return ValueBinder.REQUIRING_MEMBERS;
    }

    @Override
    public BoundState read(Duration timeout) {
        return state(nodes.send(layers(), Duration.ZERO, timeout), timeout);
    }

    @Override
    public Optional<BoundState> awaitChange() {
        if (!beginPoll()) {
            return Optional.empty();
        }
        try {
            Duration timeout = nodes.settings().timeout();
            Duration wait = Failover.longPoll(nodes.settings().endpoints().size());
            ClientRequest poll = layers().with("If-None-Match", etag).with("Prefer", "wait=" + wait.toSeconds());
            while (true) {
                NodeReply reply = nodes.send(poll, wait, wait.plus(timeout));
                if (reply.status() != 304) {
                    return Optional.of(state(reply, timeout));
                }
                Nodes.pause(POLL_PAUSE_MILLIS, false);
            }
        } finally {
            endPoll();
        }
    }

    @Override
    public String session() {
        return session;
    }

    @Override
    public BoundState readStable(Duration timeout) {
        String anonymous = target + "&client=";
        return state(
                anonymous, nodes.send(ClientRequest.get(anonymous + "&as=layers"), Duration.ZERO, timeout), timeout);
    }

    private ClientRequest layers() {
        return ClientRequest.get(target + "&as=layers").with("Parley-Session", session);
    }

    private BoundState state(NodeReply reply, Duration timeout) {
        BoundState state = state(target, reply, timeout);
        etag = reply.headers().firstValue("ETag").orElse("");
        return state;
    }

    private BoundState state(String from, NodeReply reply, Duration timeout) {
        JsonNode layers = reply.json();
        long revision = layers.path("revision").asLong();
        Map<String, String> versions = new HashMap<>();
        for (JsonNode layer : layers.path("layers")) {
            versions.put(layer.path("prefix").asText(), version(layer.path("entries")));
        }
        var overridden = new OverriddenValues(layers.path("layers"), path, type);
        // With a revision and the client's header, the tree keeps a value beside a section of the same name.
        ClientRequest merged = ClientRequest.get(from + "&as=tree&revision=" + revision);
        List<JsonNode> fragments = select(merged, overridden, timeout);
        Set<String> secrets = new HashSet<>();
        List<String> unopened = texts(fragments);
        if (unopened.stream().anyMatch(text -> text.startsWith(SEALED))) {
            fragments = select(merged.withParameter("secrets=open"), overridden, timeout);
            List<String> opened = texts(fragments);
            // Both trees have the same shape, so the strings that differ are the secrets.
            for (int i = 0; i < opened.size(); i++) {
                if (i >= unopened.size() || !opened.get(i).equals(unopened.get(i))) {
                    secrets.add(opened.get(i));
                }
            }
        }
        return new BoundState(revision, fragments, versions, secrets, rollouts(reply));
    }

    private static Set<Long> rollouts(NodeReply reply) {
        return reply.headers().allValues("Parley-Rollouts").stream()
                .flatMap(line -> Stream.of(line.split(",")))
                .map(String::strip)
                .filter(id -> id.matches("[0-9]{1,18}"))
                .map(Long::valueOf)
                .collect(Collectors.toSet());
    }

    private List<JsonNode> select(ClientRequest request, OverriddenValues overridden, Duration timeout) {
        JsonNode tree = nodes.send(request, Duration.ZERO, timeout).json();
        overridden.removeFrom(tree);
        return DottedNames.select(tree, path);
    }

    /** Sorts the entries, because a change in one layer can alter the order in which the node lists those of the others. */
    private static String version(JsonNode entries) {
        Map<String, JsonNode> sorted = new TreeMap<>();
        entries.properties().forEach(entry -> sorted.put(entry.getKey(), entry.getValue()));
        return BoundState.digest(
                VerbatimJson.write(NodeReply.JSON.createObjectNode().setAll(sorted)));
    }

    /** Returns all strings in the order of the JSON text. */
    private static List<String> texts(Iterable<JsonNode> values) {
        List<String> texts = new ArrayList<>();
        for (JsonNode value : values) {
            texts.addAll(value.isTextual() ? List.of(value.asText()) : texts(value));
        }
        return texts;
    }

    /** A change of another name, or of a value that a stronger layer hides, does not concern the program. */
    @Override
    public boolean isUpdate(BoundState previous, BoundState next) {
        return !next.fragments().equals(previous.fragments());
    }

    private synchronized boolean beginPoll() {
        poller = closed ? null : Thread.currentThread();
        return !closed;
    }

    private synchronized void endPoll() {
        poller = null;
        if (closed) {
            Thread.interrupted(); // clears the interrupt of close()
        }
    }

    /** Interrupts the binding's thread only while it polls, never while it runs the program's code. */
    @Override
    public synchronized void close() {
        closed = true;
        if (poller != null) {
            poller.interrupt();
        }
    }
}
