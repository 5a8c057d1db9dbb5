package dev.parley.client;

import dev.parley.client.bind.ValueBinder;
import dev.parley.client.bind.ValueEncoder;
import dev.parley.client.bind.VerbatimJson;
import dev.parley.client.failover.ClientRequest;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and changes entries of the cluster-wide configuration. Get one from {@link ParleyClient#config}. Immutable.
 *
 * <p>The nodes vote on each change. A call that returns has committed its change. Every other result is a {@link ParleyException}, whose
 * {@linkplain ParleyException#outcome outcome} says whether the change may have happened.
 */
public final class ClusterConfig {
    /**
     * A change that is in force.
     *
     * @param pending the nodes that did not confirm in time that they have applied the change; empty without {@link #waitingForAll}
     * @param warnings the node's warnings, for example that the change alters the type of a value. The client also logs them
     */
    public record Commit(long revision, List<String> pending, List<String> warnings) {}

    /** @param revision that changed the entry last, as {@link #ifRevision} expects it */
    public record Stored<T>(T value, long revision) {}

    private static final String ENTRIES = "/v1/config/";

    private final Nodes nodes;
    private final OptionalLong requiredRevision;
    private final FenceSet fences;
    private final Map<String, Long> unchangedSince;
    private final boolean waitsForAll;
    private final List<String> allowed;

    /** The members that a release has besides its changes. */
    private final ObjectNode fields;

    ClusterConfig(Nodes nodes) {
        this(nodes, OptionalLong.empty(), FenceSet.NONE, Map.of(), false, List.of(), NodeReply.JSON.createObjectNode());
    }

    private ClusterConfig(
            Nodes nodes,
            OptionalLong requiredRevision,
            FenceSet fences,
            Map<String, Long> unchangedSince,
            boolean waitsForAll,
            List<String> allowed,
            ObjectNode fields) {
        this.nodes = nodes;
        this.requiredRevision = requiredRevision;
        this.fences = fences;
        this.unchangedSince = unchangedSince;
        this.waitsForAll = waitsForAll;
        this.allowed = allowed;
        this.fields = fields;
    }

    /**
     * Returns a view whose change of one path is refused with {@code precondition-failed} unless the entry has this revision.
     * An entry has only one revision, so this one replaces that of an earlier call.
     *
     * @param revision 0 if the entry must not exist
     */
    public ClusterConfig ifRevision(long revision) {
        return new ClusterConfig(
                nodes, OptionalLong.of(revision), fences, unchangedSince, waitsForAll, allowed, fields);
    }

    /**
     * Returns a view whose changes are refused with {@code precondition-failed} if an entry below a prefix has changed after a revision.
     * The conditions on other prefixes remain, and an earlier condition on the same prefix is replaced. A request has only one revision, so
     * all prefixes are checked against the oldest one.
     */
    public ClusterConfig ifUnchanged(List<String> prefixes, long revision) {
        if (prefixes.isEmpty()) {
            throw new IllegalArgumentException("ifUnchanged needs at least one prefix");
        }
        Map<String, Long> revisions = new LinkedHashMap<>(unchangedSince);
        List.copyOf(prefixes).forEach(prefix -> revisions.put(prefix, revision));
        long oldest = revisions.values().stream().min(Long::compare).orElse(revision);
        ObjectNode more = fields.deepCopy();
        ArrayNode all = more.putObject("unchanged").put("since", oldest).putArray("prefixes");
        revisions.keySet().forEach(all::add);
        return new ClusterConfig(nodes, requiredRevision, fences, revisions, waitsForAll, allowed, more);
    }

    /**
     * Returns a view whose changes are refused with {@code fenced} once the lock or the singleton's term has ended. The fences of other
     * locks remain, and an earlier fence of the same lock is replaced.
     */
    public ClusterConfig fencedBy(HeldLock lock) {
        return new ClusterConfig(
                nodes, requiredRevision, fences.with(lock), unchangedSince, waitsForAll, allowed, fields);
    }

    /** Returns a view whose changes wait a few seconds for all nodes to apply them, and name the others in {@link Commit#pending}. */
    public ClusterConfig waitingForAll() {
        return new ClusterConfig(nodes, requiredRevision, fences, unchangedSince, true, allowed, fields);
    }

    /** Returns a view whose changes have this comment in the history. */
    public ClusterConfig withComment(String comment) {
        ObjectNode more = fields.deepCopy().put("comment", comment);
        return new ClusterConfig(nodes, requiredRevision, fences, unchangedSince, waitsForAll, allowed, more);
    }

    /**
     * Returns a view that insists on changes which a node would refuse as doubtful. The kinds of earlier calls remain allowed.
     *
     * @param kinds as {@link ParleyException#doubt} names them
     */
    public ClusterConfig allowing(String... kinds) {
        List<String> more = Stream.concat(allowed.stream(), List.of(kinds).stream())
                .distinct()
                .toList();
        return new ClusterConfig(nodes, requiredRevision, fences, unchangedSince, waitsForAll, more, fields);
    }

    /**
     * Reads the stable value of one entry. Unlike a binding, the call merges no layers, opens no secrets, and takes no part in roll-outs.
     *
     * @throws IllegalArgumentException if the value does not fit the type, or is JSON's {@code null}
     */
    public <T> Optional<Stored<T>> get(String path, Class<T> type) {
        return nodes.find(ClientRequest.get(ENTRIES + ClientRequest.path(path) + "?client="), "no-such-path")
                .map(reply -> new Stored<>(
                        ValueBinder.REQUIRING_MEMBERS.bind(List.of(reply.json()), type), reply.number("ETag")));
    }

    /**
     * Sets one entry on all nodes.
     *
     * @param value of any type that a binding can read. A string is stored as a JSON string
     */
    public Commit setClusterWide(String path, Object value) {
        if (fields.has("unchanged")) {
            return setClusterWide(Map.of(path, value));
        }
        return changeOne("PUT", path, VerbatimJson.write(toJson(path, value)));
    }

    /** Sets several entries, either all or none. */
    public Commit setClusterWide(Map<String, ?> values) {
        return setClusterWide(values, List.of());
    }

    /** Sets some entries and deletes others, either all or none. */
    public Commit setClusterWide(Map<String, ?> values, Collection<String> deletions) {
        ObjectNode release = fields.deepCopy();
        ArrayNode changes = release.putArray("changes");
        values.forEach((path, value) -> changes.addObject().put("path", path).set("value", toJson(path, value)));
        deletions.forEach(path -> changes.addObject().put("path", path).put("delete", true));
        ClientRequest request = ClientRequest.post("/v1/config-releases", release);
        if (changes.size() > 1 && requiredRevision.isPresent()) {
            throw new IllegalArgumentException("ifRevision applies to one path; use ifUnchanged for several");
        }
        return commit(request);
    }

    /** Deletes one entry, which need not exist. */
    public Commit delete(String path) {
        return fields.has("unchanged")
                ? setClusterWide(Map.of(), List.of(path))
                : changeOne("DELETE", path, new byte[0]);
    }

    private static JsonNode toJson(String path, @Nullable Object value) {
        if (path.endsWith("/")) {
            throw new IllegalArgumentException("the path of a value must not end with a slash, was " + path);
        }
        return ValueEncoder.toJson(Objects.requireNonNull(value, () -> "the value of " + path + " is null"));
    }

    private Commit changeOne(String method, String path, byte[] body) {
        String query = fields.has("comment")
                ? "?comment=" + ClientRequest.encode(fields.path("comment").asString(""))
                : "";
        return commit(ClientRequest.write(method, ENTRIES + ClientRequest.path(path) + query, body));
    }

    private Commit commit(ClientRequest request) {
        ClientRequest conditional =
                fences.addTo(requiredRevision.isPresent() ? request.ifRevision(requiredRevision.getAsLong()) : request);
        NodeReply reply = sendAllowing(waitsForAll ? conditional.withParameter("applied=all") : conditional);
        List<String> pending = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        if (reply.status() != 204) {
            reply.json().path("pending").forEach(node -> pending.add(node.asString("")));
            warnings.addAll(reply.json().path("warnings").findValuesAsString("message"));
        }
        reply.headers().firstValue("Parley-Warnings").ifPresent(header -> warnings.addAll(messagesIn(header)));
        warnings.forEach(warning -> BackgroundLoop.LOG.log(Level.WARNING, warning));
        return new Commit(reply.number("Parley-Revision"), List.copyOf(pending), List.copyOf(warnings));
    }

    private NodeReply sendAllowing(ClientRequest request) {
        if (allowed.isEmpty()) {
            return nodes.send(request);
        }
        try {
            return nodes.send(request.withParameter("allow=" + ClientRequest.encode(String.join(",", allowed))));
        } catch (ParleyException refused) {
            // A node of version 1.5 does not know the parameter, and has none of the newer doubts.
            if (refused.type().equals("unknown-parameter")
                    && refused.outcome() == ParleyException.Outcome.NOT_APPLIED) {
                return nodes.send(request);
            }
            throw refused;
        }
    }

    /** The response to a deletion has no body, so its warnings are in a header. */
    private static List<String> messagesIn(String header) {
        try {
            return NodeReply.JSON.readTree(header).findValuesAsString("message");
        } catch (JacksonException damaged) {
            // The change is committed, so a header that a proxy has cut short must not make the call fail.
            return List.of(header);
        }
    }
}
