package dev.parley.client;

import dev.parley.client.ParleyException.Outcome;
import dev.parley.client.bind.DottedNames;
import dev.parley.client.bind.FlatLayers;
import dev.parley.client.bind.OverriddenValues;
import dev.parley.client.bind.ValueBinder;
import dev.parley.client.bind.VerbatimJson;
import dev.parley.client.config.BoundState;
import dev.parley.client.config.RequestedLayers;
import dev.parley.client.failover.ClientRequest;
import dev.parley.client.instance.PollReply;
import dev.parley.client.instance.PollRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Follows one name in the layers of an application with a long poll.
 *
 * <p>The poll reads the layers, which show what changed. A second request reads the same revision as the node merges it. A third one
 * opens the secrets, but only if the bound name has some, because opening needs a permission and is audited. A binding of
 * {@link PropertyLayers} needs no merged values, and skips the second request.
 */
final class LayersSource implements BindingSource {
    private static final String SEALED = "parley-sealed:";

    private final Nodes nodes;
    private final RequestedLayers requested;
    private final boolean keepsValues;
    private final String name;
    private final String target;
    private final String path;
    private final Class<?> type;

    LayersSource(Nodes nodes, RequestedLayers requested, boolean keepsValues, String path, Class<?> type) {
        String application = requested.application();
        String joined = String.join(",", requested.profiles());
        this.nodes = nodes;
        this.requested = requested;
        this.keepsValues = keepsValues;
        this.name = (path.isEmpty() ? "" : path + " of ") + application + " [" + joined + "]";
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
    public <T> T bind(BoundState state, Class<T> target) {
        return ValueBinder.REQUIRING_MEMBERS.bind(state.fragments(), target);
    }

    @Override
    public PollReply<BoundState> poll(PollRequest request, Duration timeout) {
        ClientRequest poll = request.to(target + "&as=layers");
        String uses = DottedNames.nameOf(path);
        if (!uses.isEmpty()) {
            poll = poll.with("Parley-Uses", ClientRequest.encode(uses));
        }
        NodeReply response = nodes.send(poll, request.hold(), request.hold().plus(timeout), request::forRetry);
        PollReply<BoundState> reply = PollReply.<BoundState>of(response.headers())
                .orElseThrow(() -> new ParleyException(Outcome.NOT_APPLIED, PollReply.NODE_TOO_OLD));
        if (response.status() == 304 || request.ignoresValues()) {
            return reply;
        }
        return reply.with(state(response, ClientRequest.get(target).with("Parley-Snapshot", reply.etag()), timeout));
    }

    @Override
    public BoundState readStable(Duration timeout) {
        ClientRequest anonymous = ClientRequest.get(target + "&client=");
        return state(nodes.send(anonymous.withParameter("as=layers"), Duration.ZERO, timeout), anonymous, timeout);
    }

    /** @param sameValues reads what the reply has, once it is given a form and the revision */
    private BoundState state(NodeReply reply, ClientRequest sameValues, Duration timeout) {
        JsonNode layers = reply.json();
        long revision = layers.path("revision").asLong(0);
        Map<String, String> versions = new HashMap<>();
        for (JsonNode layer : layers.path("layers")) {
            versions.put(layer.path("prefix").asString(""), version(layer.path("entries")) + orderOf(layer));
        }
        if (type == PropertyLayers.class) {
            JsonNode stored = layers.path("layers");
            ClientRequest opening = sameValues.withParameter("as=layers&secrets=open&revision=" + revision);
            JsonNode opened = hasSealed(stored)
                    ? nodes.send(opening, Duration.ZERO, timeout).json().path("layers")
                    : stored;
            Set<String> secrets = secrets(FlatLayers.of(stored, Set.of()), FlatLayers.of(opened, Set.of()));
            return new BoundState(revision, List.of(FlatLayers.of(opened, secrets)), versions, secrets);
        }
        var overridden = new OverriddenValues(layers.path("layers"), path, type);
        // With a revision and the client's header, the tree keeps a value beside a section of the same name.
        ClientRequest merged = sameValues.withParameter("as=tree&revision=" + revision);
        List<JsonNode> stored = select(merged, overridden, timeout);
        List<JsonNode> opened =
                hasSealed(stored) ? select(merged.withParameter("secrets=open"), overridden, timeout) : stored;
        return new BoundState(revision, opened, versions, secrets(stored, opened));
    }

    private static boolean hasSealed(Iterable<JsonNode> stored) {
        return texts(stored).stream().anyMatch(text -> text.startsWith(SEALED));
    }

    /** Both trees have the same shape, so the strings that differ are the secrets. */
    private static Set<String> secrets(Iterable<JsonNode> stored, Iterable<JsonNode> opened) {
        List<String> before = texts(stored);
        List<String> after = texts(opened);
        Set<String> secrets = new HashSet<>();
        for (int i = 0; i < after.size(); i++) {
            if (i >= before.size() || !after.get(i).equals(before.get(i))) {
                secrets.add(after.get(i));
            }
        }
        return secrets;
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

    private static String orderOf(JsonNode layer) {
        return layer.has("order") ? BoundState.digest(VerbatimJson.write(layer.path("order"))) : "";
    }

    /** Returns all strings in the order of the JSON text. */
    private static List<String> texts(Iterable<JsonNode> values) {
        List<String> texts = new ArrayList<>();
        for (JsonNode value : values) {
            texts.addAll(value.isString() ? List.of(value.asString("")) : texts(value));
        }
        return texts;
    }

    /** A change of another name, or of a value that a stronger layer hides, does not concern the program. */
    @Override
    public boolean isUpdate(BoundState previous, BoundState next) {
        return !next.hasValuesOf(previous);
    }

    @Override
    public List<String> warnings(BoundState state) {
        return requested.warnings(state);
    }

    @Override
    public boolean hasVanished(BoundState lastStable, BoundState next) {
        return keepsValues && requested.hasApplication(lastStable) && !requested.hasApplication(next);
    }

    @Override
    public String whatVanished() {
        return "all entries of the application were deleted";
    }
}
