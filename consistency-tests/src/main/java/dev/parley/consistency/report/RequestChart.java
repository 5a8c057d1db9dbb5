package dev.parley.consistency.report;

import static dev.parley.consistency.report.Svg.escape;

import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.RecordedRequest;
import dev.parley.consistency.history.RunTime;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Shows the requests of one operation up to its violation: as bars on an axis of time, and as a table with their contents. */
@NullMarked
final class RequestChart {
    private static final int WIDTH = 1100;
    private static final int LEFT = 480;
    private static final int RIGHT = 50;
    private static final int TOP = 6;
    private static final int ROW = 20;
    private static final int LABEL_MAX = 76;

    private final Operation operation;
    private final List<RecordedRequest> requests;
    private final List<FaultBand> bands;
    private final double fromSeconds;
    private final double toSeconds;

    /** @param requests at least one */
    RequestChart(Operation operation, List<RecordedRequest> requests, List<FaultBand> bands) {
        this.operation = operation;
        this.requests = requests;
        this.bands = bands;
        this.fromSeconds = seconds(0);
        long end = requests.stream()
                .mapToLong(request -> Math.max(request.sent(), request.received()))
                .max()
                .orElse(0);
        this.toSeconds = Math.max(seconds(end), fromSeconds + 0.001);
    }

    String html() {
        return "<p>These are the requests of the operation <code>" + escape(operation.f())
                + "</code>. Each bar lasts from the sending of a request to its response. A red outline marks where the client"
                + " noticed the violation: in a response, or on an open stream. Shaded areas are faults.</p>"
                + "<p class=\"legend\"><span class=\"key ok\"></span>succeeded <span class=\"key fail\"></span>refused "
                + "<span class=\"key info\"></span>still open, or without a definite response</p>"
                + drawing() + table();
    }

    private String drawing() {
        int bottom = TOP + requests.size() * ROW;
        var svg = new Svg(WIDTH, bottom + 22, "The requests that led to the violation");
        for (FaultBand band : bands) {
            if (band.beginSeconds() < toSeconds && band.endSeconds() > fromSeconds) {
                double from = x(band.beginSeconds());
                svg.rectangle(from, TOP, x(band.endSeconds()) - from, bottom - TOP, band.style(), band.describe());
            }
        }
        for (Ticks.Tick tick : Ticks.dividing(toSeconds - fromSeconds, 8).between(fromSeconds, toSeconds)) {
            double at = x(tick.value());
            svg.line(at, TOP, at, bottom, "grid").text(at, bottom + 15, "middle", "tick", tick.text() + " s");
        }
        for (int row = 0; row < requests.size(); row++) {
            RecordedRequest request = requests.get(row);
            double y = TOP + row * ROW;
            double from = x(seconds(request.sent()));
            double to = Math.max(from + 4, x(request.isOpen() ? toSeconds : seconds(request.received())));
            String label = request.number() + ". " + request.node() + ": " + request.request();
            String mark = request.isDecisive() ? " decisive" : "";
            svg.line(0, y + ROW, WIDTH, y + ROW, "grid")
                    .text(0, y + 14, "start", "request" + mark, shorten(label))
                    .rectangle(from, y + 4, to - from, ROW - 8, "bar " + style(request) + mark, label)
                    .text(to + 6, y + 14, "start", "tick", status(request));
        }
        return svg.end();
    }

    private String table() {
        var rows = new StringBuilder(Html.row("th", "", "sent", "answered", "node", "request", "response"));
        long expected = 1;
        for (RecordedRequest request : requests) {
            if (request.number() > expected) {
                rows.append("<tr><td><td colspan=\"5\" class=\"omitted\">")
                        .append(Html.counted(request.number() - expected, "request"))
                        .append(" left out</tr>");
            }
            expected = request.number() + 1;
            String row = Html.row(
                    "td",
                    request.number(),
                    time(request.sent()),
                    request.isOpen() ? "" : time(request.received()),
                    request.node(),
                    (request.request() + "\n" + request.content()).strip(),
                    (status(request) + " " + request.response()).strip());
            rows.append(request.isDecisive() ? row.replace("<tr>", "<tr class=\"decisive\">") : row);
        }
        return "<div class=\"wide\"><table class=\"requests\">" + rows + "</table></div>";
    }

    private static String shorten(String label) {
        return label.length() <= LABEL_MAX ? label : label.substring(0, LABEL_MAX - 1) + "…";
    }

    private static String status(RecordedRequest request) {
        if (request.isOpen()) {
            return "(open)";
        }
        return request.status() == 0 ? "(lost)" : Long.toString(request.status());
    }

    private static String style(RecordedRequest request) {
        if (request.status() == 0 || request.status() >= 500) {
            return "info";
        }
        return request.status() < 400 ? "ok" : "fail";
    }

    private String time(long nanos) {
        return RunTime.text(RunTime.within(operation, nanos));
    }

    private double seconds(long nanos) {
        return RunTime.within(operation, nanos) / 1e9;
    }

    private double x(double seconds) {
        return LEFT + (WIDTH - LEFT - RIGHT) * Math.clamp((seconds - fromSeconds) / (toSeconds - fromSeconds), 0, 1);
    }
}
