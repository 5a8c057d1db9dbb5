package dev.parley.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.spring.BeanRefresherTest.Pool;
import jakarta.annotation.PostConstruct;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.Assert;
import org.springframework.validation.annotation.Validated;

/** A change does what a restart would do, or waits for one. The property {@code restart.seeds} runs more random sequences. */
@Tag("slow")
@Timeout(600)
class RestartEquivalenceTest {
    private static final String[] FILE = {
        "queue.id=${random.uuid}", "queue.password=ENC(nialp)", "fixed.url=db://${host:a}", "mail.sender=a"
    };
    private static final List<String> LIVE = List.of(
            "shop.field",
            "shop.setter",
            "shop.doubled",
            "queue.batch",
            "queue.password",
            "page.title",
            "fixed.other",
            "SHOP_VARIABLE");
    private static final List<String> OTHERS = List.of(
            "shop.parameter",
            "shop.looked-up",
            "shop.read-once",
            "shop.sale",
            "links.base",
            "links.plain",
            "cart.size",
            "page.path",
            "host",
            "mail.sender",
            "mail.pool.max-size");
    private static final List<String> VALUES = List.of("1", "2", "3", "0", "2/", "", "ENC(21)");

    @ConfigurationProperties("queue")
    record Inbox(String id, String password, @Nullable Integer batch) {}

    @ConfigurationProperties("fixed")
    record Fixed(String url) {}

    @ConfigurationProperties("page")
    public static class Page {
        private String title = "";
        private String path = "";

        public String getTitle() {
            return title;
        }

        public void setTitle(String title) {
            this.title = title;
        }

        public String getPath() {
            return path;
        }

        public void setPath(String path) {
            this.path = "/" + path;
        }
    }

    public static class Mail {
        @NotBlank
        private String sender = "";

        @Valid
        private final Pool pool = new Pool();

        public String getSender() {
            return sender;
        }

        public void setSender(String sender) {
            this.sender = sender;
        }

        public Pool getPool() {
            return pool;
        }
    }

    static class Links {
        @Value("${links.base:a}")
        String base = "";

        @Value("${links.plain:a}")
        String plain = "";

        @PostConstruct
        void complete() {
            base += "/";
            Assert.hasText(plain, "the link is empty");
        }
    }

    @Scope("prototype")
    static class Cart {
        @Value("${cart.size:1}")
        int size;
    }

    static class Shop {
        final String parameter;
        final int readOnce;
        String setter = "";

        @Autowired
        LiveProperties<Inbox> queue;

        @Autowired
        Fixed fixed;

        @Autowired
        Cart cart;

        @Autowired
        Optional<Boolean> sale;

        @Value("${shop.field:1}")
        int field;

        @Value("${fixed.other:}")
        String other = "";

        @Value("#{${shop.doubled:1} * 2}")
        int doubled;

        @Value("#{environment['shop.looked-up']}")
        String lookedUp = "";

        Shop(@Value("${shop.parameter:}") String parameter, Environment environment) {
            this.parameter = parameter;
            readOnce = 12 / environment.getProperty("shop.read-once", Integer.class, 1);
        }

        @Value("${shop.setter:}")
        void setSetter(String text) {
            setter = "<" + text;
        }
    }

    /** Wraps a source as Jasypt does. Its cipher reverses the text. */
    static class Decrypting extends EnumerablePropertySource<EnumerablePropertySource<?>> {
        Decrypting(EnumerablePropertySource<?> source) {
            super(source.getName(), source);
        }

        @Override
        public String[] getPropertyNames() {
            return source.getPropertyNames();
        }

        @Override
        public @Nullable Object getProperty(String property) {
            Object value = source.getProperty(property);
            return value instanceof String text && text.startsWith("ENC(") && !property.equals("shop.variable")
                    ? new StringBuilder(text.substring(4, text.indexOf(')')))
                            .reverse()
                            .toString()
                    : value;
        }
    }

    @EnableConfigurationProperties({Inbox.class, Fixed.class, Page.class})
    @Import({Shop.class, Links.class, Cart.class})
    static class Beans {
        @Bean
        static BeanFactoryPostProcessor decryption(ConfigurableEnvironment environment) {
            return factory -> environment.getPropertySources().forEach(source -> {
                if (source instanceof EnumerablePropertySource<?> plain
                        && !(source instanceof SystemEnvironmentPropertySource)) {
                    environment.getPropertySources().replace(source.getName(), new Decrypting(plain));
                }
            });
        }

        @Bean
        @Validated
        @ConfigurationProperties("mail")
        Mail mail() {
            return new Mail();
        }

        @Bean
        @Lazy
        @Validated
        @ConfigurationProperties("fax")
        Fax fax() {
            return new Fax();
        }

        @Bean
        @ConditionalOnProperty(name = "shop.sale", havingValue = "2")
        Boolean sale() {
            return true;
        }
    }

    public static class Fax {
        @NotBlank
        private String number = "";

        public String getNumber() {
            return number;
        }

        public void setNumber(String number) {
            this.number = number;
        }
    }

