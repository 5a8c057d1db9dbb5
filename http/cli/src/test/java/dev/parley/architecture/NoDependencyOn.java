package dev.parley.architecture;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * Finds dependencies on forbidden classes, and judges each target class once. ArchUnit's {@code dependOnClassesThat} matches its patterns
 * and creates an event for every single dependency, which is too slow for a code base of this size.
 */
final class NoDependencyOn extends ArchCondition<JavaClass> {
    private final DescribedPredicate<? super JavaClass> forbidden;
    private final Map<JavaClass, Boolean> verdicts = new IdentityHashMap<>();

    NoDependencyOn(DescribedPredicate<? super JavaClass> forbidden) {
        super("depend on no classes that %s", forbidden.getDescription());
        this.forbidden = forbidden;
    }

    @Override
    public void check(JavaClass type, ConditionEvents events) {
        for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
            if (verdicts.computeIfAbsent(dependency.getTargetClass(), forbidden::test)) {
                events.add(SimpleConditionEvent.violated(dependency, dependency.getDescription()));
            }
        }
    }
}
