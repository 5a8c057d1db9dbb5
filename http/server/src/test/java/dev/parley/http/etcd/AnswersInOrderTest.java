package dev.parley.http.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.Message;
import dev.parley.http.etcd.message.LeaseKeepAliveResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class AnswersInOrderTest {
    private static final int REQUESTS = 50;

    private static final class Client implements EtcdExchange {
        final List<List<Message>> writes = new ArrayList<>();
        final List<EtcdFailure> ends = new ArrayList<>();
        final AnswersInOrder answers = new AnswersInOrder(this);
        final List<CompletableFuture<Message>> pending =
                Stream.generate(CompletableFuture<Message>::new).limit(REQUESTS).toList();

        Client() {
            pending.forEach(answers::add);
        }

        @Override
        public void send(Message message) {
            sendAll(List.of(message));
        }

        @Override
        public void sendAll(List<? extends Message> messages) {
            writes.add(List.copyOf(messages));
        }

        @Override
        public void end(EtcdFailure why) {
            ends.add(why);
        }

        @Override
        public <M extends Message> Optional<M> next(M type) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CallScope scope() {
            throw new UnsupportedOperationException();
        }
    }

    private static Message answer(int number) {
        return LeaseKeepAliveResponse.newBuilder().setID(number).build();
    }

    private static List<Message> firstAnswers(int count) {
        return IntStream.range(0, count).mapToObj(AnswersInOrderTest::answer).toList();
    }

    @Test
    void answersThatWaitedForTheFirstOneShareItsWrite() {
        var client = new Client();
        for (int i = REQUESTS - 1; i >= 0; i--) {
            client.pending.get(i).complete(answer(i));
        }
        client.answers.await();

        assertEquals(List.of(firstAnswers(REQUESTS)), client.writes);
    }

    @Test
    void theClientGetsExactlyTheAnswersBeforeAFailureInOrder() {
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            var client = new Client();
            int failing = random.nextInt(REQUESTS);
            EtcdFailure failure = EtcdFailure.timedOut();
            var order = new ArrayList<>(IntStream.range(0, REQUESTS).boxed().toList());
            Collections.shuffle(order, random);
            for (int i : order) {
                if (i == failing) {
                    client.pending.get(i).completeExceptionally(failure);
                } else {
                    client.pending.get(i).complete(answer(i));
                }
            }

            assertSame(failure, assertThrows(EtcdFailure.class, client.answers::await));
            assertEquals(
                    firstAnswers(failing),
                    client.writes.stream().flatMap(List::stream).toList(),
                    "seed " + seed);
            assertEquals(List.of(failure), client.ends);
        }
    }
}
