package dev.parley.store.config;

import java.util.Locale;

/** Normalizes a dotted name in the ways in which programs do. Two names with the same normal form are one setting for such a program. */
public final class Spellings {
    private Spellings() {}

    /** Spring ignores letter case, dashes and underscores, except between brackets. */
    public static String relaxed(String name) {
        StringBuilder relaxed = new StringBuilder(name.length());
        boolean inBrackets = false;
        for (int i = 0; i < name.length(); i++) {
            char character = name.charAt(i);
            inBrackets = character == '[' || (inBrackets && character != ']');
            if (inBrackets) {
                relaxed.append(character);
            } else if (character != '-' && character != '_') {
                relaxed.append(Character.toLowerCase(character));
            }
        }
        return relaxed.toString();
    }

    /** The environment variable for a name: {@code hosts[0].port} becomes {@code HOSTS_0_PORT}. */
    public static String variable(String name) {
        String capitals = name.toUpperCase(Locale.ROOT);
        StringBuilder variable = new StringBuilder(capitals.length());
        for (int i = 0; i < capitals.length(); i = capitals.offsetByCodePoints(i, 1)) {
            char character = capitals.charAt(i);
            if ((character >= 'A' && character <= 'Z') || (character >= '0' && character <= '9')) {
                variable.append(character);
            } else if (character != ']') {
                variable.append('_');
            }
        }
        return variable.isEmpty() || Character.isDigit(variable.charAt(0)) ? "_" + variable : variable.toString();
    }
}
