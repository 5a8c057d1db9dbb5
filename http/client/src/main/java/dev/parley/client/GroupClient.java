package dev.parley.client;

import dev.parley.client.bind.ValueBinder;
import dev.parley.client.bind.ValueEncoder;
import dev.parley.client.bind.VerbatimJson;
import dev.parley.client.failover.ClientRequest;
import dev.parley.client.failover.NodeResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * A group of members that are alive right now. Nodes share it by gossip, so it works without a majority, and two nodes can briefly
 * disagree. Get one from {@link ParleyClient#group}.
 */
public final class GroupClient {
    private final Nodes nodes;
    private final String name;

    GroupClient(Nodes nodes, String name) {
        this.nodes = nodes;
        this.name = Names.requirePlain("the name of a group", name);
    }

    /**
     * Joins the group until the result is closed, and joins again after an outage.
     *
     * @param data what the others see of this member; up to 4 KiB as JSON
     */
    public Registration join(String member, Object data) {
        String path = path() + "/members/" + Names.requirePlain("the name of a member", member);
        var presence = new Presence(nodes.briefly(), path, VerbatimJson.write(ValueEncoder.toJson(data)));
        return new BackgroundLoop(nodes, "membership in " + name, presence).startDespiteOutage();
    }

    /** The names of the members, sorted. */
    public List<String> members() {
        return List.copyOf(read().keySet());
    }

    /**
     * The data of the members that have any, sorted by their names.
     *
     * @throws IllegalArgumentException if the data of a member does not fit the type
     */
    public <T> Map<String, T> members(Class<T> type) {
        Map<String, T> members = new TreeMap<>();
        read().forEach((member, data) -> {
            if (!data.isNull()) {
                members.put(member, ValueBinder.REQUIRING_MEMBERS.bind(List.of(data), type));
            }
        });
        return Collections.unmodifiableMap(members);
    }

    private Map<String, JsonNode> read() {
        Map<String, JsonNode> members = new TreeMap<>();
        for (JsonNode member : send(nodes, ClientRequest.get(path())).json().path("members")) {
            members.put(member.path("member").asString(""), member.path("data"));
        }
        return members;
    }

    private String path() {
        return "/v1/groups/" + name;
    }

    /** The routes of groups refuse the parameter {@code timeout}, which {@link Nodes#send} adds. */
    private static NodeReply send(Nodes nodes, ClientRequest request) {
        NodeResponse response = Nodes.call(() -> nodes.failover().send(request, nodes.timeouts()));
        return new NodeReply(response.status(), response.headers(), response.body());
    }

    private static final class Presence implements BackgroundLoop.Activity {
        private final Nodes nodes;
        private final String path;
        private final byte[] data;
        private long dueNanos = System.nanoTime();

        Presence(Nodes nodes, String path, byte[] data) {
            this.nodes = nodes;
            this.path = path;
            this.data = data;
        }

        @Override
        public void begin() {
            Duration ttl = nodes.settings().lockTtl();
            long sent = System.nanoTime();
            send(nodes, ClientRequest.again("PUT", path + "?ttl=" + ttl.toMillis() + "ms", data));
            dueNanos = sent + ttl.toNanos() / 3;
        }

        @Override
        public void step(BackgroundLoop loop) throws InterruptedException {
            loop.pause(Duration.ofNanos(dueNanos - System.nanoTime()));
            begin();
        }

        @Override
        public void end() {
            try {
                send(nodes, ClientRequest.again("DELETE", path, new byte[0]));
            } catch (ParleyException unreachable) {
                // The membership expires by itself.
            }
        }
    }
}
