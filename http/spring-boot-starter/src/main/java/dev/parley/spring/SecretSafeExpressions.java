package dev.parley.spring;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanExpressionException;
import org.springframework.beans.factory.config.BeanExpressionContext;
import org.springframework.beans.factory.config.BeanExpressionResolver;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;

/**
 * Keeps secrets from being evaluated. Spring replaces the placeholders of {@code @Value} first and then parses the result, so this resolver
 * finds the secrets in that result and escapes them. A secret that the annotation puts into an expression without quotes, such as a number,
 * is meant as code and stays as it is.
 */
record SecretSafeExpressions(BeanExpressionResolver delegate, LayerSources sources, Environment environment)
        implements BeanExpressionResolver {
    private static final String OPENING = "#{";
    private static final String ESCAPED_OPENING = "#{'#'}{";

    @Override
    public @Nullable Object evaluate(@Nullable String text, BeanExpressionContext context) {
        return text == null
                ? null
                : evaluate(text, context, sources.get().secrets(), environment::resolveRequiredPlaceholders);
    }

    /** Evaluates the text of an annotation as Spring would with these values. */
    static @Nullable Object evaluate(String text, EnvironmentSnapshot values, ConfigurableListableBeanFactory factory) {
        String resolved = values.resolve(text);
        var context = new BeanExpressionContext(factory, null);
        BeanExpressionResolver expressions = factory.getBeanExpressionResolver();
        if (expressions instanceof SecretSafeExpressions safe) {
            return safe.evaluate(resolved, context, values.secrets(), values::resolve);
        }
        return expressions == null ? resolved : expressions.evaluate(resolved, context);
    }

    private @Nullable Object evaluate(
            String text, BeanExpressionContext context, Set<String> secrets, UnaryOperator<String> placeholders) {
        if (!text.contains(OPENING)) {
            return delegate.evaluate(text, context);
        }
        List<String> contained = secrets.stream()
                .map(secret -> resolve(secret, placeholders))
                .filter(secret -> !secret.isEmpty() && text.contains(secret))
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
        try {
            return delegate.evaluate(escape(text, contained), context);
        } catch (BeanExpressionException failure) {
            throw contained.isEmpty()
                    ? failure
                    : new BeanExpressionException(
                            "An expression failed; the cause is withheld because it contains a secret");
        }
    }

    private static String resolve(String secret, UnaryOperator<String> placeholders) {
        try {
            return placeholders.apply(secret);
        } catch (IllegalArgumentException unresolvable) {
            return secret;
        }
    }

    /** @param secrets longest first */
    private static String escape(String text, List<String> secrets) {
        var escaped = new StringBuilder();
        int depth = 0;
        String quote = "";
        int position = 0;
        while (position < text.length()) {
            boolean isCode = depth > 0 && quote.isEmpty();
            String special = depth == 0 ? OPENING : quote;
            String secret = isCode ? "" : secretAt(text, position, secrets, special);
            if (!secret.isEmpty()) {
                escaped.append(secret.replace(special, depth == 0 ? ESCAPED_OPENING : quote + quote));
                position += secret.length();
                continue;
            }
            char next = text.charAt(position);
            if (isCode && (next == '\'' || next == '"')) {
                quote = String.valueOf(next);
            } else if (quote.indexOf(next) == 0) {
                quote = "";
            } else if (next == '{' && (isCode || (depth == 0 && text.startsWith(OPENING, position - 1)))) {
                depth++;
            } else if (next == '}' && isCode) {
                depth--;
            }
            escaped.append(next);
            position++;
        }
        return escaped.toString();
    }

    private static String secretAt(String text, int position, List<String> secrets, String special) {
        return secrets.stream()
                .filter(secret -> text.startsWith(secret, position) && secret.contains(special))
                .findFirst()
                .orElse("");
    }
}
