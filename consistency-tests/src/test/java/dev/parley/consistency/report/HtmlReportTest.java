package dev.parley.consistency.report;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.checker.SearchLimits;
import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.history.History;
import dev.parley.consistency.history.HistoryReader;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HtmlReportTest {
    private static final long SECOND = 1_000_000_000;

    private final StringBuilder events = new StringBuilder();

    /** Adds an operation of the key {@code k}. An apostrophe in the completion's fields stands for a quotation mark. */
    private void add(String f, long fromSeconds, long toSeconds, String fields) {
        String start = "{'process':0,'key':'k','f':'" + f + "','type':";
        events.append(start + "'invoke','time':" + fromSeconds * SECOND + "}\n")
                .append(start + "'ok','node':'n1','time':" + toSeconds * SECOND + "," + fields + "}\n");
    }

    private String report(String model) {
        History history = HistoryReader.parse("test", events.toString().replace('\'', '"'));
        Verdict verdict = Checkers.named(model).orElseThrow().check(history, SearchLimits.standard());
        return HtmlReport.of(new HtmlReport.Page("t", "The model " + model, "", "g", Map.of(), "c", history, verdict));
    }

    private static void assertShows(String html, String... parts) {
        for (String part : parts) {
            assertTrue(html.contains(part), () -> part + " is missing from " + html);
        }
    }

    @Test
    void aViolationOfALeaseNamesTheLeaseItsRenewalsAndItsLines() {
        add(
                "live",
                10,
                12,
                "'value':'early','lease':{'id':'7f','ttl_ms':2000,'requested':0,'renewed':[400000000,900000000],"
                        + "'gone':1500000000}");

        assertShows(
                report("leases"),
                "The lease 7f has a TTL of 2000 ms, and was requested at 10.000 s.",
                "renewals at 10.400 s, 10.900 s. A response at 11.500 s",
                "<li>Item: k<li>Lines 1 and 2 of the history: live by process 0 at n1, from 10.000 s until 12.000 s");
    }

    @Test
    void aFailedProbeShowsItsRequestsAsText() {
        String request = "'node':'<i>','request':'GET /<i>','content':'<i>','response':'<i>','sent':1000000,";
        add(
                "fences",
                3,
                4,
                "'value':[{'rule':'stale-read','subject':'<i>','expected':'1','seen':'2'}],'requests':["
                        + "{'number':1," + request + "'received':null},"
                        + "{'number':5," + request + "'received':2000000,'status':200,'decisive':true}]");

        String html = report("probes");

        assertShows(
                html,
                "3 requests left out",
                "<tr class=\"decisive\"><td>5<td>3.001 s<td>3.002 s<td>&lt;i&gt;<td>GET /&lt;i&gt;\n&lt;i&gt;<td>200 &lt;i&gt;",
                "class=\"bar ok decisive\"",
                "(open)");
        assertFalse(html.contains("<i>"));
    }

    @Test
    void aProbeWithoutRecordedRequestsIsDrawnWithoutItsObservations() {
        add("fences", 3, 4, "'value':[{'rule':'stale-read','subject':'It','expected':'1','seen':'2'}],'requests':[1]");

        assertShows(report("probes"), "class=\"bartext\">fences</text>");
    }

    @Test
    void aValidReportCountsEachRuleAndNamesThoseThatWereNeverExercised() {
        add("live", 0, 1, "'value':'as-promised'");
        add("live", 1, 2, "'value':'as-promised'");

        assertShows(
                report("leases"),
                "<h1>The model leases found no violation in 2 successful operations</h1>",
                "not tested (4 of 6 rules): endless, partly-expired, ignored-renewal, revived-lease.",
                "last acknowledged renewal<td>2 times",
                "in one revision<td>never");
    }

    @Test
    void aModelWithoutRulesCountsTheOperationsThatItCouldHaveRefuted() {
        add("read", 0, 1, "'value':null");
        add("write", 1, 2, "'value':1");

        String html = report("register");

        assertShows(html, "<td>1 operation</tr>");
        assertFalse(html.contains("Never exercised") || html.contains("▲"));
    }

    @Test
    void theAxesHaveRoundTicksAndAClippedLatencyIsMarked() {
        add("read", 0, 10, "'value':null");
        add("read", 153, 170, "'value':null");

        String html = report("register");

        assertShows(html, ">20 s</text>", ">160 s</text>", "class=\"clipped ok\">▲", "1 operation, up to 17.0 s");
        assertFalse(html.contains(">17 s</text>"));
    }
}
