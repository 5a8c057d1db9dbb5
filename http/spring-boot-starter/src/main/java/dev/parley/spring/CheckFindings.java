package dev.parley.spring;

import dev.parley.client.bind.UnbindableValue;
import dev.parley.client.config.RejectionReasons;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.beans.TypeMismatchException;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.bind.validation.BindValidationException;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.convert.ConversionException;
import org.springframework.util.StringUtils;
import org.springframework.validation.FieldError;
import org.springframework.validation.ObjectError;

/**
 * Collects the reasons against a change. Spring's own messages quote the value, so they are never used. Messages from the service's code are
 * used unless they may contain a secret.
 */
final class CheckFindings {
    private final RejectionReasons reasons;
    private final Set<String> findings = new TreeSet<>();

    CheckFindings(RejectionReasons reasons) {
        this.reasons = reasons;
    }

    /** @param problem must not quote a value */
    void add(List<ConfigurationPropertyName> names, String problem) {
        findings.add(StringUtils.collectionToDelimitedString(names, ", ") + ": " + problem);
    }

    void add(BindException failure) {
        List<ConfigurationPropertyName> names = List.of(failure.getName());
        if (failure.getCause() instanceof BindValidationException invalid) {
            invalid.getValidationErrors()
                    .forEach(error -> add(invalid.getValidationErrors().getName(), error));
        } else if (failure.getCause() instanceof UnboundConfigurationPropertiesException unbound) {
            unbound.getUnboundProperties()
                    .forEach(property -> add(List.of(property.getName()), "is unknown, or follows a gap in its list"));
        } else if (failure.getCause() instanceof ConversionException) {
            add(names, "cannot be converted to " + failure.getTarget().getType());
        } else {
            add(names, reasons.of(NestedExceptionUtils.getMostSpecificCause(failure)));
        }
    }

    void add(ConfigurationPropertyName prefix, ObjectError error) {
        String field = error instanceof FieldError invalid
                ? "." + DataObjectPropertyName.toDashedForm(invalid.getField())
                : "";
        String message = error.getDefaultMessage() != null ? error.getDefaultMessage() : error.getCode();
        findings.add(prefix + field + ": " + reasons.of(new IllegalArgumentException(message)));
    }

    /** Describes a failed start by the same rules. */
    String explain(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof BindException unbindable) {
                add(unbindable);
                return String.join("; ", findings);
            }
            if (cause instanceof TypeMismatchException unfit) {
                return "a value cannot be converted to " + unfit.getRequiredType();
            }
        }
        return reasons.of(NestedExceptionUtils.getMostSpecificCause(failure));
    }

    void throwIfAny() {
        if (!findings.isEmpty()) {
            throw new UnbindableValue("", String.join("; ", findings));
        }
    }
}
