package dev.parley.spring;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;

/** A {@code @Scheduled} annotation. Spring reads its placeholders only at the start, where a bad value would be fatal. */
record ScheduledMethod(DefinedBean bean, Method method, Scheduled annotation) implements PropertyConsumer {
    static List<ScheduledMethod> of(DefinedBean bean) {
        return bean.methods().stream()
                .flatMap(method -> JobSchedule.annotations(method).stream()
                        .map(annotation -> new ScheduledMethod(bean, method, annotation)))
                .toList();
    }

    private String text() {
        return String.join(
                " ",
                annotation.cron(),
                annotation.zone(),
                annotation.fixedRateString(),
                annotation.fixedDelayString(),
                annotation.initialDelayString());
    }

    @Override
    public boolean isExpression(EnvironmentSnapshot values) {
        return values.hasExpression(text());
    }

    @Override
    public List<ConfigurationPropertyName> affectedBy(EnvironmentDiff diff) {
        return diff.referencedBy(text());
    }

    @Override
    public void check(EnvironmentDiff diff, CheckFindings findings) {
        try {
            JobSchedule schedule = JobSchedule.of(
                    annotation,
                    text -> Objects.toString(SecretSafeExpressions.evaluate(text, diff.after(), bean.factory()), ""));
            if (AnnotatedElementUtils.hasAnnotation(method, RunOnce.class)) {
                schedule.requireShareable();
            }
        } catch (RuntimeException invalid) {
            findings.add(
                    affectedBy(diff),
                    "is not a valid schedule for " + bean.type().getSimpleName() + "." + method.getName());
        }
    }

    @Override
    public List<ConfigurationPropertyName> refresh(EnvironmentDiff diff, UndoLog undo) {
        return affectedBy(diff);
    }
}
