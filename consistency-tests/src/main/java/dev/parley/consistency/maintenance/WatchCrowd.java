package dev.parley.consistency.maintenance;

import dev.parley.consistency.client.Api;
import java.net.http.WebSocket;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Many watches of one neighbour, each of which expects one event. They use gRPC streams or WebSockets, and end with their client. */
final class WatchCrowd {
    private final GreedyClient client;
    private final Api api;
    private final AtomicInteger created = new AtomicInteger();
    private final AtomicInteger served = new AtomicInteger();
    private int streams;
    private int watches;

    WatchCrowd(GreedyClient client, Api api) {
        this.client = client;
        this.api = api;
    }

    /** Opens one stream in the background, with a watch for each directory. */
    void open(List<String> directories, long from) {
        int stream = streams++;
        watches += directories.size();
        client.start(api == Api.ETCD ? () -> byGrpc(directories, from) : () -> byWebSocket(stream, directories, from));
    }

    void awaitCreated() {
        client.await(created::get, watches, "of " + watches + " watches were created");
    }

    String awaitEvents() {
        client.await(served::get, watches, "of " + watches + " watches got their event");
        return watches + " watches got their event";
    }

    private void byGrpc(List<String> directories, long from) {
        try (var stream = client.etcd().open(EtcdRpc.watch(directories.getFirst(), from))) {
            directories.stream().skip(1).forEach(directory -> stream.send(EtcdRpc.watch(directory, from)));
            while (true) {
                ProtobufMessage response = stream.receive();
                served.addAndGet(EtcdRpc.eventsOf(response).size());
                created.addAndGet(EtcdRpc.isCreated(response) ? 1 : 0);
            }
        }
    }

    private void byWebSocket(int stream, List<String> directories, long from) {
        WebSocket socket = client.webSocket(stream, "/v1/watch/ws", new Counter());
        try {
            for (int id = 1; id <= directories.size(); id++) {
                String create = "{\"create\":{\"id\":%s,\"prefix\":\"%s\",\"from\":%s}}"
                        .formatted(id, directories.get(id - 1), from);
                socket.sendText(create, true).join();
            }
            while (true) {
                MaintenanceSite.sleep(MaintenanceSite.TIMEOUT);
            }
        } catch (CompletionException broken) {
            throw new FailedCall("a WebSocket broke: " + broken.getCause());
        } finally {
            socket.abort();
        }
    }

    /** Looks only at the beginning of each message, because parsing large events would take the processors from the nodes. */
    private final class Counter implements WebSocket.Listener {
        private static final int HEAD_CHARACTERS = 300;

        private final StringBuilder head = new StringBuilder();

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
            head.append(part, 0, Math.min(part.length(), HEAD_CHARACTERS - head.length()));
            if (last) {
                count(head.toString());
                head.setLength(0);
            }
            socket.request(1);
            return null;
        }

        private void count(String message) {
            if (message.contains("\"cancelled\"")) {
                client.fail(new FailedCall("a watch was cancelled: " + message));
            } else if (message.contains("\"events\"")) {
                served.incrementAndGet();
            } else if (message.contains("\"created\"")) {
                created.incrementAndGet();
            }
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
            client.fail(new FailedCall("the node closed a WebSocket with " + status + " " + reason));
            return null;
        }

        @Override
        public void onError(WebSocket socket, Throwable error) {
            client.fail(new FailedCall("a WebSocket broke: " + error));
        }
    }
}
