package dev.parley.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.parley.client.ParleyException.Outcome;
import dev.parley.client.bind.VerbatimJson;
import dev.parley.client.failover.NodeResponse;
import java.net.http.HttpHeaders;

/** What a node answered. */
record NodeReply(int status, HttpHeaders headers, byte[] body) {
    static final ObjectMapper JSON = JsonMapper.builder().build();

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
