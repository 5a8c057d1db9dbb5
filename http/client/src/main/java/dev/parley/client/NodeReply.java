package dev.parley.client;

import dev.parley.client.ParleyException.Outcome;
import dev.parley.client.bind.VerbatimJson;
import dev.parley.client.failover.NodeResponse;
import java.net.http.HttpHeaders;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** What a node answered. */
record NodeReply(int status, HttpHeaders headers, byte[] body) {
    static final ObjectMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    /** The body of a success. */
    JsonNode json() {
        JsonNode read = parsed(body);
        if (read.isMissingNode()) {
            throw new ParleyException(
                    Outcome.APPLIED,
                    "the server is not a Parley node: its response (status " + status + ") is not JSON");
        }
        return read;
    }

    /** A revision in a header, 0 without it. */
    long number(String header) {
        String text = NodeResponse.unquote(headers.firstValue(header).orElse("0"));
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException foreign) {
            return 0;
        }
    }

    /** Missing when it is no JSON. */
    static JsonNode parsed(byte[] text) {
        return VerbatimJson.parse(text);
    }
}
