package dev.parley.client.bind;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Seeded properties of numbers and durations, checked on the whole way from JSON text to the bound value. */
class ExactScalarsTest {
    private static final int ROUNDS = 1_000;

    private final Random random = new Random(20_240_229);

    /** Returns empty for a refusal. */
    private static Optional<Object> bind(String json, Class<?> type) {
        try {
            return Optional.of(
                    ValueBinder.REQUIRING_MEMBERS.bind(List.of(VerbatimJson.parse(json.getBytes(UTF_8))), type));
        } catch (UnbindableValue refused) {
            return Optional.empty();
        }
    }

    private static Optional<Object> bindAsNumberAndAsString(String number, Class<?> type) {
        Optional<Object> bound = bind(number, type);
        assertEquals(bound, bind('"' + number + '"', type), number + " as " + type);
        return bound;
    }

    /** Half of them lie next to a power of two, where types overflow. */
    private BigInteger integer() {
        BigInteger size = random.nextBoolean()
                ? new BigInteger(random.nextInt(70), random)
                : BigInteger.ONE
                        .shiftLeft(8 * random.nextInt(1, 9) - random.nextInt(2))
                        .add(BigInteger.valueOf(random.nextInt(-1, 2)));
        return random.nextBoolean() ? size : size.negate();
    }

    @Test
    void anIntegerTypeTakesExactlyTheWholeNumbersInItsRange() {
        Map<Class<?>, Integer> widths = Map.of(
                byte.class,
                8,
                Short.class,
                16,
                int.class,
                32,
                Integer.class,
                32,
                long.class,
                64,
                BigInteger.class,
                999);
        for (int round = 0; round < ROUNDS; round++) {
            BigInteger whole = integer();
            String spelled = List.of(whole.toString(), whole + ".00", new BigDecimal(whole, 2).toPlainString() + "e2")
                    .get(round % 3);
            String fraction = whole + "." + "0".repeat(random.nextInt(30)) + random.nextInt(1, 10);
            widths.forEach((type, bits) -> {
                assertEquals(
                        whole.bitLength() < bits ? Optional.of(whole.toString()) : Optional.empty(),
                        bindAsNumberAndAsString(spelled, type).map(Object::toString),
                        spelled + " as " + type);
                assertEquals(Optional.empty(), bindAsNumberAndAsString(fraction, type), fraction + " as " + type);
            });
        }
    }

    @Test
    void aBigDecimalKeepsEveryDigitAndItsScale() {
        for (int round = 0; round < ROUNDS; round++) {
            BigDecimal number = new BigDecimal(integer(), random.nextInt(-20, 40));
            assertEquals(Optional.of(number), bindAsNumberAndAsString(number.toString(), BigDecimal.class));
        }
    }

    @Test
    void everyPrintedDoubleAndFloatBindsToItself() {
        for (int round = 0; round < ROUNDS; round++) {
            double wide = Double.longBitsToDouble(random.nextLong());
            if (Double.isFinite(wide)) {
                assertEquals(Optional.of(wide), bindAsNumberAndAsString(Double.toString(wide), double.class));
            }
            float narrow = Float.intBitsToFloat(random.nextInt());
            if (Float.isFinite(narrow)) {
                assertEquals(Optional.of(narrow), bindAsNumberAndAsString(Float.toString(narrow), float.class));
            }
        }
    }

    @Test
    void aDoubleTakesAnyFifteenDigitsButNoIntegerThatItWouldRound() {
        for (int round = 0; round < ROUNDS; round++) {
            BigDecimal fits = BigDecimal.valueOf(random.nextLong(1_000_000_000_000_000L), random.nextInt(-50, 50));
            assertEquals(
                    Optional.of(Double.valueOf(fits.toString())),
                    bindAsNumberAndAsString(fits.toString(), double.class));
            long odd = (1L << 53) + 2L * random.nextInt(1_000_000) + 1;
            assertEquals(Optional.empty(), bindAsNumberAndAsString(Long.toString(odd), double.class));
            int oddForFloat = (1 << 24) + 2 * random.nextInt(1_000_000) + 1;
            assertEquals(Optional.empty(), bindAsNumberAndAsString(Integer.toString(oddForFloat), float.class));
        }
    }

    @Test
    void aDurationIsExactOrRefused() {
        long second = 1_000_000_000L;
        Map<String, Long> nanosByUnit = Map.of(
                "ns",
                1L,
                "us",
                1_000L,
                "ms",
                1_000_000L,
                "s",
                second,
                "m",
                60 * second,
                "h",
                3_600 * second,
                "d",
                86_400 * second);
        for (int round = 0; round < ROUNDS; round++) {
            BigInteger amount = integer().abs();
            nanosByUnit.forEach((unit, nanos) -> {
                BigInteger[] parts =
                        amount.multiply(BigInteger.valueOf(nanos)).divideAndRemainder(BigInteger.valueOf(second));
                Optional<Duration> expected = amount.bitLength() < 64 && parts[0].bitLength() < 64
                        ? Optional.of(Duration.ofSeconds(parts[0].longValue(), parts[1].longValue()))
                        : Optional.empty();
                assertEquals(expected, bind("\"" + amount + unit + '"', Duration.class), amount + unit);
            });
            Duration any = Duration.ofSeconds(random.nextLong() >> random.nextInt(1, 64), random.nextLong(second));
            assertEquals(Optional.of(any), bind("\"" + any + '"', Duration.class));
        }
    }
}
