package dev.parley.client;

import dev.parley.client.failover.ChangeFeed;
import dev.parley.client.failover.ClientRequest;
import dev.parley.client.failover.RequestFailure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Follows the addresses of a service's instances with a watch. */
final class AddressSource implements LiveValue.Source<List<String>> {
    private final Nodes nodes;
    private final String target;
    private final Map<String, String> addressesByKey = new HashMap<>();
    private volatile Optional<ChangeFeed> feed = Optional.empty();

    AddressSource(Nodes nodes, String service) {
        this.nodes = nodes;
        this.target = "/v1/watch?prefix=" + ClientRequest.encode(ServiceEntry.prefix(service));
    }

    @Override
    public List<String> open() {
        var opened = new ChangeFeed(nodes.failover(), target);
        feed = Optional.of(opened);
        addressesByKey.clear();
        return apply(opened.openWithState(nodes.timeouts()));
    }

    @Override
    public Optional<List<String>> next() {
        try {
            return feed.orElseThrow().next(nodes.timeouts()).map(change -> apply(change.path("events")));
        } catch (RequestFailure failure) {
            if (failure.is("compacted")) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    private List<String> apply(Iterable<JsonNode> items) {
        for (JsonNode item : items) {
            Entry entry = EntryJson.entry(item);
            if (item.path("type").asString("").equals("delete")) {
                addressesByKey.remove(entry.key());
            } else {
                addressesByKey.put(entry.key(), entry.value().text());
            }
        }
        return addressesByKey.values().stream().distinct().sorted().toList();
    }

    @Override
    public void close() {
        feed.ifPresent(ChangeFeed::close);
    }
}
