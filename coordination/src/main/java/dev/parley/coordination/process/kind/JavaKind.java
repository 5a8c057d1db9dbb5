package dev.parley.coordination.process.kind;

import dev.parley.coordination.process.Assignment;
import dev.parley.coordination.process.Effects;
import dev.parley.coordination.process.Kind;
import dev.parley.coordination.process.Kinds;
import dev.parley.coordination.process.RunningProcess;
import java.util.List;
import java.util.Objects;

/** Runs what a {@link ProcessFactory} makes. */
final class JavaKind implements Kind {
    private final ProcessFactory factory;
    private final String name;

    JavaKind(ProcessFactory factory) {
        this.factory = factory;
        this.name = Objects.requireNonNull(factory.kind(), "kind() returned null");
    }

    /** A cron job only waits for a program or a service. */
    @Override
    public boolean runsInNode() {
        return !name().equals(Kinds.CRON);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public List<Fault> faults(String argumentsJson) {
        try {
            return List.copyOf(factory.faults(argumentsJson));
        } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError broken) {
            return List.of(new Fault("", "could not be validated by the process kind " + name + ": " + broken));
        }
    }

    @Override
    public RunningProcess start(Assignment assignment, Effects effects, LogSink output) {
        JavaProcess process = new JavaProcess(assignment, effects, output);
        try {
            process.begin(factory.create(process));
            return process;
        } catch (RuntimeException failure) {
            throw new StartFault(String.valueOf(failure.getMessage()), failure);
        } catch (LinkageError | AssertionError | StackOverflowError failure) {
            // The message of a missing class is only its name, so the reason needs the type too.
            throw new StartFault(failure.toString(), failure);
        }
    }
}
