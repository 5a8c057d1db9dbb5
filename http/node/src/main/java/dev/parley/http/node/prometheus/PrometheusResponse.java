package dev.parley.http.node.prometheus;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.base.Ascii;
import dev.parley.store.rollout.QueryResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Interprets the response to an instant query of Prometheus' HTTP API. Only a complete result in which every sample is 1 passes. */
final class PrometheusResponse {
    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    private static final int QUOTE_CHARS_MAX = 300;
    private static final String HINT = "compare with bool, as in errors < bool 0.01";

    /** @param value as Prometheus formats it, such as {@code 1}, {@code 0.5} or {@code NaN} */
    private record Sample(String series, String value) {}

    private PrometheusResponse() {}

    static QueryResult interpret(int status, byte[] body) {
        JsonNode response = parse(body);
        if (response.path("status").asText().equals("error")) {
            return QueryResult.inconclusive("Prometheus reported an error: "
                    + quote(response.path("error").asText()));
        }
        if (status / 100 != 2 || !response.path("status").asText().equals("success")) {
            String suspect = status == 401 || status == 403
                    ? "the node's credentials for Prometheus"
                    : "Prometheus and the setting prometheus.url";
            return QueryResult.inconclusive(
                    "Prometheus responded with status " + status + " and no result; check " + suspect);
        }
        JsonNode result = response.at("/data/result");
        String type = response.at("/data/resultType").asText();
        List<Sample> samples = new ArrayList<>();
        switch (type) {
            case "scalar" -> samples.add(new Sample("the result", result.path(1).asText()));
            case "vector" ->
                result.forEach(item -> samples.add(new Sample(
                        series(item.path("metric")), item.at("/value/1").asText("not a number"))));
            default -> {
                return QueryResult.inconclusive(
                        "the query returned a " + quote(type) + " instead of an instant vector or a scalar");
            }
        }
        return judge(samples, response);
    }

    private static QueryResult judge(List<Sample> samples, JsonNode response) {
        if (samples.isEmpty()) {
            return QueryResult.inconclusive(
                    "the query returned no sample; check the names of its metrics and labels, and " + HINT);
        }
        for (Sample sample : samples) {
            if (sample.value().equals("0") || sample.value().equals("-0")) {
                return QueryResult.failing(sample.series() + " was 0");
            }
        }
        for (Sample sample : samples) {
            if (!sample.value().equals("1")) {
                return QueryResult.inconclusive(
                        sample.series() + " was " + quote(sample.value()) + " instead of 0 or 1; " + HINT);
            }
        }
        // VictoriaMetrics marks a result that lacks the series of a storage node, and the failing series may be
        // missing.
        if (response.path("isPartial").asBoolean()) {
            return QueryResult.inconclusive("the result is partial, because a storage node did not respond");
        }
        // A warning can mean the same. Thanos and Prometheus 2 also list harmless hints among the warnings.
        return response.path("warnings")
                .valueStream()
                .map(JsonNode::asText)
                .filter(warning -> !warning.startsWith("PromQL info:"))
                .findFirst()
                .map(warning -> QueryResult.inconclusive("Prometheus warned: " + quote(warning)))
                .orElse(QueryResult.PASSING);
    }

    private static JsonNode parse(byte[] body) {
        try {
            return JSON.readTree(body);
        } catch (IOException notJson) {
            return JSON.missingNode();
        }
    }

    private static String series(JsonNode metric) {
        String labels = metric.properties().stream()
                .filter(label -> !label.getKey().equals("__name__"))
                .map(label -> label.getKey() + "=" + label.getValue())
                .collect(Collectors.joining(",", "{", "}"));
        return metric.isEmpty() ? "the result" : quote(metric.path("__name__").asText() + labels);
    }

    /** The text ends up in the log and on terminals, so it is cut short and loses its control characters. */
    static String quote(String text) {
        return Ascii.truncate(text, QUOTE_CHARS_MAX, "…").replaceAll("[\\p{Cc}\\p{Cs}]", " ");
    }
}