    private static Map<String, Object> valuesInUse(TestService service) {
        Shop shop = service.bean(Shop.class);
        Map<String, Object> values = new HashMap<>();
        values.put("shop.field", shop.field);
        values.put("shop.setter", shop.setter);
        values.put("shop.doubled", shop.doubled);
        values.put("queue.batch", shop.queue.get().batch());
        values.put("queue.password", shop.queue.get().password());
        values.put("page.title", service.bean(Page.class).getTitle());
        values.put("page.path", service.bean(Page.class).getPath());
        values.put("fixed.other", shop.other);
        values.put("SHOP_VARIABLE", service.property("shop.variable"));
        values.put("shop.parameter", shop.parameter);
        values.put("shop.looked-up", shop.lookedUp);
        values.put("shop.read-once", shop.readOnce);
        values.put("shop.sale", shop.sale);
        values.put("links.base", service.bean(Links.class).base);
        values.put("links.plain", service.bean(Links.class).plain);
        values.put("cart.size", shop.cart.size);
        values.put("host", shop.fixed.url());
        values.put("mail.sender", service.bean(Mail.class).getSender());
        values.put("mail.pool.max-size", service.bean(Mail.class).getPool().getMaxSize());
        return values;
    }

    private static Optional<Map<String, Object>> afterRestart(Map<String, String> configured) {
        Stream<String> lines =
                configured.entrySet().stream().map(entry -> entry.toString().replace("SHOP_VARIABLE", "shop.variable"));
        try (var fresh = new TestService(
                Beans.class, Stream.concat(Stream.of(FILE), lines).toArray(String[]::new))) {
            return Optional.of(valuesInUse(fresh));
        } catch (BeansException failedStart) {
            return Optional.empty();
        }
    }

    @AutoClose
    private final TestService service = new TestService(Beans.class, FILE);

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("restart.seeds", 1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachValueEqualsThatOfAFreshStartOrIsUnchangedAndNeedsARestart(int seed) {
        var random = new Random(seed);
        String id = service.bean(Shop.class).queue.get().id();
        List<String> names = new ArrayList<>(
                Stream.of(LIVE, LIVE, OTHERS, OTHERS).flatMap(List::stream).toList());
        Collections.shuffle(names, random);
        Map<String, String> configured = new TreeMap<>();
        for (String name : names) {
            Map<String, Object> before = valuesInUse(service);
            String previous = configured.get(name);
            String value =
                    previous != null && random.nextInt(4) == 0 ? null : VALUES.get(random.nextInt(VALUES.size()));
            Optional<String> rejection = change(configured, name, value);
            Optional<Map<String, Object>> fresh = afterRestart(configured);
            String step = name + " in " + configured + ", " + rejection + ", " + service.needRestart();

            if (fresh.isEmpty()) {
                assertTrue(
                        rejection
                                .map(reason -> reason.contains(name))
                                .orElse(service.needRestart().contains(name)),
                        step);
                rejection.ifPresent(reason -> assertEquals(before, valuesInUse(service), step));
                assertEquals(Optional.empty(), change(configured, name, previous), step);
                continue;
            }
            assertEquals(Optional.empty(), rejection, step);
            valuesInUse(service).forEach((property, inUse) -> {
                if (!Objects.equals(inUse, fresh.get().get(property))) {
                    assertEquals(before.get(property), inUse, property + " after " + step);
                    assertTrue(service.needRestart().contains(property), property + " after " + step);
                }
            });
            assertTrue(Collections.disjoint(LIVE, service.needRestart()), step);
            assertEquals(id, service.bean(Shop.class).queue.get().id(), step);
        }
    }

    /** Returns the reason of a rejection. */
    private Optional<String> change(Map<String, String> configured, String name, @Nullable String value) {
        configured.compute(name, (same, previous) -> value);
        try {
            if (value == null) {
                service.delete(name);
            } else {
                service.set(Map.of(name, value));
            }
            return Optional.empty();
        } catch (IllegalArgumentException rejected) {
            return Optional.of(rejected.getMessage());
        }
    }

    @Test
    void deletedNestedAndEncryptedValuesAreChecked() {
        service.set(Map.of("fax.number", "1"));
        service.bean(Fax.class);

        assertEquals(Optional.of("fax.number: must not be blank"), change(new HashMap<>(), "fax.number", null));
        assertEquals(
                "mail.pool.max-size: must be greater than or equal to 1; queue.password: cannot be decrypted",
                service.rejectionOf(Map.of("fax.number", "1", "mail.pool.max-size", 0, "queue.password", "ENC(")));
    }

    @Test
    void aRestartIsNeededUntilTheValueChangesBackOrIsMarkedAsApplied() {
        service.set(Map.of("host", "b", "mail.pool.max-size", 7, "links.plain", "b"));
        assertEquals("b", service.bean(Links.class).plain);
        assertEquals(Set.of("host", "fixed.url", "mail.pool.max-size", "links.plain"), service.needRestart());

        service.delete("host");
        service.bean(PendingRestart.class).markApplied("mail.pool");
        assertEquals(Set.of("links.plain"), service.needRestart());
    }

    @Test
    void theEnvironmentFollowsAnEntryThatIsNamedLikeAVariable() {
        for (String value : List.of("1", "2")) {
            service.set(Map.of("SHOP_VARIABLE", value));
            assertEquals(value, service.property("shop.variable"));
        }
    }
}
