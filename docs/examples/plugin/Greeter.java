import dev.parley.coordination.process.Kind;
import dev.parley.coordination.process.kind.ProcessFactory;
import java.time.Duration;
import java.util.List;

/** A kind of process that prints a greeting once a minute. Start it with {@code parley process start hello greeter}. */
public final class Greeter implements ProcessFactory {
    @Override
    public String kind() {
        return "greeter";
    }

    @Override
    public List<Kind.Fault> faults(String argumentsJson) {
        return argumentsJson.equals("{}") ? List.of() : List.of(new Kind.Fault("", "must be empty"));
    }

    @Override
    public Work create(Instance instance) {
        return () -> {
            while (!instance.isStopping()) {
                instance.say("hello from " + instance.assignment().node());
                instance.pause(Duration.ofMinutes(1));
            }
        };
    }
}
