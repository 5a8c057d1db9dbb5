package dev.parley.http.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;

/** The browser, which must be installed, and what every page has to be in it. */
final class Chromium implements AutoCloseable {
    private static final double PATIENCE_MILLIS = 60_000;

    static {
        PlaywrightAssertions.setDefaultAssertionTimeout(PATIENCE_MILLIS);
    }

    private static final int WIDTH = 1280;
    private static final int WIDTH_OF_PHONE = 400;
    private static final int HEIGHT = 800;

    /** The rules of axe-core, and the only one that depends on the colours. */
    private static final String RULES = axe();

    private static final List<String> OF_COLOURS = List.of("color-contrast");

    private static final String CHECK = """
        async (rules) => {
          const { violations } = await axe.run(document, rules.length ? { runOnly: rules } : {});
          return violations.flatMap(({ id, help, nodes }) =>
            nodes.map(({ html, failureSummary }) => `${id}: ${help}\\n  ${html}\\n  ${failureSummary}`)).join('\\n');
        }\
        """;

    /** Elements that reach beyond what is seen and cannot be scrolled into sight on their own. */
    private static final String TOO_WIDE = """
        () => [document.documentElement, document.querySelector('main')]
          .filter((one) => one.scrollWidth > one.clientWidth).map((one) => `${one.localName} is ${one.scrollWidth} wide`).join()\
        """;

    private final Playwright playwright =
            Playwright.create(new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
    private final Browser browser = playwright
            .chromium()
            .launch(new BrowserType.LaunchOptions()
                    .setExecutablePath(installed())
                    .setChromiumSandbox(!System.getProperty("user.name").equals("root"))
                    .setArgs(List.of(
                            "--disable-gpu",
                            "--disable-background-networking",
                            "--disable-component-update",
                            "--disable-sync")));

    private static Path installed() {
        return Stream.of(System.getenv("PATH").split(":"))
                .map(place -> Path.of(place, "chromium"))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("there is no chromium on the PATH"));
    }

    private static String axe() {
        try (InputStream about = resource("maven/org.webjars.npm/axe-core/pom.properties")) {
            Properties properties = new Properties();
            properties.load(about);
            String version = properties.getProperty("version");
            try (InputStream script = resource("resources/webjars/axe-core/" + version + "/axe.min.js")) {
                return new String(script.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static InputStream resource(String name) {
        return Objects.requireNonNull(Chromium.class.getResourceAsStream("/META-INF/" + name), name);
    }

    /** A page with a profile of its own, as that of another person. The test fails when a script of it does. */
    Page open() {
        Page page = browser.newPage(new Browser.NewPageOptions()
                .setIgnoreHTTPSErrors(true) // Test clusters have their own CA.
                .setReducedMotion(ReducedMotion.REDUCE)
                .setViewportSize(WIDTH, HEIGHT));
        page.setDefaultTimeout(PATIENCE_MILLIS);
        page.onPageError(error -> {
            throw new AssertionError("the page's script failed: " + error);
        });
        return page;
    }

    static Locator button(Page page, String name) {
        return page.getByRole(
                AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    /** That everybody can read what the page shows now: by the rules of axe-core, in light and dark colours, and on a phone. */
    static void assertReadable(Page page) {
        page.evaluate(RULES + "\nnull");
        assertEquals("", page.evaluate(CHECK, List.of()), () -> page.url() + " in light colours");
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
        assertEquals("", page.evaluate(CHECK, OF_COLOURS), () -> page.url() + " in dark colours");
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.LIGHT));
        page.setViewportSize(WIDTH_OF_PHONE, HEIGHT);
        assertEquals("", page.evaluate(TOO_WIDE), () -> page.url() + " on a phone");
        page.setViewportSize(WIDTH, HEIGHT);
    }

    @Override
    public void close() {
        browser.close();
        playwright.close();
    }
}
