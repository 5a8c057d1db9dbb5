import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;

/**
 * Converts picocli's classes in the shaded jar from the format of Java 5 to that of Java 8. Their instructions stay the same.
 *
 * <p>The JVM's start-up cache only holds classes that have stack map frames, which came with Java 6. Without this step, every command would
 * unpack, parse and verify picocli again.
 *
 * <p>Usage: {@code java -cp JAR UpgradePicocli.java JAR}. The jar itself provides ASM, and the types that the frames refer to.
 */
final class UpgradePicocli {
    public static void main(String[] arguments) throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(Path.of(arguments[0]));
                Stream<Path> files = Files.list(jar.getPath("picocli"))) {
            for (Path file : files.toList()) {
                // Keeping the time keeps the jar reproducible.
                FileTime time = Files.getLastModifiedTime(file);
                Files.write(file, upgrade(Files.readAllBytes(file)));
                Files.getFileAttributeView(file, BasicFileAttributeView.class).setTimes(time, time, time);
            }
        }
    }

    private static byte[] upgrade(byte[] classFile) {
        var writer = new ClassWriter(ClassWriter.COMPUTE_FRAMES);
        var upgrader = new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public void visit(int version, int access, String name, String signature, String parent, String[] types) {
                super.visit(Math.max(version, Opcodes.V1_8), access, name, signature, parent, types);
            }
        };
        new ClassReader(classFile).accept(upgrader, 0);
        return writer.toByteArray();
    }
}
