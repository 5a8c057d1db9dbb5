import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Clients that contend for locks: each acquires one, releases it at once, and begins again.
 *
 * <pre>java LockBench.java [clients] [locks] [seconds of warm-up] [seconds] [url...]</pre>
 *
 * A hand-over is the time from the sending of a release to the next holder's answer. Speaks HTTP by itself, because it shares
 * the processor with what it measures.
 */
final class LockBench {
    private static final Pattern TOKEN = Pattern.compile("\"token\":(\\d+)");
    private static final Pattern ID = Pattern.compile("\"id\":\"(\\d+)\"");

    private final List<String> urls;
    private final int locks;
    private final AtomicLongArray releasedAt;
    private final ConcurrentLinkedQueue<Long> handOvers = new ConcurrentLinkedQueue<>();
    private final LongAdder acquired = new LongAdder();
    private final LongAdder failed = new LongAdder();
    private volatile boolean measuring;
    private volatile boolean over;

    private LockBench(List<String> urls, int locks) {
        this.urls = urls;
        this.locks = locks;
        this.releasedAt = new AtomicLongArray(locks);
    }

    public static void main(String[] arguments) throws Exception {
        int clients = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 200;
        int locks = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 1;
        int warmup = arguments.length > 2 ? Integer.parseInt(arguments[2]) : 150;
        int seconds = arguments.length > 3 ? Integer.parseInt(arguments[3]) : 15;
        List<String> urls = arguments.length > 4
                ? List.of(arguments).subList(4, arguments.length)
                : List.of("http://127.0.0.1:7070");
        new LockBench(urls, locks).run(clients, warmup, seconds);
    }

    private void run(int clients, int warmup, int seconds) throws InterruptedException {
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < clients; i++) {
            int client = i;
            threads.add(Thread.ofVirtual().start(() -> contend(client)));
        }
        Thread.sleep(warmup * 1_000L);
        measuring = true;
        long start = System.nanoTime();
        Thread.sleep(seconds * 1_000L);
        measuring = false;
        double took = (System.nanoTime() - start) / 1e9;
        over = true;
        for (Thread thread : threads) {
            thread.join();
        }
        long[] sorted = handOvers.stream().mapToLong(Long::longValue).sorted().toArray();
        System.out.printf(
                "%d clients, %d locks: %.0f acquisitions/s, hand-over p50 %.1f ms, p99 %.1f ms, %d failed%n",
                clients, locks, acquired.sum() / took, at(sorted, 0.5), at(sorted, 0.99), failed.sum());
    }

    private static double at(long[] sorted, double share) {
        return sorted.length == 0 ? 0 : sorted[(int) ((sorted.length - 1) * share)] / 1e6;
    }

    private void contend(int client) {
        int lock = client % locks;
        String path = "/v1/locks/bench-" + lock;
        try (Connection node = new Connection(URI.create(urls.get(client % urls.size())))) {
            String lease = find(ID, node.send("POST", "/v1/leases", "{\"ttl\":\"10m\"}"));
            String ask = "{\"owner\":\"c" + client + "\",\"lease\":\"" + lease + "\",\"wait\":\"1m\"}";
            while (!over) {
                String granted = node.send("POST", path, ask);
                long now = System.nanoTime();
                if (!granted.startsWith("HTTP/1.1 2")) {
                    failed.increment();
                    continue;
                }
                long released = releasedAt.get(lock);
                if (measuring) {
                    acquired.increment();
                    if (released > 0) {
                        handOvers.add(now - released);
                    }
                }
                releasedAt.set(lock, System.nanoTime());
                node.send("DELETE", path + "/holders/" + find(TOKEN, granted), "");
            }
            node.send("DELETE", "/v1/leases/" + lease, "");
        } catch (IOException broken) {
            failed.increment();
        }
    }

    private static String find(Pattern pattern, String answer) {
        Matcher found = pattern.matcher(answer);
        if (!found.find()) {
            throw new IllegalStateException(answer);
        }
        return found.group(1);
    }

    /** One request after the other; every answer has a length or no body. */
    private static final class Connection implements AutoCloseable {
        private static final String LENGTH = "\r\ncontent-length: ";

        private final Socket socket;
        private final InputStream in;

        Connection(URI url) throws IOException {
            this.socket = new Socket(url.getHost(), url.getPort());
            socket.setTcpNoDelay(true);
            this.in = new BufferedInputStream(socket.getInputStream());
        }

        /** @return head and body */
        String send(String method, String path, String body) throws IOException {
            socket.getOutputStream()
                    .write((method + " " + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + body.length() + "\r\n\r\n"
                                    + body)
                            .getBytes(StandardCharsets.US_ASCII));
            StringBuilder answer = new StringBuilder();
            while (answer.length() < 4 || answer.indexOf("\r\n\r\n", answer.length() - 4) < 0) {
                int next = in.read();
                if (next < 0) {
                    throw new IOException("closed");
                }
                answer.append((char) next);
            }
            String head = answer.toString();
            int at = head.toLowerCase(java.util.Locale.ROOT).indexOf(LENGTH);
            if (at < 0) {
                return head;
            }
            int length = Integer.parseInt(head.substring(at + LENGTH.length(), head.indexOf('\r', at + 2)));
            return head + new String(in.readNBytes(length), StandardCharsets.US_ASCII);
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
