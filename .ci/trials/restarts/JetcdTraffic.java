import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.Lock;
import io.etcd.jetcd.options.WatchOption;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Calls the nodes in PARLEY_ENDPOINT through jetcd until it is killed. Prints "ok" or the failure for each call. */
final class JetcdTraffic {
    private static final ByteSequence KEY = ByteSequence.from("jetcd/key", UTF_8);
    private static final ByteSequence WATCHED = ByteSequence.from("jetcd/watched", UTF_8);
    private static final ByteSequence LOCK = ByteSequence.from("jetcd/lock", UTF_8);
    private static final int TIMEOUT_SECONDS = 10;

    public static void main(String[] arguments) throws Exception {
        Client client = Client.builder().endpoints(System.getenv("PARLEY_ENDPOINT").split(",")).build();
        KV keys = client.getKVClient();
        Lock locks = client.getLockClient();
        long first = keys.put(KEY, KEY).get().getHeader().getRevision();
        BlockingQueue<Long> seen = new LinkedBlockingQueue<>();
        client.getWatchClient().watch(WATCHED, WatchOption.builder().withRevision(first).build(),
                response -> response.getEvents().forEach(event -> seen.add(event.getKeyValue().getModRevision())));
        long lease = get(client.getLeaseClient().grant(10)).getID();

        repeat("put", 50, () -> get(keys.put(KEY, KEY)));
        repeat("get", 200, () -> get(keys.get(KEY)));
        repeat("renew", 200, () -> get(client.getLeaseClient().keepAliveOnce(lease)));
        repeat("lock", 500, () -> get(locks.unlock(get(locks.lock(LOCK, lease)).getKey())));
        repeat("watch", 500, () -> {
            Long written = get(keys.put(WATCHED, KEY)).getHeader().getRevision();
            Long event = seen.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (!written.equals(event)) {
                throw new IllegalStateException("expected revision " + written + ", but got " + event);
            }
            return event;
        });
    }

    private static <T> T get(Future<T> answer) throws Exception {
        return answer.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    private static void repeat(String name, long pauseMillis, Callable<?> call) {
        Runnable reported = () -> {
            try {
                call.call();
                System.out.println("ok");
            } catch (Exception failure) {
                System.out.println(name + ": " + failure);
            }
        };
        Executors.newScheduledThreadPool(1).scheduleWithFixedDelay(reported, 0, pauseMillis, TimeUnit.MILLISECONDS);
    }
}
