package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.openqa.selenium.Alert;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.Keys;
import org.openqa.selenium.NoSuchElementException;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.support.ui.ExpectedConditions;
import org.openqa.selenium.support.ui.WebDriverWait;

/**
 * Chromium with the page of a server. Its tests take minutes, so they run on request: with {@code -Drevtree.it.page} where
 * {@code chromium} and {@code chromedriver} are installed, and always with {@code -Drevtree.it.require=all}.
 */
final class Browser implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(100);

    private final ChromeDriver driver;
    private final String server;

    private Browser(ChromeDriver driver, String server) {
        this.driver = driver;
        this.server = server;
    }

    static Browser open(RevtreeServer server, boolean isDark) {
        return open(server.uri().toString(), isDark);
    }

    /** Opens a browser for the server at a URL, which may have a prefix. */
    static Browser open(String server, boolean isDark) {
        Assumptions.assumeTrue(
                Boolean.getBoolean("revtree.it.page") || "all".equals(System.getProperty("revtree.it.require")),
                "tests in a browser run on request: -Drevtree.it.page");
        File driver = program("chromedriver");
        File chromium = program("chromium");
        if (driver == null || chromium == null) {
            String missing = "chromium and chromedriver are not both installed";
            assertThat(System.getProperty("revtree.it.require", "")).as(missing).isNotEqualTo("all");
            Assumptions.abort(missing);
        }
        ChromeOptions options = new ChromeOptions()
                .setBinary(chromium)
                .addArguments(
                        "--headless",
                        "--disable-gpu",
                        "--disable-quic",
                        "--no-first-run",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--disable-sync",
                        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                        "--hide-scrollbars",
                        "--lang=en-GB");
        if (isDark) {
            options.addArguments("--force-dark-mode", "--blink-settings=preferredColorScheme=0");
        }
        if (System.getProperty("user.name").equals("root")) {
            options.addArguments("--no-sandbox"); // Chromium does not start as root otherwise
        }
        ChromeDriverService service = new ChromeDriverService.Builder()
                .usingDriverExecutable(driver)
                .usingAnyFreePort()
                .build();
        Browser browser = new Browser(new ChromeDriver(service, options), server);
        browser.resize(1280, 860);
        return browser;
    }

    private static @Nullable File program(String name) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .map(folder -> new File(folder, name))
                .filter(File::canExecute)
                .findFirst()
                .orElse(null);
    }

    void resize(int width, int height) {
        driver.manage().window().setSize(new Dimension(width, height));
    }

    /** Opens a place of the page, and waits until it shows something. */
    void go(String path) {
        driver.get(server + path);
        find("main h1");
    }

    /** Returns the element of a CSS selector, as soon as there is one. */
    WebElement find(String selector) {
        return new WebDriverWait(driver, PATIENCE, BETWEEN_LOOKS)
                .ignoring(WebDriverException.class) // also that of a look while the page is replaced
                .until(now -> now.findElement(By.cssSelector(selector)));
    }

    /** Returns the first element of a CSS selector with a text, as soon as there is one. */
    WebElement find(String selector, String text) {
        return new WebDriverWait(driver, PATIENCE, BETWEEN_LOOKS)
                .ignoring(StaleElementReferenceException.class, NoSuchElementException.class)
                .until(now -> now.findElements(By.cssSelector(selector)).stream()
                        .filter(element -> element.getText().contains(text))
                        .findFirst()
                        .orElseThrow(() -> new NoSuchElementException(selector + " with " + text)));
    }

    /** Waits until no element has a CSS selector. */
    void awaitGone(String selector) {
        boolean unused = new WebDriverWait(driver, PATIENCE, BETWEEN_LOOKS)
                .until(now -> now.findElements(By.cssSelector(selector)).isEmpty());
    }

    /** Presses keys where the focus is. */
    void press(CharSequence... keys) {
        new Actions(driver).sendKeys(keys).perform();
    }

    /** Returns the element that has the focus. */
    WebElement focused() {
        return driver.switchTo().activeElement();
    }

    void back() {
        driver.navigate().back();
    }

    void forward() {
        driver.navigate().forward();
    }

    void reload() {
        driver.navigate().refresh();
    }

    /** Waits for a question of the page, and answers it. */
    void answer(boolean isYes) {
        Alert question = new WebDriverWait(driver, PATIENCE, BETWEEN_LOOKS).until(ExpectedConditions.alertIsPresent());
        if (isYes) {
            question.accept();
        } else {
            question.dismiss();
        }
    }

    /** Replaces the text of a field in the form. */
    void fill(String field, String text) {
        String control = "form.fields [name=" + field + "]";
        if (!find(control).isDisplayed()) {
            find("[data-offers=" + find(control).getDomAttribute("id") + "]").sendKeys(Keys.ENTER);
        }
        type(control + ":not(yaml-editor), " + control + " textarea", text);
    }

    /** Replaces the text of a control. That of a YAML editor is its text area. */
    void type(String selector, String text) {
        Object unused = driver.executeScript("arguments[0].focus()", find(selector));
        new Actions(driver)
                .keyDown(Keys.CONTROL)
                .sendKeys("a")
                .keyUp(Keys.CONTROL)
                .sendKeys(Keys.DELETE, text)
                .perform();
    }

    /** Submits the form, and returns the dialog with its change. */
    WebElement preview() {
        find("form.fields button.main").click();
        return find("dialog[open]");
    }

    /** Confirms the change in the dialog as soon as that is possible, and waits until it is committed. */
    void commit() {
        find("dialog button.main:enabled").click();
        awaitGone("dialog, form.fields");
    }

    /** Returns what the address has after the name of the server. */
    String address() {
        return String.valueOf(driver.getCurrentUrl()).substring(server.length());
    }

    /** Holds back the answer to the next request whose URL contains a text, until {@link #release}. */
    void hold(String text) {
        Object unused = driver.executeScript("""
                const [text] = arguments;
                const {fetch} = window;
                window.fetch = (url, ...more) => {
                  if (!url.includes(text)) return fetch(url, ...more);
                  window.fetch = fetch;
                  return new Promise((resolve) => {
                    window.release = async () => {
                      const answer = await fetch(url, ...more);
                      resolve(new Response(await answer.text(), answer));
                    };
                  });
                };""", text);
    }

    /** Lets the answer to the next request whose URL contains a text break off after its headers. */
    void breakOff(String text) {
        Object unused = driver.executeScript("""
                const [text] = arguments;
                const {fetch} = window;
                window.fetch = async (url, ...more) => {
                  if (!url.includes(text)) return fetch(url, ...more);
                  window.fetch = fetch;
                  return new Response(new ReadableStream({pull: (body) => body.error(new TypeError('network error'))}));
                };""", text);
    }

    /** Waits until the page has made the request whose answer is held back. */
    void awaitHeld() {
        boolean unusedTrue = new WebDriverWait(driver, PATIENCE, BETWEEN_LOOKS)
                .until(now -> Boolean.TRUE.equals(driver.executeScript("return !!window.release")));
    }

    /** Gives the page the answer that was held back, and waits until it is idle again. */
    void release() {
        awaitHeld();
        // Without a timeout, the browser may put off an idle callback forever.
        Object fault = driver.executeAsyncScript("""
                const [done] = arguments;
                const idle = () => new Promise((resolve) => requestIdleCallback(resolve, {timeout: 1000}));
                window.release().then(idle).then(idle).then(() => done(null), (fault) => done(String(fault)));""");
        assertThat(fault).as("the fault of the request that was held back").isNull();
    }

    List<WebElement> all(String selector) {
        return driver.findElements(By.cssSelector(selector));
    }

    /** Returns what the accessibility rules of axe find wrong on the page. */
    List<String> violations() throws IOException {
        try (InputStream axe =
                Browser.class.getResourceAsStream("/META-INF/resources/webjars/axe-core/4.6.3/axe.min.js")) {
            assertThat(axe).isNotNull();
            Object unused = driver.executeScript(new String(axe.readAllBytes(), StandardCharsets.UTF_8));
        }
        Object found = driver.executeAsyncScript("""
                const done = arguments[0];
                axe.run().then(result => done(result.violations.map(
                    one => one.id + ': ' + one.nodes.map(node => node.html + ' ' + node.failureSummary).join('; '))));""");
        return found instanceof List<?> violations
                ? violations.stream().map(String::valueOf).toList()
                : List.of("axe gave no answer");
    }

    void picture(Path file) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.write(file, driver.getScreenshotAs(OutputType.BYTES));
    }

    @Override
    public void close() {
        driver.quit();
    }
}
