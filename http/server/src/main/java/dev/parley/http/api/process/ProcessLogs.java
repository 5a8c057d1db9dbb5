package dev.parley.http.api.process;

import dev.parley.coordination.OnDemandClient;
import dev.parley.coordination.process.LineBuffer;
import dev.parley.coordination.process.ProcessHost;
import dev.parley.coordination.process.ProcessHost.LogLine;
import dev.parley.coordination.process.ProcessHost.LogListener;
import dev.parley.coordination.tls.PeerHttp;
import dev.parley.http.api.answer.ProcessAnswers;
import dev.parley.http.api.cluster.peer.InternalAnswers;
import dev.parley.http.api.poll.EventWriter;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.RequestIds;
import dev.parley.http.message.ResourceNames;
import dev.parley.http.message.Times;
import dev.parley.store.access.AccessKind;
import dev.parley.store.memory.MemoryAccount;
import dev.parley.store.view.Members;
import dev.parley.store.view.Processes;
import dev.parley.store.view.Processes.Placement;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** {@code GET /v1/processes/<name>/logs}: what an instance says, from whichever node is asked. */
public final class ProcessLogs implements Resource {
    private static final int LINES_DEFAULT = 100;
    private static final int LINES_MAX = 1_000;
    private static final int UNREAD_LINES_MAX = 4_096;
    /** Room for {@link #LINES_MAX} lines of the greatest length. */
    private static final int UNREAD_CHARS_MAX = 1 << 24;

    private static final Duration CONNECT_WITHIN = Duration.ofSeconds(3);
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(10);

    private final ProcessService desk;
    private final String node;
    private final LongSupplier nanos;
    private final BooleanSupplier stopping;
    private final String secret;
    private final PeerHttp peers;
    private final OnDemandClient client;

    /** @param secret the cluster's, as {@link InternalAnswers#SECRET_HEADER} has it */
    public ProcessLogs(
            ProcessService desk,
            String node,
            PeerHttp peers,
            LongSupplier nanos,
            BooleanSupplier stopping,
            String secret) {
        this.desk = desk;
        this.node = node;
        this.peers = peers;
        this.client = new OnDemandClient(CONNECT_WITHIN, peers);
        this.nanos = nanos;
        this.stopping = stopping;
        this.secret = secret;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated("/v1/processes/<name>/logs", RouteRights.named(AccessKind.PROCESS), AuditClass.CONTROL)
                        .withEvents()
                        .direct("GET", "read the output of the process <name>", this::logs));
    }

    private Answer logs(ApiRequest request, String rest) {
        String name = ResourceNames.ofPath(rest);
        Params params = request.params(List.of("lines", "follow", "node", "consistency", "min_revision", "timeout"));
        int lines = params.number("lines", 0, LINES_MAX)
                .orElse((long) LINES_DEFAULT)
                .intValue();
        boolean follow = params.text("follow").isEmpty() || params.flag("follow");
        Optional<String> wanted = params.text("node");
        wanted.ifPresent(text -> ResourceNames.requireName("node", text));
        try (OpenRead read = ReadLevel.of(params).open(request.replica())) {
            if (Processes.find(read.view(), name).isEmpty()) {
                throw read.mark(ProcessAnswers.noSuchProcess(name));
            }
            String owner = wanted.orElseGet(() -> Processes.placements(read.view(), name).stream()
                    .map(Placement::node)
                    .findFirst()
                    .orElse(node));
            Optional<ProcessHost> host = desk.host();
            if (owner.equals(node) && host.isPresent()) {
                return read.mark(EventWriter.answer(new Local(
                        host.get(), name, lines, follow, request.heap().account())));
            }
            Optional<String> url =
                    Members.find(read.view(), owner).map(Members.Member::url).filter(found -> !owner.equals(node));
            if (url.isEmpty()) {
                throw read.mark(
                        Problem.of(ProblemType.NO_SUCH_MEMBER, "Node " + owner + " has no output from this process."));
            }
            return read.mark(EventWriter.answer(new Remote(
                    peers.url(url.get()) + "/v1/processes/" + name + "/logs?lines=" + lines + "&node=" + owner
                            + (follow ? "" : "&follow=false"),
                    RequestIds.trace(request))));
        }
    }

    /** What runs here. A reader that is too slow misses lines, of which a remark tells it, and gets the newest. */
    private final class Local implements Answer.Stream, LogListener {
        private final ProcessHost host;
        private final String name;
        private final int lines;
        private final boolean follow;
        private final LineBuffer unread;
        private final CountDownLatch caughtUp = new CountDownLatch(1);

        Local(ProcessHost host, String name, int lines, boolean follow, MemoryAccount memory) {
            this.unread = new LineBuffer(UNREAD_LINES_MAX, UNREAD_CHARS_MAX, memory);
            this.host = host;
            this.name = name;
            this.lines = lines;
            this.follow = follow;
        }

        @Override
        public void line(LogLine line) {
            // A newer line can arrive before the response has ended, and would exceed the requested number of lines.
            if (follow || caughtUp.getCount() > 0) {
                unread.add(line);
            }
        }

        @Override
        public void caughtUp() {
            caughtUp.countDown();
        }

        @Override
        @SuppressWarnings("try") // following ends with the block, that is all it is for
        public void writeTo(OutputStream out) throws IOException {
            EventWriter writer = new EventWriter(out, nanos);
            try (AutoCloseable following = host.follow(name, lines, this)) {
                while (!stopping.getAsBoolean()) {
                    boolean isLast = !follow && caughtUp.await(EventWriter.SLICE.toNanos(), TimeUnit.NANOSECONDS);
                    for (LogLine line : follow ? unread.take(EventWriter.SLICE) : unread.take()) {
                        write(writer, line);
                    }
                    if (isLast) {
                        writer.event("end", "", json -> json.object().end());
                        writer.flush();
                        return;
                    }
                    writer.flushOrKeepAlive();
                }
            } catch (IOException | RuntimeException failure) {
                throw failure;
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            } catch (Exception failure) {
                throw new IllegalStateException("following the output of " + name + " did not end", failure);
            }
            writer.closing();
        }

        private void write(EventWriter writer, LogLine line) throws IOException {
            writer.event("", Long.toString(line.number()), json -> {
                json.object().name("line").number(line.number());
                json.name("node").text(node);
                json.name("at").text(Times.format(line.atMillis()));
                json.name("stream").text(line.stream());
                json.name("text").text(line.text()).end();
            });
        }

        @Override
        public void close() {}
    }

    /** What another node sends, as it comes. */
    private final class Remote implements Answer.Stream {
        private final String url;
        private final Optional<String> trace;

        Remote(String url, Optional<String> trace) {
            this.url = url;
            this.trace = trace;
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url))
                    .timeout(ANSWER_WITHIN)
                    .header("Accept", Answer.EVENTS)
                    .header(InternalAnswers.SECRET_HEADER, secret); // this node has asked for the caller's right
            trace.ifPresent(parent -> request.header(RequestIds.TRACE_HEADER, parent));
            try {
                HttpResponse<InputStream> response =
                        client.get().send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
                try (InputStream in = response.body()) {
                    if (response.statusCode() == 200) {
                        copy(in, out);
                    }
                }
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        }

        private void copy(InputStream in, OutputStream out) throws IOException {
            byte[] buffer = new byte[8 << 10];
            for (int read = in.read(buffer); read >= 0 && !stopping.getAsBoolean(); read = in.read(buffer)) {
                out.write(buffer, 0, read);
                out.flush();
            }
        }

        @Override
        public void close() {}
    }
}
