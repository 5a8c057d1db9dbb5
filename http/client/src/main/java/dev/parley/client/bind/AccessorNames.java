package dev.parley.client.bind;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.AccessorNamingStrategy;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.introspect.DefaultAccessorNamingStrategy;

/**
 * Derives the names under which a program's getters are stored: {@code getURL} gives {@code url}, and {@code getxAxis} gives {@code xAxis}.
 * Jackson's defaults would give {@code URL}, which the readers of the stored values do not know, and would drop the second value.
 */
final class AccessorNames extends AccessorNamingStrategy.Provider {
    private static final long serialVersionUID = 1;
    private static final AccessorNamingStrategy.Provider DEFAULT =
            new DefaultAccessorNamingStrategy.Provider().withFirstCharAcceptance(true, true);

    @Override
    public AccessorNamingStrategy forPOJO(MapperConfig<?> config, AnnotatedClass type) {
        return new LowerCaseStart(DEFAULT.forPOJO(config, type));
    }

    @Override
    public AccessorNamingStrategy forBuilder(MapperConfig<?> config, AnnotatedClass builder, BeanDescription built) {
        return new LowerCaseStart(DEFAULT.forBuilder(config, builder, built));
    }

    @Override
    public AccessorNamingStrategy forRecord(MapperConfig<?> config, AnnotatedClass type) {
        return new LowerCaseStart(DEFAULT.forRecord(config, type));
    }

    private static final class LowerCaseStart extends AccessorNamingStrategy {
        private final AccessorNamingStrategy standard;

        LowerCaseStart(AccessorNamingStrategy standard) {
            this.standard = standard;
        }

        @Override
        public @Nullable String findNameForIsGetter(AnnotatedMethod method, String name) {
            return lowered(standard.findNameForIsGetter(method, name), name);
        }

        @Override
        public @Nullable String findNameForRegularGetter(AnnotatedMethod method, String name) {
            return lowered(standard.findNameForRegularGetter(method, name), name);
        }

        @Override
        public @Nullable String findNameForMutator(AnnotatedMethod method, String name) {
            return lowered(standard.findNameForMutator(method, name), name);
        }

        @Override
        public String modifyFieldName(AnnotatedField field, String name) {
            return name;
        }

        private static @Nullable String lowered(@Nullable String property, String method) {
            // A record's component has no prefix, and keeps its name.
            if (property == null || property.equals(method)) {
                return property;
            }
            char[] letters = property.toCharArray();
            for (int i = 0; i < letters.length && Character.isUpperCase(letters[i]); i++) {
                letters[i] = Character.toLowerCase(letters[i]);
            }
            return new String(letters);
        }
    }
}
