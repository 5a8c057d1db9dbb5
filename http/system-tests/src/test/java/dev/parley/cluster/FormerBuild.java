package dev.parley.cluster;

import dev.parley.store.command.EntryCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Assertions;

/** This program as it was before a level of entries in the log: it neither reads nor announces that. */
final class FormerBuild {
    private static final Path SOURCES = Path.of("../../store/src/main/java/dev/parley/store");

    /** All that have the level compiled into them. */
    private static final List<String> CHANGED =
            List.of("command/EntryCodec.java", "replica/MemberRegistration.java", "replica/Applier.java");

    private FormerBuild() {}

    /**
     * @param level highest one that it reads
     * @return classes to go before those of this build
     */
    static Path compile(Path directory, int level) throws IOException {
        String newest = "int FORMAT_LEVEL = " + EntryCodec.FORMAT_LEVEL + ";";
        String former = "int FORMAT_LEVEL = " + level + ";";
        Path classes = Files.createDirectories(directory.resolve("classes"));
        List<String> arguments = new ArrayList<>(List.of(
                "-nowarn", "-proc:none", "-cp", System.getProperty("java.class.path"), "-d", classes.toString()));
        for (String name : CHANGED) {
            String source = Files.readString(SOURCES.resolve(name));
            Path copy = directory.resolve("sources").resolve(name);
            Files.createDirectories(copy.getParent());
            Files.writeString(copy, source.replace(newest, former));
            arguments.add(copy.toString());
        }
        Assertions.assertTrue(
                Files.readString(directory.resolve("sources/command/EntryCodec.java"))
                        .contains(former),
                "the newest level is not where it was");
        int exit = ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new));
        Assertions.assertEquals(0, exit);
        return classes;
    }
}
