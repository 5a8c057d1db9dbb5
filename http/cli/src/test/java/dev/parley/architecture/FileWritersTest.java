package dev.parley.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.parley.store.disk.DiskCalls;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keeps {@code file-writers.txt} complete, so that nobody adds a write to the node without deciding what a stall of that write blocks. */
@Tag("slow")
final class FileWritersTest {
    private static final Pattern WRITES = Pattern.compile(String.join(
            "|",
            "java\\.nio\\.file\\.Files\\.(write|create|delete|move|copy|newOutputStream|newBufferedWriter|set).*",
            "java\\.nio\\.file\\.attribute\\.PosixFileAttributeView\\.set.*",
            "java\\.nio\\.file\\.StandardOpenOption\\.(WRITE|APPEND|CREATE.*)",
            "java\\.nio\\.channels\\.FileChannel\\.(write|force|truncate|transferFrom)",
            "java\\.nio\\.channels\\.Channels\\.new(OutputStream|Writer)",
            "java\\.io\\.(FileOutputStream|FileWriter)\\..*",
            "java\\.io\\.RandomAccessFile\\.(write.*|setLength)",
            "java\\.io\\.File\\.(delete|renameTo|mkdirs?|createNewFile)",
            "java\\.lang\\.System\\.(out|err)",
            "java\\.lang\\.Throwable\\.printStackTrace",
            "org\\.apache\\.zookeeper\\.server\\.PurgeTxnLog\\..*",
            "dev\\.parley\\.store\\.storage\\.DurableDirectories\\.rename.*",
            "dev\\.parley\\.store\\.disk\\.DiskCalls\\.(call|write|sync)"));

    private static JavaClasses node;
    private static Map<String, String> listed;

    @BeforeAll
    static void read() throws IOException {
        node = new ClassFileImporter()
                .withImportOption(ArchitectureTest::isProduction)
                .withImportOption(location -> !location.contains("dev/parley/http/cli/"))
                .importPackages("dev.parley.store", "dev.parley.coordination", "dev.parley.http");
        try (InputStream list = FileWritersTest.class.getResourceAsStream("/file-writers.txt")) {
            listed = new String(list.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split(" +", 3))
                    .collect(Collectors.toMap(fields -> fields[0], fields -> fields[1], (a, b) -> a, TreeMap::new));
        }
    }

    private static Set<String> classesWith(Predicate<JavaAccess<?>> access) {
        return node.stream()
                .filter(type -> !type.getPackageName().equals(DiskCalls.class.getPackageName()))
                .filter(type -> type.getAccessesFromSelf().stream().anyMatch(access))
                .map(JavaClass::getName)
                .map(name -> name.replaceAll(".*\\.|\\$.*", ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void everyClassOfTheNodeThatWritesFilesIsListed() {
        Set<String> writers =
                classesWith(access -> WRITES.matcher(access.getTargetOwner().getName() + "." + access.getName())
                        .matches());
        assertEquals(listed.keySet(), writers, "update file-writers.txt, whose first lines explain the rules");
    }

    @Test
    void theClassesThatAreListedAsWrappedUseDiskCalls() {
        Set<String> wrapped = new TreeSet<>(listed.keySet());
        wrapped.removeIf(name -> !listed.get(name).equals("wrapped"));
        assertEquals(
                wrapped,
                classesWith(access -> access.getTargetOwner().isEquivalentTo(DiskCalls.class)
                        && Set.of("call", "write", "sync").contains(access.getName())));
    }
}
