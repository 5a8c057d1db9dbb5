package dev.parley.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.client.ParleyClient;
import dev.parley.client.config.RejectionReasons;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.EventListener;
import org.springframework.core.convert.converter.Converter;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.Assert;
import org.springframework.validation.annotation.Validated;

@Timeout(120)
class BeanRefresherTest {
    @Validated
    @ConfigurationProperties("till")
    record Till(@Min(1) int drawers, @Nullable Money reserve) {
        Till {
            Assert.isTrue(drawers != 13, "unlucky");
        }
    }

    record Money(int cents) {}

    @ConfigurationPropertiesBinding
    static class MoneyConverter implements Converter<String, Money> {
        @Override
        public Money convert(String text) {
            return new Money(Integer.parseInt(text.replace(" ct", "")));
        }
    }

    public static class Pool {
        @Min(1)
        private int maxSize = 5;

        public int getMaxSize() {
            return maxSize;
        }

        public void setMaxSize(int maxSize) {
            this.maxSize = maxSize;
        }
    }

    @ConfigurationProperties(prefix = "db", ignoreUnknownFields = false)
    public static class Database {
        private final Pool pool = new Pool();
        private final List<String> hosts = new ArrayList<>();
        private final Map<String, Integer> limits = new HashMap<>();
        private String id = "";

        public Pool getPool() {
            return pool;
        }

        public List<String> getHosts() {
            return hosts;
        }

        public Map<String, Integer> getLimits() {
            return limits;
        }

        public String getId() {
            return id;
        }

        public void setId(String id) {
            this.id = id;
        }
    }

    static class Shop {
        final List<ConfigChangedEvent> events = new CopyOnWriteArrayList<>();
        final LiveProperties<Till> till;
        volatile Duration timeout = Duration.ZERO;

        @Value("${shop.page-size:10}")
        volatile int pageSize;

        @Value("${shop.indirect}")
        volatile int indirect;

        @Value("#{${shop.half:1} * 2}")
        volatile int whole;

        Shop(LiveProperties<Till> till, @Value("${shop.floors:1}") int floors) {
            this.till = till;
        }

        @Value("${shop.timeout:1s}")
        void setTimeout(Duration timeout) {
            this.timeout = timeout;
        }

        @EventListener
        void changed(ConfigChangedEvent event) {
            events.add(event);
            Assert.isTrue(pageSize < 1000, "the pages are too large");
        }

        @Scheduled(cron = "${shop.cron:-}")
        void sweep() {}
    }

    @Lazy
    static class Exporter {
        @Value("${export.rows:1}")
        int rows;
    }

    @EnableConfigurationProperties({Till.class, Database.class})
    @Import({Shop.class, Exporter.class, MoneyConverter.class})
    static class Beans {
        int poolsCreated;

        @Bean
        @Validated
        @ConfigurationProperties("mail")
        Pool mailPool(@Value("${smtp.port:25}") int port) {
            poolsCreated++;
            return new Pool();
        }

        @Bean
        @ConditionalOnProperty("shop.has-sale")
        String sale() {
            return "sale";
        }
    }

    @AutoClose
    private final TestService service = new TestService(
            Beans.class,
            "till.drawers=2",
            "shop.indirect=${base:1}",
            "db.id=${random.uuid}",
            "db.hosts[0]=a",
            "db.hosts[1]=b");

