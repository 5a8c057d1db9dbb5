package dev.parley.coordination.config.layer;

/** Two definitions with different names that some forms cannot keep apart, so that the forms disagree about one of them. */
record Clash(Kind kind, Property.Source stronger, Property.Source weaker) {
    enum Kind {
        SHAPE,
        VARIABLE,
        SPRING_PROPERTY,
        NUMBER_KEY
    }

    /** Names paths, never values. */
    String sentence() {
        String first = stronger.location();
        String second = weaker.location();
        boolean isSameLayer = stronger.rank() == weaker.rank();
        if (isSameLayer && kind != Kind.NUMBER_KEY) {
            return first + " and " + second + " have different values, but map to the same "
                    + (kind == Kind.VARIABLE ? "upper-case environment variable." : "Spring property.");
        }
        String overrides = first + " overrides " + second;
        return switch (kind) {
            case SHAPE -> overrides + " in JSON and YAML trees; flat formats keep both.";
            case VARIABLE -> overrides + " as an environment variable; JSON and YAML keep both.";
            case SPRING_PROPERTY -> overrides + " for Spring and in properties files; JSON and YAML keep both.";
            case NUMBER_KEY ->
                NumberKeys.WARNING_START + first + " and " + second + " as one setting, and may take either value"
                        + (isSameLayer ? "." : " from the forms properties and yaml, which keep both.");
        };
    }
}
