package dev.parley.http.audit;

import dev.parley.http.message.Percent;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a request does, in the words of the audit log. Every method of a route and every call of etcd's API declares one.
 *
 * <p>The phrase completes "the user tried to", as in {@code approve review <id>}, and {@link AuditOutcome} turns it into a sentence. A
 * placeholder names a path parameter, or is {@code <object>} or {@code <objects>}: the first or all of the names for which the request
 * needed a permission. A part in square brackets is left out if its placeholder is empty. A handler that learns more from the body says
 * so with {@link Trail#describe}.
 *
 * @param parameterNames the route's path parameters, in their order
 */
public record AuditAction(String phrase, List<String> parameterNames) {
    private static final Pattern PHRASE = Pattern.compile("[a-z]+ .+");
    private static final Pattern PLACEHOLDER = Pattern.compile("<([a-z]+)>");
    private static final Pattern PART = Pattern.compile("\\[([^<\\]]*)<([a-z]+)>([^\\]]*)]|<([a-z]+)>");

    public AuditAction {
        if (!PHRASE.matcher(phrase).matches()) {
            throw new IllegalArgumentException("\"" + phrase + "\" must be a verb in lower case and its object");
        }
        for (MatchResult found : PLACEHOLDER.matcher(phrase).results().toList()) {
            if (!parameterNames.contains(found.group(1)) && !found.group(1).matches("objects?")) {
                throw new IllegalArgumentException("\"" + phrase + "\" has the unknown placeholder " + found.group());
            }
        }
    }

    public static AuditAction of(String phrase) {
        return new AuditAction(phrase, List.of());
    }

    /**
     * @param arguments the path parameters, still percent-encoded
     * @param objects the permissions that the request needed
     */
    String fill(List<String> arguments, List<String> objects) {
        UnaryOperator<String> valueOf = name -> switch (name) {
            case "object" -> AuditText.list(AuditText.namesIn(objects).limit(1).toList());
            case "objects" -> AuditText.list(AuditText.namesIn(objects).toList());
            default -> AuditText.name(decode(arguments.get(parameterNames.indexOf(name))));
        };
        return PART.matcher(phrase).replaceAll(part -> Matcher.quoteReplacement(fill(part, valueOf)));
    }

    private static String fill(MatchResult part, UnaryOperator<String> valueOf) {
        if (part.group(4) != null) {
            return valueOf.apply(part.group(4));
        }
        String value = valueOf.apply(part.group(2));
        return value.isEmpty() ? "" : part.group(1) + value + part.group(3);
    }

    private static String decode(String raw) {
        return Percent.ofPath(raw)
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .orElse(raw);
    }
}
