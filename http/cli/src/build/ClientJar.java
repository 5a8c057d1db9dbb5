import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/**
 * Makes the client's jar from the shaded jar, by copying the classes that {@code Main} can reach without passing through a server command.
 * It fails if one of these classes refers to a server command or library, so no command can miss a class at run time.
 *
 * <p>Usage: {@code java -cp JAR ClientJar.java JAR CLIENT_JAR}. The jar itself provides ASM.
 */
final class ClientJar {
    private static final String CLI = "dev/parley/http/cli/";

    /** {@code CommandTree} replaces the commands in these packages and classes with {@code AbsentCommand}. */
    private static final List<String> SERVER_COMMANDS = List.of(
            CLI + "node/",
            CLI + "backup/",
            CLI + "bench/",
            CLI + "cert/CertCommands",
            CLI + "doctor/",
            CLI + "moving/",
            CLI + "training/",
            CLI + "access/UserCommands$Admin");

    /** These libraries load some of their classes by name, so they are copied whole. */
    private static final List<String> WHOLE = List.of(
            "picocli/",
            "com/fasterxml/jackson/annotation/",
            "tools/jackson/core/",
            "tools/jackson/databind/");

    /** Of these, only the reachable classes are copied. */
    private static final List<String> IN_PART = List.of(
            "dev/parley/",
            "com/google/common/",
            "com/google/errorprone/",
            "com/google/j2objc/",
            "com/nimbusds/",
            "org/bouncycastle/",
            "org/jspecify/",
            "org/tomlj/",
            "org/yaml/");

    private static final List<String> METADATA =
            List.of("META-INF/MANIFEST.MF", "META-INF/LICENSE", "META-INF/NOTICE", "META-INF/third-party/");

    private final ZipFile jar;

    /** Each reached class, and the class through which it was reached. */
    private final Map<String, String> referrers = new HashMap<>();

    private ClientJar(ZipFile jar) {
        this.jar = jar;
    }

    public static void main(String[] arguments) throws IOException {
        try (var jar = new ZipFile(arguments[0])) {
            var client = new ClientJar(jar);
            client.reachFrom(CLI + "Main");
            client.write(Path.of(arguments[1]));
        }
    }

    private void reachFrom(String main) throws IOException {
        referrers.put(main, "");
        Queue<String> pending = new ArrayDeque<>(List.of(main));
        while (!pending.isEmpty()) {
            String user = pending.remove();
            for (String used : references(user)) {
                boolean isServerCommand = startsWithAny(used, SERVER_COMMANDS);
                if (referrers.containsKey(used)
                        || jar.getEntry(used + ".class") == null
                        || startsWithAny(used, WHOLE)
                        || (isServerCommand && user.equals(CLI + "CommandTree"))) {
                    continue;
                }
                if (isServerCommand || !startsWithAny(used, IN_PART)) {
                    throw new IllegalStateException("the client's jar must not need " + used + chainTo(user));
                }
                referrers.put(used, user);
                pending.add(used);
            }
        }
    }

    private String chainTo(String type) {
        return type.isEmpty() ? "" : "\n  used by " + type + chainTo(referrers.get(type));
    }

    /** A class lists its nested classes even if it never uses them, so those lists do not count. */
    private Set<String> references(String type) throws IOException {
        Set<String> found = new TreeSet<>();
        var collector = new Remapper(Opcodes.ASM9) {
            @Override
            public String map(String name) {
                found.add(name);
                return name;
            }
        };
        var visitor = new ClassRemapper(new ClassWriter(0), collector) {
            @Override
            public void visitInnerClass(String name, String outerName, String innerName, int access) {}

            @Override
            public void visitNestMember(String name) {}
        };
        new ClassReader(jar.getInputStream(jar.getEntry(type + ".class"))).accept(visitor, ClassReader.SKIP_DEBUG);
        return found;
    }

    private void write(Path target) throws IOException {
        Set<String> packages = referrers.keySet().stream().map(ClientJar::directory).collect(Collectors.toSet());
        try (var out = new ZipOutputStream(Files.newOutputStream(target))) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                if (!entry.isDirectory() && isNeeded(entry.getName(), packages)) {
                    var copy = new ZipEntry(entry.getName());
                    copy.setTimeLocal(entry.getTimeLocal());
                    out.putNextEntry(copy);
                    jar.getInputStream(entry).transferTo(out);
                }
            }
        }
    }

    private boolean isNeeded(String entry, Set<String> packages) {
        String name = entry.replaceFirst("^META-INF/versions/\\d+/", "");
        if (startsWithAny(name, WHOLE) || startsWithAny(name, METADATA)) {
            return true;
        }
        return name.endsWith(".class")
                ? referrers.containsKey(name.substring(0, name.length() - ".class".length()))
                : packages.contains(directory(name));
    }

    private static String directory(String name) {
        return name.substring(0, name.lastIndexOf('/') + 1);
    }

    private static boolean startsWithAny(String name, List<String> prefixes) {
        return prefixes.stream().anyMatch(name::startsWith);
    }
}
