package dev.parley.http.node.directory;

import dev.parley.coordination.gossip.PeerAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The last known members, over restarts: a line {@code <node> <url>} for each. */
public final class MemberFile {
    private final Path file;
    private final Path formerFile;

    /** @param directory made when it is not there */
    public MemberFile(Path directory) {
        try {
            Files.createDirectories(directory);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        this.file = directory.resolve("members");
        this.formerFile = directory.resolve("former-members");
    }

    /** Empty at the first start. */
    public List<PeerAddress> read() {
        return read(file);
    }

    /** Also returns the members that the last recovery has removed. */
    public List<PeerAddress> readWithFormer() {
        return Stream.concat(read(file).stream(), read(formerFile).stream()).toList();
    }

    /**
     * Turns all members into former members. A recovered node must not gossip with them: if it is a copy, they would take it for a restart
     * of the original. May be repeated after a crash.
     */
    void retireAll() {
        List<PeerAddress> members = read();
        if (!members.isEmpty()) {
            write(formerFile, members);
            write(List.of());
        }
    }

    /** A copy has nothing to do with the members of the original, which may keep running. */
    void forgetAll() {
        write(formerFile, List.of());
        write(List.of());
    }

    private static List<PeerAddress> read(Path file) {
        try {
            return Files.exists(file)
                    ? Files.readAllLines(file).stream()
                            .map(line -> line.split(" ", 2))
                            .filter(parts -> parts.length == 2)
                            .map(parts -> new PeerAddress(parts[0], parts[1]))
                            .toList()
                    : List.of();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    public void write(List<PeerAddress> members) {
        write(file, members);
    }

    private static void write(Path file, List<PeerAddress> members) {
        NodeIdentity.replace(
                file,
                members.stream()
                        .map(member -> member.node() + " " + member.url() + "\n")
                        .collect(Collectors.joining()));
    }
}