    private final Shop shop = service.bean(Shop.class);
    private final Database database = service.bean(Database.class);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        till.drawers    | thirty   | till.drawers: cannot be converted to int
        till.drawers    | 0        | till.drawers: must be greater than or equal to 1
        till.drawers    | 13       | till: unlucky
        till.reserve    | thirty   | till.reserve: cannot be converted to
        db.pool.maxSize | thirty   | db.pool.max-size: cannot be converted to int
        MAIL_MAX_SIZE   | thirty   | mail.max-size: cannot be converted to int
        db.pol          | 1        | db.pol: is unknown
        mail.max-size   | thirty   | mail.max-size: cannot be converted to int
        mail.max-size   | 0        | mail.max-size: must be greater than or equal to 1
        shop.pageSize   | thirty   | shop.page-size: cannot be converted to int for @Value in Shop
        shop.page-size  | ''       | shop.page-size: cannot be converted to int
        shop.page-size  | ${thirty} | shop.page-size: is missing, or has an unresolvable placeholder
        base            | ${base}  | base: is missing, or has an unresolvable placeholder
        base            | thirty   | base: cannot be converted to int
        shop.half       | thirty   | shop.half: breaks the expression
        shop.floors     | thirty   | shop.floors: cannot be converted to int
        smtp.port       | thirty   | smtp.port: cannot be converted to int
        export.rows     | thirty   | export.rows: cannot be converted to int for @Value in Exporter
        shop.cron       | thirty   | shop.cron: is not a valid schedule for Shop.sweep
        logging.level.a | thirty   | logging.level.a: cannot be converted to
        """)
    void aBadValueRejectsTheWholeChangeAndTouchesNothing(String name, String value, String expected) {
        String reason = service.rejectionOf(Map.of(name, value, "shop.timeout", "9s"));

        assertTrue(reason.contains(expected), reason);
        assertFalse(reason.contains("thirty"), reason);
        assertEquals(List.of(), shop.events);
        assertEquals(Duration.ofSeconds(1), shop.timeout);
        assertEquals("", service.property("shop.timeout"));
        assertEquals(1, service.bean(Beans.class).poolsCreated);
    }

    @Test
    void goodValuesReachRecordsFieldsSettersAndLazyBeans() {
        service.set(Map.of(
                "till",
                Map.of("drawers", 3, "reserve", "50 ct"),
                "shop",
                Map.of("page-size", 20, "half", 4, "timeout", "9s"),
                "base",
                7,
                "export/rows",
                6));

        assertEquals(new Till(3, new Money(50)), shop.till.get());
        assertEquals(
                List.of(20, 8, 7, 6),
                List.of(shop.pageSize, shop.whole, shop.indirect, service.bean(Exporter.class).rows));
        assertEquals(Duration.ofSeconds(9), shop.timeout);
    }

    @Test
    void aRemovedKeyLeavesNothingBehindInAJavaBean() {
        Pool pool = database.getPool();
        String randomId = database.getId();

        service.set(Map.of("db", Map.of("pool.maxSize", 9, "hosts", List.of("a"), "limits", Map.of("eu", 1))));
        assertEquals(
                List.of(9, List.of("a"), Map.of("eu", 1)),
                List.of(pool.getMaxSize(), database.getHosts(), database.getLimits()));

        service.delete("db");
        assertEquals(
                List.of(5, List.of("a", "b"), Map.of()),
                List.of(pool.getMaxSize(), database.getHosts(), database.getLimits()));
        assertEquals(randomId, database.getId());
        assertEquals("", service.property("db.pool.max-size"));
    }

    @Test
    void theStrongerLayerWinsInAnySpelling() {
        service.bean(ParleyClient.class).config().setClusterWide("orders/default/db/pool/maxSize", 20);
        service.set(Map.of("db/pool/max-size", 10));

        assertEquals(20, database.getPool().getMaxSize());
        assertEquals("20", service.property("db.pool.max-size"));
    }

    @Test
    void namesInTheStyleOfVariablesBindToo() {
        service.bean(ParleyClient.class).config().setClusterWide("orders/default/SHOP_PAGE_SIZE", 22);
        service.set(Map.of("shop/page-size", 5, "TILL_DRAWERS", 4));

        assertEquals(List.of(22, 4), List.of(shop.pageSize, shop.till.get().drawers()));
        assertEquals("22", service.property("shop.page-size"));
    }

    @Test
    void theReasonForAFailedStartQuotesNoValue() {
        Throwable failure = assertThrows(
                RuntimeException.class, () -> new TestService(Beans.class, "till.drawers=-7", "shop.indirect=1"));

        assertEquals(
                "till.drawers: must be greater than or equal to 1",
                new CheckFindings(new RejectionReasons()).explain(failure));
    }

    @Test
    void aListenerThatThrowsGetsThePreviousValuesBack() {
        assertTrue(service.rejectionOf(
                        Map.of("shop.page-size", 5000, "till.drawers", 3, "db.pool.max-size", 9, "shop.floors", 2))
                .contains("shop.page-size, till.drawers: the pages are too large"));
        // Closing the client stops its retries, which would apply the values again for a moment.
        service.bean(ParleyClient.class).close();

        assertEquals("", service.property("shop.page-size"));
        assertEquals(Set.of(), service.needRestart());
        assertEquals(5, database.getPool().getMaxSize());
        assertEquals(List.of(10, 2), List.of(shop.pageSize, shop.till.get().drawers()));
        assertEquals(
                List.of("shop.pageSize", "till"),
                Stream.of("shop.pageSize", "till", "mail")
                        .filter(shop.events.get(1)::affects)
                        .toList());
    }

    @Test
    void theLogNamesExactlyThePropertiesThatNeedARestart() {
        List<String> messages = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger(BeanRefresher.class.getName());
        logger.setFilter(entry -> messages.add(entry.getMessage()));
        try {
            service.set(Map.of(
                    "shop.floors",
                    2,
                    "shop.has-sale",
                    true,
                    "mail.max-size",
                    2,
                    "shop.page-size",
                    2,
                    "till.drawers",
                    3,
                    "export.rows",
                    2));
        } finally {
            logger.setFilter(null);
        }
        assertEquals(
                "A restart is needed for the change of [mail.max-size, shop.floors, shop.has-sale] to take full effect",
                messages.get(1));
    }

    @Test
    void aLoggerGetsItsFormerLevelBackWhenItsPropertyIsRemoved() {
        LoggingSystem logging = service.bean(LoggingSystem.class);
        logging.setLogLevel("shop.Cart", LogLevel.WARN);

        service.set(Map.of("logging.level.shop.Cart", "debug"));
        assertEquals(LogLevel.DEBUG, logging.getLoggerConfiguration("shop.Cart").getConfiguredLevel());

        service.delete("logging.level.shop.Cart");
        assertEquals(LogLevel.WARN, logging.getLoggerConfiguration("shop.Cart").getConfiguredLevel());
    }
}
