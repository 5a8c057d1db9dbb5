package dev.parley.http.cli.node;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Reports the user's {@code -XX} options that this JVM does not know. The launcher tells the JVM to ignore such options, because some of
 * its own exist only on some systems, so a mistyped limit would otherwise go unnoticed.
 */
final class UnknownJvmOptions {
    private static final List<String> VARIABLES =
            List.of("PARLEY_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");
    private static final Pattern OPTION = Pattern.compile("(?<!\\S)-XX:[+-]?(\\w+)\\S*");

    /** These name files of options. The JVM obeys them, but does not list them among its options. */
    private static final Set<String> UNLISTED = Set.of("Flags", "VMOptionsFile");

    private UnknownJvmOptions() {}

    static void warn(Map<String, String> environment, PrintWriter err) {
        for (String variable : VARIABLES) {
            OPTION.matcher(environment.getOrDefault(variable, ""))
                    .results()
                    .filter(UnknownJvmOptions::wasIgnored)
                    .forEach(option -> err.println("parley: this JVM does not know the option " + option.group()
                            + " in " + variable + ", and ignores it; check its spelling"));
        }
    }

    /** A JVM that was started without the launcher never saw {@code PARLEY_JAVA_OPTIONS}. */
    private static boolean wasIgnored(MatchResult option) {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().contains(option.group())
                && !isKnown(option.group(1));
    }

    static boolean isKnown(String name) {
        HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        try {
            return UNLISTED.contains(name) || jvm.getVMOption(name) != null;
        } catch (IllegalArgumentException unknown) {
            return false;
        }
    }
}
