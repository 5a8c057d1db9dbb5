package dev.parley.http.cli.moving.etcd;

import dev.parley.http.cli.shared.client.AccessFile;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeRequest;
import dev.parley.http.cli.shared.client.NodeUrl;
import dev.parley.http.cli.shared.client.SharedJson;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;

/**
 * The JSON gateway of etcd or Parley. The first server that answers is used.
 *
 * @param program that runs there, for messages
 * @param tls empty: the default of this process
 * @param credentials the headers that identify the user
 */
public record HttpGateway(
        String program, List<NodeUrl> urls, Optional<SSLContext> tls, Supplier<Map<String, String>> credentials)
        implements Gateway {
    private static final ObjectReader ONE_OF_SEVERAL =
            Endpoint.JSON.reader().without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    /** Stands for the body of a 401, which {@link java.net.HttpURLConnection} discards. */
    static final String UNAUTHENTICATED = "the token is missing, wrong or expired";

    private static final String BY_FILE = "save a snapshot with etcdctl snapshot save and import it with --file";

    @Override
    public <T> T ask(String path, String body, Reader<T> reader) {
        Map<String, String> headers = new HashMap<>(AskingCommand.JSON);
        headers.putAll(credentials.get());
        var request = new NodeRequest(
                urls, "POST", path, body.getBytes(StandardCharsets.UTF_8), headers, NodeRequest.ANSWERS_WITHIN, tls);
        try {
            return request.send(
                    answer -> {
                        try (JsonParser messages = Endpoint.JSON.createParser(answer.stream())) {
                            return reader.read(new Messages(messages));
                        } catch (UncheckedIOException broken) {
                            throw broken.getCause();
                        } catch (JacksonIOException broken) {
                            throw broken.getCause();
                        } catch (JacksonException malformed) {
                            throw new IOException(malformed.getMessage(), malformed);
                        }
                    },
                    refusal -> refused(path, refusal));
        } catch (CommandFailure failure) {
            boolean isSilent = failure.exitCode() == ExitCode.UNAVAILABLE;
            String why = String.valueOf(failure.getMessage());
            throw new MovingFailure(isSilent ? silence(why) : why, isSilent);
        }
    }

    private String silence(String why) {
        String places = urls.stream().map(NodeUrl::toString).collect(Collectors.joining(", "));
        String hint = "";
        if (places.contains("https://")) {
            String cause = why.startsWith("cannot establish a TLS connection")
                    ? why.substring(0, why.lastIndexOf(')') + 1) + "; "
                    : "";
            hint = " (" + cause
                    + (isEtcd()
                            ? "check --cacert, --cert and --key, or use http:// if etcd does not use TLS)"
                            : "check PARLEY_CA_FILE)");
        }
        return program + " does not respond at " + places + hint;
    }

    private boolean isEtcd() {
        return program.equals("etcd");
    }

    private CommandFailure refused(String path, NodeRequest.Refusal refusal) {
        JsonNode json = SharedJson.read(refusal.body());
        String why = json.path("message")
                .asString(json.path("detail")
                        .asString(refusal.status() == 401 ? UNAUTHENTICATED : "HTTP " + refusal.status()));
        String message = path + " was refused by " + program + ": " + why;
        if (isEtcd() && refusal.status() == 404 && !json.has("message")) {
            message = "etcd does not serve its JSON gateway at /v3, which is disabled by default when etcd runs"
                    + " with --config-file; set enable-grpc-gateway: true, or " + BY_FILE;
        } else if (isEtcd() && new String(refusal.body(), StandardCharsets.UTF_8).contains("CommonName")) {
            message = "when authentication is enabled, etcd's JSON gateway refuses client certificates that have"
                    + " a common name; use --user and a certificate without a common name, or " + BY_FILE;
        } else if (why.contains("user name is empty") || refusal.status() == 401) {
            message += isEtcd()
                    ? "; log in with --user"
                    : "; set " + AccessFile.VARIABLE + " to a file with a valid token";
        }
        return new CommandFailure(refusal.status() == 503 ? ExitCode.UNAVAILABLE : ExitCode.FAILED, message);
    }

    /** Each is read when it is asked for. */
    private static final class Messages implements Iterator<JsonNode> {
        private final JsonParser in;
        private boolean isNextBegun;

        Messages(JsonParser in) {
            this.in = in;
        }

        @Override
        public boolean hasNext() {
            isNextBegun = isNextBegun || in.nextToken() != null;
            return isNextBegun;
        }

        @Override
        public JsonNode next() {
            if (!hasNext()) {
                throw new UncheckedIOException(new IOException("the response ended unexpectedly"));
            }
            isNextBegun = false;
            return ONE_OF_SEVERAL.readTree(in);
        }
    }
}
