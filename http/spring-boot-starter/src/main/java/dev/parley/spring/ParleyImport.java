package dev.parley.spring;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.config.ConfigData;
import org.springframework.boot.context.config.ConfigDataLoader;
import org.springframework.boot.context.config.ConfigDataLoaderContext;
import org.springframework.boot.context.config.ConfigDataLocation;
import org.springframework.boot.context.config.ConfigDataLocationResolver;
import org.springframework.boot.context.config.ConfigDataLocationResolverContext;
import org.springframework.boot.context.config.ConfigDataResource;
import org.springframework.boot.context.config.Profiles;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;

/**
 * Handles {@code spring.config.import=parley:} by marking where the layers rank among the service's own files. {@link ParleyBootstrap} reads
 * the values later, when the profiles and the starter's own settings are final.
 */
final class ParleyImport
        implements ConfigDataLocationResolver<ParleyImport.Position>, ConfigDataLoader<ParleyImport.Position> {
    /** The name of the marker for the base layers. */
    static final String BASE = "parley-import";

    /** The name of the marker for the profiles' layers. */
    static final String PROFILES = "parley-import-profiles";

    private static final String PREFIX = "parley:";

    static boolean isPresent(ConfigurableEnvironment environment) {
        return environment.getPropertySources().contains(BASE);
    }

    static boolean isOptional(ConfigurableEnvironment environment) {
        PropertySource<?> marker = environment.getPropertySources().get(BASE);
        return marker != null && marker.getSource() instanceof Position position && position.isOptionalImport;
    }

    @Override
    public boolean isResolvable(ConfigDataLocationResolverContext context, ConfigDataLocation location) {
        return location.hasPrefix(PREFIX);
    }

    @Override
    public List<Position> resolve(ConfigDataLocationResolverContext context, ConfigDataLocation location) {
        if (!location.getNonPrefixedValue(PREFIX).isBlank()) {
            throw new IllegalArgumentException("spring.config.import: nothing may follow 'parley:'. Name the nodes in"
                    + " parley.endpoint, and the service in spring.application.name.");
        }
        return List.of(new Position(BASE, location.isOptional()));
    }

    @Override
    public List<Position> resolveProfileSpecific(
            ConfigDataLocationResolverContext context, ConfigDataLocation location, Profiles profiles) {
        return List.of(new Position(PROFILES, location.isOptional()));
    }

    @Override
    public ConfigData load(ConfigDataLoaderContext context, Position position) {
        List<Marker> marker = List.of(new Marker(position));
        return position.name.equals(BASE)
                ? new ConfigData(marker)
                : new ConfigData(marker, ConfigData.Option.PROFILE_SPECIFIC);
    }

    static final class Position extends ConfigDataResource {
        private final String name;
        private final boolean isOptionalImport;

        Position(String name, boolean isOptionalImport) {
            this.name = name;
            this.isOptionalImport = isOptionalImport;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Position position && position.name.equals(name);
        }

        @Override
        public int hashCode() {
            return name.hashCode();
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private static final class Marker extends EnumerablePropertySource<Position> {
        Marker(Position position) {
            super(position.name, position);
        }

        @Override
        public String[] getPropertyNames() {
            return new String[0];
        }

        @Override
        public @Nullable Object getProperty(String property) {
            return null;
        }
    }
}
