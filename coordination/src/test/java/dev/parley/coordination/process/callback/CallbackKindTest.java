package dev.parley.coordination.process.callback;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.process.Assignment;
import dev.parley.coordination.process.InstanceExit;
import dev.parley.coordination.process.Kind.Fault;
import dev.parley.coordination.process.Kind.StartFault;
import dev.parley.coordination.process.RunningProcess;
import dev.parley.coordination.process.TestProcesses;
import dev.parley.coordination.process.TestService;
import dev.parley.coordination.process.TestService.Answer;
import dev.parley.store.command.RestartPolicy;
import dev.parley.store.command.WorkerCommand;
import dev.parley.store.data.Bytes;
import dev.parley.store.view.Workers.Worker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CallbackKindTest {
    private static final Duration LONG = Duration.ofSeconds(60);

    private final Set<Long> leases = ConcurrentHashMap.newKeySet();
    private final Calls calls = new Calls(TestProcesses.OUTGOING);
    private TestService service;
    private CallbackKind kind;

    private void serve(Function<String, Answer> answers) {
        service = new TestService(answers);
        kind = new CallbackKind(
                new Hosts(List.of(service.host())), calls, new UnrecordedWorkers(leases::contains), System::nanoTime);
    }

    @AfterEach
    void close() {
        if (service != null) {
            service.close();
        }
    }

    private RunningProcess start(long timeoutMillis) {
        return kind.start(assignment(timeoutMillis), TestProcesses.NO_EFFECTS, (stream, line) -> {});
    }

    private Assignment assignment(long timeoutMillis) {
        return TestProcesses.assignment(
                "mail",
                "callback",
                "{\"url\":\"" + service.url() + "\",\"timeout_ms\":" + timeoutMillis + "}",
                7,
                RestartPolicy.PERMANENT);
    }

    private static InstanceExit exit(RunningProcess process) {
        return process.exit()
                .toCompletableFuture()
                .orTimeout(60, TimeUnit.SECONDS)
                .join();
    }

    @Test
    void aServiceIsToldToStartAndToStopAndHandsItsStateOver() {
        leases.add(12L);
        serve(body -> body.contains("start")
                ? Answer.of(200, "{\"lease\":\"12\"}")
                : Answer.of(200, "{\"state_base64\":\"AQI=\"}"));
        RunningProcess process = kind.start(
                TestProcesses.handing(assignment(30_000), new byte[] {9}),
                TestProcesses.NO_EFFECTS,
                (stream, line) -> {});
        assertFalse(process.exit().toCompletableFuture().isDone());
        assertArrayEquals(new byte[] {1, 2}, process.stop(LONG).orElseThrow());
        assertEquals(new InstanceExit.Finished(), exit(process));
        assertEquals(
                List.of(
                        "{\"action\":\"start\",\"name\":\"mail\",\"token\":7,\"node\":\"n1\",\"state_base64\":\"CQ==\"}",
                        "{\"action\":\"stop\",\"name\":\"mail\",\"token\":7,\"node\":\"n1\"}"),
                service.told());
    }

    @Test
    void theEndOfItsLeaseIsItsEnd() {
        leases.add(12L);
        serve(body -> Answer.of(200, "{\"lease\":\"12\"}"));
        RunningProcess process = start(30_000);
        leases.remove(12L);
        assertEquals(new InstanceExit.Failed("the service's lease 12 expired or was revoked"), exit(process));
    }

    @Test
    void aLeaseThisNodeHasNotHeardOfYetIsWaitedFor() {
        AtomicInteger asked = new AtomicInteger();
        serve(body -> Answer.of(200, "{\"lease\":\"12\"}"));
        kind = new CallbackKind(
                new Hosts(List.of(service.host())),
                calls,
                new UnrecordedWorkers(lease -> asked.incrementAndGet() > 3),
                System::nanoTime);
        RunningProcess process = start(30_000);
        assertTrue(asked.get() > 3);
        process.kill();
    }

    @Test
    void withoutALeaseOrAGoodAnswerItHasNotStarted() {
        serve(body -> Answer.of(200, "{\"lease\":\"never granted\"}"));
        assertEquals(
                "the service responded with status 200, but the field \"lease\" is not the id of a lease",
                assertThrows(StartFault.class, () -> start(30_000)).getMessage());
        assertTrue(service.told().getLast().contains("stop"), "it may have started all the same");
        service.close();
        serve(body -> Answer.of(503, "{\"lease\":\"12\"}"));
        assertEquals(
                "the service responded with status 503",
                assertThrows(StartFault.class, () -> start(30_000)).getMessage());
        service.close();
        serve(body -> Answer.of(200, "{\"lease\":\"99\"}"));
        assertEquals(
                "lease 99 does not exist",
                assertThrows(StartFault.class, () -> start(200)).getMessage());
    }

    @Test
    void aServiceThatDoesNotAnswerInTimeHasNotStarted() {
        CountDownLatch never = new CountDownLatch(1);
        serve(body -> {
            try {
                never.await();
            } catch (InterruptedException closing) {
                Thread.currentThread().interrupt();
            }
            return Answer.of(200, "");
        });
        assertThrows(StartFault.class, () -> start(200));
        never.countDown();
    }

    /** Nobody but the operator says whom a node calls. */
    @Test
    void aRedirectIsNotFollowed() {
        TestService elsewhere = new TestService(body -> Answer.of(200, "{\"lease\":\"12\"}"));
        try (elsewhere) {
            leases.add(12L);
            serve(body -> new Answer(307, "", elsewhere.url()));
            assertThrows(StartFault.class, () -> start(30_000));
            assertEquals(List.of(), elsewhere.told());
        }
    }

    @Test
    void onlyAllowedHostsAreCalled() {
        kind = new CallbackKind(
                new Hosts(List.of("a.example:8080", "b.example", "169.254.169.254")),
                calls,
                new UnrecordedWorkers(lease -> true),
                System::nanoTime);
        assertEquals(List.of(), faults("http://a.example:8080/x"));
        assertEquals(List.of(), faults("https://B.example/"));
        String rule = "must use a host that is listed in this node's setting processes.callback-hosts, was ";
        assertEquals(List.of(new Fault("/url", rule + "a.example:80")), faults("http://a.example/x"));
        assertEquals(
                List.of(new Fault("/url", "must not be a link-local address, was 169.254.169.254")),
                faults("http://169.254.169.254/latest"));
        try (var notAllowed = new TestService(body -> Answer.of(200, ""))) {
            assertEquals(List.of(new Fault("/url", rule + notAllowed.host())), faults(notAllowed.url()));
        }
        assertEquals(List.of(new Fault("/url", rule + "c.example:80")), faults("http://c.example/?b.example"));
        for (String odd : List.of(
                "ftp://b.example/",
                "http://b.example@c.example/",
                "b.example",
                "http:///x",
                "http://b.example/#x",
                "::")) {
            assertEquals(1, faults(odd).size(), odd);
        }
    }

    private List<Fault> faults(String url) {
        return kind.faults("{\"url\":\"" + url + "\"}");
    }

    @Test
    void aStopThatIsNotTakenIsAskedAgainAndThenGivenUp() {
        leases.add(12L);
        serve(body -> body.contains("start") ? Answer.of(200, "{\"lease\":12}") : Answer.of(500, ""));
        RunningProcess process = start(30_000);
        assertTrue(process.stop(Duration.ofMillis(300)).isEmpty());
        assertFalse(process.exit().toCompletableFuture().isDone());
        assertTrue(service.told().size() >= 2);
        process.kill();
        assertEquals(new InstanceExit.Failed("the service did not confirm the stop request in time"), exit(process));
    }

    @Test
    void aServiceThatIsGoneIsStopped() {
        leases.add(12L);
        serve(body -> body.contains("start") ? Answer.of(200, "{\"lease\":12}") : Answer.of(410, ""));
        RunningProcess process = start(30_000);
        process.stop(LONG);
        assertEquals(new InstanceExit.Finished(), exit(process));
    }

    @Test
    void anAnswerWithoutEndIsCut() {
        serve(body -> Answer.of(200, "x".repeat(Calls.ANSWER_BYTES_MAX + 100)));
        Calls.Reply.Answered answer = (Calls.Reply.Answered) calls.post(service.url(), "{}", LONG);
        assertEquals(Calls.ANSWER_BYTES_MAX, answer.body().length);
    }

    @Test
    void aMalformedResponseIsExplained() {
        Map.of(
                        "",
                        "is empty",
                        "<html>",
                        "is not a JSON object",
                        "{\"id\":1}",
                        "has no field",
                        "{\"lease\":1e999}",
                        "is not the id",
                        "{\"lease\":0}",
                        "is not the id",
                        " ".repeat(Calls.ANSWER_BYTES_MAX),
                        "exceeds")
                .forEach((body, cause) -> {
                    var answer = new Calls.Reply.Answered(200, Bytes.utf8(body).toArray());
                    String message = assertThrows(StartFault.class, () -> Message.lease(answer))
                            .getMessage();
                    assertTrue(message.contains(cause), message);
                });
        List<String> lines = new ArrayList<>();
        var stopped = new Calls.Reply.Answered(
                200, Bytes.utf8("{\"state_base64\":\"!\"}").toArray());
        assertTrue(Message.state(stopped, (stream, line) -> lines.add(line)).isEmpty());
        assertTrue(lines.getFirst().contains("Base64"));
    }

    /** As in a cluster whose upgrade has not finished. */
    private record UnrecordedWorkers(LongPredicate leases) implements WorkerLog {
        @Override
        public long begin(Assignment assignment, String url) {
            return assignment.token();
        }

        @Override
        public List<Worker> orphans(String name) {
            return List.of();
        }

        @Override
        public CompletableFuture<Boolean> write(WorkerCommand command) {
            return CompletableFuture.completedFuture(false);
        }

        @Override
        public boolean isLeaseLive(long lease) {
            return leases.test(lease);
        }
    }
}
