package dev.parley.consistency.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The suite must find a store valid that is known to be correct, and that was written by others. */
class RealEtcdTest {
    private final StringWriter output = new StringWriter();

    @TempDir
    private Path directory;

    private int run(String arguments) {
        List<String> words = new ArrayList<>(List.of(arguments.split(" ")));
        words.add("--output=" + directory);
        PrintWriter writer = new PrintWriter(output);
        return Main.commandLine().setOut(writer).setErr(writer).execute(words.toArray(String[]::new));
    }

    @Test
    @Tag("extended")
    void etcdIsValidWhileItsMembersAreKilled() {
        int exitCode = run("run --etcd=etcd --api=etcd --workload=versioned-register --nemesis=kill --time=5s");
        assertEquals(Exit.VALID, exitCode, output::toString);
    }

    @Test
    void etcdDoesNotServeTheApiOfParley() {
        assertEquals(Exit.USAGE, run("run --etcd=etcd --workload=set"));
        assertEquals(Exit.USAGE, run("suite --quick --etcd=etcd --api=parley,etcd"));
        assertTrue(output.toString().contains("--etcd needs --api etcd"), output::toString);
    }
}
