package dev.parley.http.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes {@code application/x-www-form-urlencoded}, which OAuth uses for queries, bodies and client credentials. */
public final class FormEncoding {
    private FormEncoding() {}

    public static String of(Map<String, String> parameters) {
        return parameters.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(parameter -> parameter.getKey() + "=" + of(parameter.getValue()))
                .collect(Collectors.joining("&"));
    }

    public static String of(String value) {
        return URLEncoder.encode(value, UTF_8);
    }
}
