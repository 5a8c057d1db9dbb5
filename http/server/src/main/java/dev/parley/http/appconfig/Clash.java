package dev.parley.http.appconfig;

/** Two definitions with different names that some forms cannot keep apart, so that the forms disagree about one of them. */
record Clash(Kind kind, Property.Source stronger, Property.Source weaker) {
    enum Kind {
        SHAPE,
        VARIABLE,
        SPRING_PROPERTY
    }

    /** Names paths, never values. */
    String sentence() {
        String first = stronger.location();
        String second = weaker.location();
        if (stronger.rank() == weaker.rank()) {
            return first + " and " + second + " have different values, but map to the same "
                    + (kind == Kind.VARIABLE ? "upper-case environment variable." : "Spring property.");
        }
        return first + " overrides " + second
                + switch (kind) {
                    case SHAPE -> " in JSON and YAML trees; flat formats keep both.";
                    case VARIABLE -> " as an environment variable; JSON and YAML keep both.";
                    case SPRING_PROPERTY -> " for Spring and in properties files; JSON and YAML keep both.";
                };
    }
}
