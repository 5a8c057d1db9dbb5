package dev.parley.client;

import dev.parley.client.bind.ValueEncoder;
import dev.parley.client.failover.ClientRequest;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** The singletons that the cluster itself runs and supervises on its nodes. Get one from {@link ParleyClient#processes}. */
public final class ProcessClient {
    /** A singleton at one moment. */
    public static final class Status {
        private final JsonNode json;

        private Status(NodeReply reply) {
            json = reply.json();
        }

        /** One of {@code pending}, {@code starting}, {@code running}, {@code stopping}, {@code stopped}, {@code failed} and {@code orphaned}. */
        public String state() {
            return json.path("state").asString("");
        }

        /** The node on which the singleton has been placed. */
        public Optional<String> node() {
            return Optional.ofNullable(json.path("node").stringValue(null));
        }

        /** The fencing token of that placement. */
        public OptionalLong token() {
            return json.hasNonNull("token") ? OptionalLong.of(json.path("token").asLong(0)) : OptionalLong.empty();
        }

        /** Why the singleton needs attention, if it does. */
        public Optional<String> warning() {
            return Optional.ofNullable(json.path("warning").stringValue(null));
        }

        @Override
        public String toString() {
            return json.path("name").asString("") + " is " + state()
                    + node().map(node -> " on " + node).orElse("");
        }
    }

    private final Nodes nodes;

    ProcessClient(Nodes nodes) {
        this.nodes = nodes;
    }

    /** As {@link #registerSingleton(String, Map)}, with the defaults for the rest of the specification. */
    public Status registerSingleton(String name, String kind, Map<String, ?> arguments) {
        return registerSingleton(name, Map.of("kind", kind, "arguments", arguments));
    }

    /**
     * Registers a singleton, which outlives this client, and waits a few seconds for it to run. Every instance of a program may register the
     * same specification. A different one under the same name is refused with {@code name-taken}.
     *
     * @param specification the fields of the HTTP API, such as {@code kind}, {@code arguments} and {@code restart}
     */
    public Status registerSingleton(String name, Map<String, ?> specification) {
        Map<String, Object> body = new TreeMap<>(specification);
        body.put("name", name);
        try {
            return new Status(nodes.send(ClientRequest.post("/v1/singletons", ValueEncoder.toJson(body))));
        } catch (ParleyException refusal) {
            if (!refusal.type().equals("name-taken")) {
                throw refusal;
            }
            throw refusal.withMessage(
                    "the process " + name + " exists with another specification, perhaps because an operator has"
                            + " updated it. Compare with 'parley process get " + name + "'. Then either register that"
                            + " specification, or change it with 'parley process update " + name + "'");
        }
    }

    /** Reads a singleton's status. */
    public Optional<Status> get(String name) {
        return nodes.find(ClientRequest.get("/v1/singletons/" + checked(name)), "no-such-process")
                .map(Status::new);
    }

    /** Stops and removes a singleton, which need not exist. */
    public void remove(String name) {
        nodes.find(ClientRequest.write("DELETE", "/v1/processes/" + checked(name)), "no-such-process");
    }

    private static String checked(String name) {
        return Names.requirePlain("the name of a singleton", name);
    }
}
