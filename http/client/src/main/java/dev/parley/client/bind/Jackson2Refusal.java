package dev.parley.client.bind;

import java.lang.annotation.Annotation;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;

/**
 * Refuses a program's type that relies on Jackson 2, which is often on the class path too. Jackson 3 would ignore that version's {@code
 * JsonNaming} or {@code JsonSerialize}, and would store its {@code JsonNode} as a bean, so values would silently be wrong.
 */
final class Jackson2Refusal extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1;
    private static final String JACKSON_2 = "com.fasterxml.jackson.databind.";
    private static final String JACKSON_3 = "tools.jackson.databind.";

    @Override
    protected <A extends Annotation> @Nullable A _findAnnotation(Annotated element, Class<A> wanted) {
        if (element instanceof AnnotatedClass && element.getName().startsWith(JACKSON_2)) {
            throw new Refused(element.getName());
        }
        A found = super._findAnnotation(element, wanted);
        // A type that has the annotations of both versions is fine.
        if (found == null && wanted.getName().startsWith(JACKSON_3)) {
            String former = wanted.getName().replace(JACKSON_3, JACKSON_2);
            if (element.annotations()
                    .anyMatch(present -> present.annotationType().getName().equals(former))) {
                throw new Refused("@" + wanted.getSimpleName() + " on " + element.getName());
            }
        }
        return found;
    }

    /** Jackson passes its own exceptions on, whereas it would replace any other one with a general complaint about the type. */
    static final class Refused extends DatabindException {
        private static final long serialVersionUID = 1;

        private Refused(String subject) {
            super(subject + " belongs to Jackson 2; use the one of Jackson 3, below tools.jackson.databind");
        }
    }
}
