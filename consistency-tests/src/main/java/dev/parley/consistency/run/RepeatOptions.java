package dev.parley.consistency.run;

import dev.parley.consistency.cluster.NodeBuild;
import java.nio.file.Path;

/** Formats the options of the command that repeats a run, so that a shell reads them as they were given. Each begins with a space. */
public final class RepeatOptions {
    private RepeatOptions() {}

    /** Returns the launcher as the user has called it, so that the command works in the same directory. */
    public static String launcher() {
        return argument(System.getProperty("parley.launcher", "./parley")).strip();
    }

    /** Returns the options that select a build, unless it is the default one. */
    public static String ofBuild(String image, Path jar) {
        return unlessDefault("--image", image, NodeBuild.IMAGE)
                + unlessDefault(
                        "--jar", jar.toAbsolutePath(), Path.of(NodeBuild.JAR).toAbsolutePath());
    }

    public static <T> String unlessDefault(String option, T value, T defaultValue) {
        return value.equals(defaultValue) ? "" : " " + option + argument(value.toString());
    }

    public static String argument(String text) {
        return text.matches("[\\w@%+=:,./-]+") ? " " + text : " '" + text.replace("'", "'\\''") + "'";
    }
}
