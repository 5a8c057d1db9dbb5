package dev.parley.manual;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.ParleyProcess;
import dev.parley.http.TestPorts;
import dev.parley.manual.ManualPage.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Types what the manual shows and compares what comes. Each page has nodes of its own and is typed from top to bottom, since
 * users paste it like that.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ManualExamples {
    /** How many pages run at the same time. The number is low because the examples use the default timeouts. */
    private static final int AT_ONCE = 3;

    private final ExecutorService typists = Executors.newFixedThreadPool(AT_ONCE);

    @TempDir
    static Path directory;

    private final BlockingQueue<Integer> ports = new LinkedBlockingQueue<>();

    /** @param page the path of a page, from the root of the repository */
    abstract boolean includes(String page);

    @AfterAll
    void stop() {
        typists.shutdownNow();
    }

    @TestFactory
    Stream<DynamicTest> whatThePagesShowIsWhatHappens() throws IOException {
        int first = TestPorts.free(AT_ONCE * ManualShell.PORTS);
        IntStream.range(0, AT_ONCE).forEach(typist -> ports.add(first + typist * ManualShell.PORTS));
        // The longest first, so that none is still typed when the others are done.
        List<ManualPage> pages = ManualPage.all().stream()
                .filter(page -> includes(page.name()))
                .sorted(Comparator.comparingLong(ManualPage::programs).reversed())
                .toList();
        assertFalse(pages.isEmpty());
        return pages.stream()
                .map(page -> {
                    Future<?> typed = typists.submit(() -> type(page));
                    return DynamicTest.dynamicTest(page.name(), typed::get);
                })
                .toList()
                .stream();
    }

    private static List<String> outputOf(Step step, ManualShell shell) throws InterruptedException {
        long deadline = System.nanoTime() + ParleyProcess.PATIENCE.toNanos();
        List<String> output = shell.run(step);
        while (step.isPatient() && !step.matches(output) && System.nanoTime() < deadline) {
            output = shell.run(step);
        }
        return output;
    }

    private Void type(ManualPage page) throws Exception {
        int port = ports.take();
        Map<ManualSetup, ManualShell> shells = new EnumMap<>(ManualSetup.class);
        try {
            for (Step step : page.steps()) {
                ManualSetup setup = step.setup();
                if (!shells.containsKey(setup)) {
                    Path place = directory.resolve(page.name()).resolve(setup.name());
                    shells.put(setup, new ManualShell(setup, place, port));
                }
                List<String> output = outputOf(step, shells.get(setup));
                assertTrue(
                        step.matches(output),
                        () -> page.name() + ":" + step.firstDifference(output) + ": " + step.command() + "\nanswered\n"
                                + String.join("\n", output) + "\nand the page says\n"
                                + String.join("\n", step.expected()));
            }
            return null;
        } finally {
            shells.values().forEach(ManualShell::close);
            ports.add(port);
        }
    }
}
