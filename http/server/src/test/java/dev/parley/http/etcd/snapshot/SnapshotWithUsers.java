package dev.parley.http.etcd.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Writes an etcd snapshot that has one user, one role and no keys. Parley's own snapshots never have users. */
public final class SnapshotWithUsers {
    private SnapshotWithUsers() {}

    public static void write(Path file, String user, String role) throws IOException, NoSuchAlgorithmException {
        try (FileChannel out = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            var writer = new BoltWriter(out);
            addBucket(writer, "authRoles", role);
            addBucket(writer, "authUsers", user);
            writer.finish();
        }
        byte[] checksum = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
        Files.write(file, checksum, StandardOpenOption.APPEND);
    }

    private static void addBucket(BoltWriter writer, String bucket, String name) throws IOException {
        BoltTree tree = writer.bucket(bucket);
        tree.add(name.getBytes(UTF_8), new byte[1]);
        tree.finish();
    }
}
