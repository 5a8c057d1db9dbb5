package dev.parley.http.api.openapi;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What an example of a request gives for its parameters.
 *
 * @param path by the names in the path of the description
 * @param query by name
 */
record ExampleTarget(Map<String, String> path, Map<String, String> query) {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z]+)}");

    /** @param target with its query */
    static ExampleTarget of(String path, String target) {
        String[] parts = target.split("\\?", 2);
        String literals = "\\Q" + PLACEHOLDER.matcher(path).replaceAll("\\\\E(?<$1>.+)\\\\Q") + "\\E";
        Matcher example = Pattern.compile(literals).matcher(parts[0]);
        if (!example.matches()) {
            throw new IllegalStateException(target + " is not an example of " + path);
        }
        Map<String, String> ofPath = new HashMap<>();
        PLACEHOLDER.matcher(path).results().forEach(name -> ofPath.put(name.group(1), example.group(name.group(1))));
        Map<String, String> ofQuery = new HashMap<>();
        if (parts.length > 1) {
            for (String parameter : parts[1].split("&")) {
                String[] nameAndValue = parameter.split("=", 2);
                ofQuery.put(nameAndValue[0], URLDecoder.decode(nameAndValue[1], StandardCharsets.UTF_8));
            }
        }
        return new ExampleTarget(ofPath, ofQuery);
    }
}
