package dev.parley.http.cli.process;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.parley.http.TestPorts;
import dev.parley.http.cli.Main;
import dev.parley.http.cli.fixture.BusyMachine;
import dev.parley.http.cli.help.BuildVersion;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.node.Node;
import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.runtime.NodeEnvironment;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows a failing job, and a broken plug-in, from a real node to the events, the metrics and the commands. */
@Tag("slow")
final class JobCommandsTest {
    @TempDir
    static Path directory;

    private static final int PORT = TestPorts.free(1);
    private static final AtomicInteger CALLS = new AtomicInteger();
    private static HttpServer service;
    private static Node node;

    @BeforeAll
    static void start() throws IOException {
        service = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        service.createContext("/", exchange -> {
            CALLS.incrementAndGet();
            exchange.sendResponseHeaders(
                    Integer.parseInt(exchange.getRequestURI().getPath().substring(1)), -1);
            exchange.close();
        });
        service.start();
        Files.writeString(directory.resolve("broken.jar"), "half a download");
        var sources = new ConfigSources()
                .flag("node.id", "n1")
                .flag("http.port", Integer.toString(PORT))
                .flag("data.directory", directory.resolve("data").toString())
                .flag("plugins.directory", directory.toString())
                .flag("zookeeper.session-timeout", "60s")
                .flag("processes.callback-hosts", "127.0.0.1");
        node = Node.open(NodeConfig.from(sources), BuildVersion.text(), NodeEnvironment.real());
        assertTrue(node.awaitReady(BusyMachine.TIMEOUT), node::missing);
    }

    @AfterAll
    static void stop() {
        node.close();
        service.stop(0);
    }

    /** Returns the exit code, followed by both outputs. Single quotes stand for double quotes, and underscores for spaces in a word. */
    private static String parley(String line) {
        var output = new ByteArrayOutputStream();
        var terminal = Terminal.of(
                InputStream.nullInputStream(),
                StreamKind.OTHER,
                new StandardOutput(output, StreamKind.OTHER),
                output,
                Map.of(Endpoint.VARIABLE, "127.0.0.1:" + PORT));
        List<String> words = Stream.of(line.split(" "))
                .map(word -> word.replace('\'', '"').replace('_', ' '))
                .toList();
        return Main.run(words, terminal) + " "
                + output.toString(StandardCharsets.UTF_8).strip();
    }

    private static String get(String path) throws IOException {
        try (InputStream in =
                URI.create("http://127.0.0.1:" + PORT + path).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static void eventually(String expected, Callable<String> source) {
        await().atMost(BusyMachine.TIMEOUT).untilAsserted(() -> {
            String text = source.call();
            assertTrue(text.contains(expected), text);
        });
    }

    @Test
    void aFailingJobIsReportedEverywhereUntilItIsFixedAndRunAgain() {
        String url = "http://127.0.0.1:" + service.getAddress().getPort();
        eventually(
                "running",
                () -> parley("process start invoices cron --arguments {'schedule':'@manual','history':7,'url':'" + url
                        + "/500'}"));
        for (int run = 0; run < 2; run++) {
            assertEquals("1 parley: the run of invoices failed: status 500", parley("process run invoices --wait"));
        }
        eventually("process invoices: the last 2 runs failed: status 500", () -> parley("doctor"));
        eventually("the last 2 runs failed", () -> parley("process ls -o table"));
        eventually("parley_jobs_failing 1", () -> get("/metrics"));
        eventually("process_run_failed", () -> get("/v1/events?category=processes"));

        String refusal = parley("process update invoices --arguments {'schedule':'soon'}");
        assertTrue(refusal.contains("/arguments/schedule must be a cron expression"), refusal);
        assertEquals(
                "0 updated invoices",
                parley("process update invoices --arguments {'history':null,'url':'" + url + "/200'}"));
        assertEquals("0 the run of invoices succeeded: status 200", parley("process run invoices --wait"));

        assertEquals(3, CALLS.get());
        eventually("{\"schedule\":\"@manual\",\"url\"", () -> get("/v1/processes/invoices"));
        eventually("parley_jobs_failing 0", () -> get("/metrics"));
        eventually("process_run_recovered", () -> get("/v1/events?category=processes"));
        assertFalse(parley("doctor").contains("invoices"));
    }

    @Test
    void theCommandsShowTheNextRun() {
        String due = " \\(next run \\d{4}-02-29T%s:00:00.000Z\\)";
        String started = parley("process start leap cron --arguments {'schedule':'0_3_29_2_?','url':'http://127.0.0.1:"
                + service.getAddress().getPort() + "/200'}");
        assertTrue(started.matches("0 leap .*" + due.formatted("03")), started);
        String updated = parley("process update leap --arguments {'schedule':'0_4_29_2_?'}");
        assertTrue(updated.matches("0 updated leap" + due.formatted("04")), updated);
        eventually("-02-29T04:00:00.000Z)", () -> parley("process ls"));
        eventually("-02-29T04:00:00.000Z", () -> parley("process ls -o table"));

        String refusal = parley("process update leap --arguments {'schedule':'0_4_30_2_?'}");
        assertTrue(refusal.contains("never comes"), refusal);
        parley("process rm leap");
    }

    @Test
    void aProcessThatNoNodeCanRunIsReported() {
        parley("process start homeless heartbeat --arguments {'key':'k'}");
        assertEquals(
                "0 updated homeless", parley("process update homeless --spec {'placement':{'labels':['gpu=yes']}}"));

        eventually("gpu=yes", () -> parley("doctor"));
        eventually(
                "cannot be moved: node n1 lacks the label gpu=yes", () -> parley("process migrate homeless --to n1"));
        eventually("parley_processes_unhealthy 1", () -> get("/metrics"));
    }

    @Test
    void aBrokenPluginIsReported() {
        eventually("broken.jar: the file is not a readable JAR", () -> parley("doctor"));
        eventually("parley_plugins_failed 1", () -> get("/metrics"));
    }

    @Test
    void theAdviceForAJobThatNeverRanCanBePasted() {
        parley("kv put once-per/a;b {'start':60,'instance':'web-1','state':'scheduled','next':120}");
        eventually("the job was scheduled by web-1", () -> parley("doctor"));
        assertTrue(parley("doctor").contains("parley kv del 'once-per/a;b'"));
        parley("kv del once-per/a;b");
    }

    @Test
    void anOverdueJobOfALibraryIsReportedUntilItIsRetired() {
        parley("kv put once-per/report {'start':60,'instance':'web-1','state':'done','next':120}");
        eventually("job report: no instance has started the run due at 1970-01-01T00:02:00Z", () -> parley("doctor"));
        eventually("retired, delete its record with: parley kv del once-per/report", () -> parley("doctor"));

        parley("kv del once-per/report");
        assertFalse(parley("doctor").contains("job report"));
    }
}
