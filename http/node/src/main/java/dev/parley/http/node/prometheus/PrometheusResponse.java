package dev.parley.http.node.prometheus;

import com.google.common.base.Ascii;
import dev.parley.coordination.config.HealthQueries;
import dev.parley.coordination.json.JsonLimits;
import dev.parley.coordination.outgoing.OutgoingAnswer;
import dev.parley.store.rollout.QueryResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** Interprets the response to an instant query of Prometheus' HTTP API. Only a complete result in which every sample is 1 passes. */
final class PrometheusResponse {
    private static final ObjectMapper JSON = new JsonMapper(JsonLimits.factory().build());
    private static final int QUOTE_CHARS_MAX = 300;
    private static final String HINT = "compare with bool, as in errors < bool 0.01";

    /** @param value as Prometheus formats it, such as {@code 1}, {@code 0.5} or {@code NaN} */
    private record Sample(String series, String value) {}

    private PrometheusResponse() {}

    static QueryResult interpret(OutgoingAnswer answer, String query) {
        JsonNode response = parse(answer.body());
        if (response.path("status").asString("").equals("error")) {
            return QueryResult.inconclusive("Prometheus reported an error: "
                    + quote(response.path("error").asString(""))
                    + accessAdvice(answer).map("; "::concat).orElse(""));
        }
        if (!answer.isGood() || !response.path("status").asString("").equals("success")) {
            String advice = accessAdvice(answer)
                    .orElse(
                            answer.status() >= 500 || answer.status() == 429
                                    ? "check the server"
                                    : "check prometheus.url, to which the node appends /api/v1/query");
            return QueryResult.inconclusive("Prometheus responded with " + answer.describeStatus() + " and "
                    + (answer.excerpt().isEmpty() ? "no result" : "\"" + answer.excerpt() + "\"") + "; " + advice);
        }
        JsonNode result = response.at("/data/result");
        String type = response.at("/data/resultType").asString("");
        List<Sample> samples = new ArrayList<>();
        switch (type) {
            case "scalar" -> samples.add(new Sample("the result", result.path(1).asString("")));
            case "vector" ->
                result.forEach(item -> samples.add(new Sample(
                        series(item.path("metric")), item.at("/value/1").asString("not a number"))));
            default -> {
                return QueryResult.inconclusive(
                        "the query returned a " + quote(type) + " instead of an instant vector or a scalar");
            }
        }
        if (samples.isEmpty()) {
            return QueryResult.inconclusive("the query returned no sample; check the names of its metrics and labels"
                    + (HealthQueries.comparesWithoutBool(query) ? ", and " + HINT : ""));
        }
        return judge(samples, response);
    }

    /** Mimir says "no org id" to a request that names no tenant. */
    private static Optional<String> accessAdvice(OutgoingAnswer answer) {
        if (answer.excerpt().contains("org id")) {
            return Optional.of("name the tenant in prometheus.headers, as in X-Scope-OrgID=shop");
        }
        return answer.status() == 401 || answer.status() == 403
                ? Optional.of("check the credentials in prometheus.user, prometheus.secret-file and prometheus.headers")
                : Optional.empty();
    }

    private static QueryResult judge(List<Sample> samples, JsonNode response) {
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
        if (response.path("isPartial").asBoolean(false)) {
            return QueryResult.inconclusive("the result is partial, because a storage node did not respond");
        }
        // A warning can mean the same. Thanos and Prometheus 2 also list harmless hints among the warnings.
        return response.path("warnings")
                .valueStream()
                .map(warning -> warning.asString(""))
                .filter(warning -> !warning.startsWith("PromQL info:"))
                .findFirst()
                .map(warning -> QueryResult.inconclusive("Prometheus warned: " + quote(warning)))
                .orElse(QueryResult.PASSING);
    }

    private static JsonNode parse(byte[] body) {
        try {
            return JSON.readTree(body);
        } catch (JacksonException notJson) {
            return JSON.missingNode();
        }
    }

    private static String series(JsonNode metric) {
        String labels = metric.properties().stream()
                .filter(label -> !label.getKey().equals("__name__"))
                .map(label -> label.getKey() + "=" + label.getValue())
                .collect(Collectors.joining(",", "{", "}"));
        return metric.isEmpty() ? "the result" : quote(metric.path("__name__").asString("") + labels);
    }

    /** The text ends up in the log and on terminals, so it is cut short and loses its control characters. */
    static String quote(String text) {
        return Ascii.truncate(text, QUOTE_CHARS_MAX, "…").replaceAll("[\\p{Cc}\\p{Cs}]", " ");
    }
}
