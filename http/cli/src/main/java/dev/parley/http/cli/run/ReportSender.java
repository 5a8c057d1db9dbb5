package dev.parley.http.cli.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.http.cli.run.RunAction.ReportLayer;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Sends reports in the background, so that an outage never delays the program's recovery. A report replaces the client's former one for its
 * prefix, so repeating it is safe, and only the newest one for each layer has to wait here.
 */
final class ReportSender {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final int REASON_CHARS_MAX = 1_000;

    private final ConfigNodes nodes;
    private final String client;
    private final Consumer<String> log;
    private final SequencedMap<String, ReportLayer> unsent = new LinkedHashMap<>();
    private final Thread thread = Thread.ofPlatform().daemon().name("reports").unstarted(this::sendAll);

    /** @param client a name, without labels */
    ReportSender(ConfigNodes nodes, String client, Consumer<String> log) {
        this.nodes = nodes;
        this.client = client;
        this.log = log;
    }

    void start() {
        thread.start();
    }

    synchronized void submit(ReportLayer report) {
        unsent.put(report.prefix(), report);
        notifyAll();
    }

    private void sendAll() {
        try {
            while (true) {
                ReportLayer report = awaitNext();
                if (send(report)) {
                    remove(report);
                } else {
                    Thread.sleep(RETRY_DELAY);
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized ReportLayer awaitNext() throws InterruptedException {
        while (unsent.isEmpty()) {
            wait();
        }
        return unsent.values().iterator().next();
    }

    private synchronized void remove(ReportLayer sent) {
        unsent.remove(sent.prefix(), sent);
        notifyAll();
    }

    /** @return false if the report should be sent again */
    private boolean send(ReportLayer report) {
        ObjectNode body = Endpoint.JSON
                .createObjectNode()
                .put("client", client)
                .put("prefix", report.prefix())
                .put("revision", report.revision())
                .put("status", report.rejection().isPresent() ? "rejected" : "applied");
        report.rejection().ifPresent(reason -> body.put("reason", shortened(reason)));
        try {
            byte[] json = body.toString().getBytes(StandardCharsets.UTF_8);
            nodes.ask("POST", "/v1/config-acks", json, AskingCommand.JSON, REQUEST_TIMEOUT);
        } catch (CommandFailure failure) {
            if (ConfigNodes.isTemporary(failure)) {
                return false;
            }
            log.accept(
                    "this instance's status report for " + report.prefix() + " was refused: " + failure.getMessage());
        }
        return true;
    }

    static String shortened(String reason) {
        if (reason.length() <= REASON_CHARS_MAX) {
            return reason;
        }
        boolean splitsPair = Character.isLowSurrogate(reason.charAt(REASON_CHARS_MAX));
        return reason.substring(0, splitsPair ? REASON_CHARS_MAX - 1 : REASON_CHARS_MAX);
    }

    /**
     * Waits for the unsent reports, and then stops sending.
     *
     * @param deadline by {@link System#nanoTime}
     */
    synchronized void flush(long deadline) {
        try {
            while (!unsent.isEmpty() && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        if (!unsent.isEmpty()) {
            log.accept("no node confirmed this instance's status reports for " + String.join(", ", unsent.keySet()));
        }
        thread.interrupt();
    }
}
