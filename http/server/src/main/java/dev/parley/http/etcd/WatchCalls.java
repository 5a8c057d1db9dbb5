package dev.parley.http.etcd;

import dev.parley.http.etcd.message.WatchRequest;
import java.util.Optional;

/** The service {@code Watch}. */
record WatchCalls(StateAccess store, Headers headers, EtcdNode node, SharedEvents shared) {
    void watch(EtcdExchange exchange) {
        try (WatchSession session = new WatchSession(
                store.replica(exchange.scope()),
                headers,
                exchange,
                node.environment().nanos(),
                shared,
                node.options().progressInterval())) {
            Optional<WatchRequest> request = exchange.next(WatchRequest.getDefaultInstance());
            store.makeFirstRevision(exchange.scope()); // behind which a watch can begin
            while (request.isPresent()) {
                session.take(request.get());
                request = exchange.next(WatchRequest.getDefaultInstance());
            }
        }
    }
}
