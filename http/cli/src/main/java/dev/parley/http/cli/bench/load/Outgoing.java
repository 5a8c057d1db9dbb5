package dev.parley.http.cli.bench.load;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Function;

/** One request as it goes out, in pieces, so that a large one needs no large buffer. */
interface Outgoing {
    /** The next bytes to send; without any when everything was. Valid until the next call. */
    ByteBuffer piece();

    /** How many operations a success counts for. */
    int operations();

    /** What has to be sent next on the same connection. @param answerEnd the last bytes of the answer, as text */
    default Optional<Outgoing> next(String answerEnd) {
        return Optional.empty();
    }

    /** One that fits one buffer. */
    record Whole(ByteBuffer bytes, int operations) implements Outgoing {
        @Override
        public ByteBuffer piece() {
            return bytes;
        }
    }

    /** One after which another must follow, which is made of its answer. */
    record First(ByteBuffer piece, int operations, Function<String, Outgoing> second) implements Outgoing {
        @Override
        public Optional<Outgoing> next(String answerEnd) {
            return Optional.of(second.apply(answerEnd));
        }
    }
}
