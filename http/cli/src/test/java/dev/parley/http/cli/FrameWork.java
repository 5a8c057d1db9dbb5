package dev.parley.http.cli;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.Set;

/** Measures what a page itself does for a frame, in processor time, so that what else the machine does hardly counts. */
final class FrameWork {
    private static final Set<String> WORK = Set.of("ScriptDuration", "RecalcStyleDuration", "LayoutDuration");
    private static final int STEPS = 10;

    private final CDPSession session;

    FrameWork(Page page) {
        session = page.context().newCDPSession(page);
        JsonObject processorTime = new JsonObject();
        processorTime.addProperty("timeDomain", "threadTicks");
        session.send("Performance.enable", processorTime);
    }

    /** Scrolls a list to its end twice, so that a moment in which the machine was slow does not count. @return of the step that took most */
    double mostMillis(Locator list) {
        return Math.min(mostMillisOnce(list), mostMillisOnce(list));
    }

    private double mostMillisOnce(Locator list) {
        double most = 0;
        double before = seconds();
        for (int step = 1; step <= STEPS; step++) {
            list.evaluate("""
                (list, part) => new Promise((drawn) => {
                  list.scrollTop = list.scrollHeight * part;
                  requestAnimationFrame(() => requestAnimationFrame(drawn));
                })\
                """, (double) step / STEPS);
            double now = seconds();
            most = Math.max(most, now - before);
            before = now;
        }
        return most * 1_000;
    }

    /** Since the page was opened. */
    private double seconds() {
        double sum = 0;
        for (JsonElement each : session.send("Performance.getMetrics").getAsJsonArray("metrics")) {
            JsonObject metric = each.getAsJsonObject();
            if (WORK.contains(metric.get("name").getAsString())) {
                sum += metric.get("value").getAsDouble();
            }
        }
        return sum;
    }
}
