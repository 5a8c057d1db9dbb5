package dev.parley.consistency.cli;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the address of a node as the other commands do, for which a CA file or a certificate makes {@code https} the default scheme. */
final class EndpointText implements ITypeConverter<URI> {
    private final String defaultScheme;

    EndpointText() {
        this(System.getenv());
    }

    EndpointText(Map<String, String> environment) {
        boolean hasTlsFiles = Stream.of("PARLEY_CA_FILE", "PARLEY_CERTIFICATE_FILE")
                .anyMatch(variable -> !environment.getOrDefault(variable, "").isEmpty());
        defaultScheme = hasTlsFiles ? "https" : "http";
    }

    @Override
    public URI convert(String text) {
        String address = text.strip();
        try {
            var url = new URI(address.contains("://") ? address : defaultScheme + "://" + address);
            if (url.getHost() == null || !String.valueOf(url.getScheme()).matches("(?i)https?")) {
                throw refusal(text);
            }
            return url;
        } catch (URISyntaxException malformed) {
            throw refusal(text);
        }
    }

    private static TypeConversionException refusal(String text) {
        return new TypeConversionException(
                "'" + text + "' is not an address such as 127.0.0.1:7070 or https://n1:7070");
    }
}
