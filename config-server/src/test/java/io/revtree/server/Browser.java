package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.openqa.selenium.Alert;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.support.ui.ExpectedConditions;
import org.openqa.selenium.support.ui.WebDriverWait;

/**
 * A user of the page of a server, in a clean {@link Chromium}. Its tests take minutes, so they run on request: with {@code -Drevtree.it.page} where
 * {@code chromium} and {@code chromedriver} are installed, and always with {@code -Drevtree.it.require=all}.
 */
final class Browser implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(50);

    private final ChromeDriver driver;
    private final String server;
    private final String firstWindow;
    private final List<String> furtherWindows = new ArrayList<>();

    private Browser(ChromeDriver driver, String server) {
        this.driver = driver;
        this.server = server;
        this.firstWindow = driver.getWindowHandle();
        driver.manage().timeouts().pageLoadTimeout(PATIENCE);
    }

    static Browser open(RevtreeServer server) {
        return open(server.uri().toString());
    }

    /** Opens a browser for the server at a URL, which may have a prefix. */
    static Browser open(String server) {
        Browser browser = new Browser(Chromium.borrow(), server);
        browser.resize(1280, 860);
        browser.setDark(false);
        return browser;
    }

    void setDark(boolean isDark) {
        Map<String, String> scheme = Map.of("name", "prefers-color-scheme", "value", isDark ? "dark" : "light");
        driver.executeCdpCommand("Emulation.setEmulatedMedia", Map.of("features", List.of(scheme)));
    }

    void resize(int width, int height) {
        driver.executeCdpCommand("Emulation.clearDeviceMetricsOverride", Map.of());
        driver.manage().window().setSize(new Dimension(width, height));
    }

    /** Opens a place of the page, and waits until it shows something. */
    void go(String path) {
        driver.get(server + path);
        find("main h1");
    }

    /** Returns the element of a CSS selector, as soon as there is one. */
    WebElement find(String selector) {
        return await(selector, () -> candidates(selector, "", true).findFirst().orElse(null));
    }

    /** Returns the first element of a CSS selector that shows a text, as soon as there is one. */
    WebElement find(String selector, String text) {
        return await(
                selector + " with " + text,
                () -> candidates(selector, text, true)
                        .filter(element -> element.getText().contains(text))
                        .findFirst()
                        .orElse(null));
    }

    /** Waits until the element of a CSS selector no longer shows a text. */
    void awaitOtherText(String selector, String text) {
        boolean _ = await(
                selector + " without " + text, () -> !find(selector).getText().equals(text));
    }

    /** Waits until the title of the tab begins with a text. */
    void awaitTitle(String beginning) {
        String _ = await(
                "the title " + beginning,
                () -> String.valueOf(driver.getTitle()).startsWith(beginning) ? beginning : null);
    }

    /** Waits until no element has a CSS selector. */
    void awaitGone(String selector) {
        boolean _ = await(
                "no " + selector,
                () -> candidates(selector, "", false).findAny().isEmpty());
    }

    private <T> T await(String expected, Supplier<@Nullable T> look) {
        return new WebDriverWait(driver, PATIENCE, BETWEEN_LOOKS)
                .withMessage(expected)
                .ignoring(WebDriverException.class) // also that of a look while the page is replaced
                .until(now -> look.get());
    }

    /**
     * Returns the elements of a selector that may show a text; for the empty text, the first one. The page waits up to a
     * second for them to appear or to go, which costs less than repeated commands of the driver.
     */
    private Stream<WebElement> candidates(String selector, String text, boolean areExpected) {
        Object found = driver.executeAsyncScript("""
                const [selector, text, areExpected, done] = arguments;
                const letters = (some) => some.replace(/\\s/g, '').toLowerCase();
                const end = performance.now() + 1000;
                const look = () => {
                  const found = [...document.querySelectorAll(selector)]
                    .filter((one, i) => (text ? letters(one.innerText).includes(letters(text)) : i === 0));
                  if (found.length > 0 === areExpected || performance.now() > end) done(found);
                  else setTimeout(look, 20);
                };
                look();""", selector, text, areExpected);
        return ((List<?>) Objects.requireNonNull(found)).stream().map(WebElement.class::cast);
    }

    /** Presses keys where the focus is. */
    void press(CharSequence... keys) {
        new Actions(driver).sendKeys(keys).perform();
    }

    /** Returns the element that has the focus. */
    WebElement focused() {
        return driver.switchTo().activeElement();
    }

    /** Runs a script in the page, and returns its result as a text. */
    String run(String script) {
        return String.valueOf(driver.executeScript(script));
    }

    /** Opens a place in a further visible window, and returns the name of that window. */
    String openWindow(String path) {
        driver.switchTo().newWindow(WindowType.WINDOW);
        furtherWindows.add(driver.getWindowHandle());
        go(path);
        return driver.getWindowHandle();
    }

    void switchTo(String window) {
        driver.switchTo().window(window);
    }

    /** Gives the page the screen of a phone, which is narrower than a window can be. */
    void usePhone() {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", 390, "height", 664, "deviceScaleFactor", 1, "mobile", false));
    }

    void back() {
        driver.navigate().back();
    }

    /** Drops the session, as its expiry does. */
    void deleteCookies() {
        driver.manage().deleteAllCookies();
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
        WebElement found = find(control);
        if (!found.isDisplayed()) {
            find("[data-offers=" + found.getDomAttribute("id") + "]").sendKeys(Keys.ENTER);
        }
        type(control + ":not(yaml-editor), " + control + " textarea", text);
    }

    /** Replaces the text of a control. That of a YAML editor is its text area. */
    void type(String selector, String text) {
        Object _ = driver.executeScript("arguments[0].focus()", find(selector));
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
        Object _ = driver.executeScript("""
                const [text] = arguments;
                const {fetch} = window;
                window.fetch = (url, ...more) => {
                  if (!url.includes(text)) return fetch(url, ...more);
                  window.fetch = fetch;
                  return new Promise((resolve) => {
                    window.release = async () => {
                      delete window.release;
                      const answer = await fetch(url, ...more);
                      resolve(new Response(await answer.text(), answer));
                    };
                  });
                };""", text);
    }

    /** Lets the answer to the next request whose URL contains a text break off after its headers. */
    void breakOff(String text) {
        Object _ = driver.executeScript("""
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

    /** Returns the URLs of the requests that the document has finished. */
    String requests() {
        return String.valueOf(
                driver.executeScript("return performance.getEntriesByType('resource').map(one => one.name)"));
    }

    /** Returns the document's markup and title, its address, the URLs of its requests, and all that it has stored in the browser. */
    String traces() {
        return requests() + driver.executeScript("""
                return JSON.stringify([document.documentElement.outerHTML, location.href, history.state,
                    {...localStorage}, {...sessionStorage}, document.cookie]);""");
    }

    /** Gives the element with the focus the event of a pasted text. */
    void paste(String text) {
        Object _ = driver.executeScript("""
                const clipboardData = new DataTransfer();
                clipboardData.setData('text/plain', arguments[0]);
                document.activeElement.dispatchEvent(new ClipboardEvent('paste', {clipboardData, cancelable: true}));""", text);
    }

    List<WebElement> all(String selector) {
        return driver.findElements(By.cssSelector(selector));
    }

    /** Returns what the accessibility rules of axe find wrong on the page. */
    List<String> violations() throws IOException {
        if (!Boolean.TRUE.equals(driver.executeScript("return !!window.axe"))) {
            try (InputStream axe = Browser.class.getResourceAsStream("/axe.min.js")) {
                assertThat(axe).isNotNull();
                String script = new String(axe.readAllBytes(), StandardCharsets.UTF_8);
                driver.executeCdpCommand("Runtime.evaluate", Map.of("expression", script));
            }
        }
        return axe(Map.of("rules", Map.of("label-content-name-mismatch", Map.of("enabled", true))));
    }

    /** Returns what axe finds wrong with the dark colours, after {@link #violations}. The scheme changes nothing else. */
    List<String> violationsInTheDark() {
        setDark(true);
        List<String> found = axe(Map.of("runOnly", List.of("color-contrast", "link-in-text-block")));
        setDark(false);
        return found;
    }

    private List<String> axe(Map<String, Object> options) {
        Object found = driver.executeAsyncScript("""
                const [options, done] = arguments;
                axe.run({...options, resultTypes: ['violations']}).then(result => done(result.violations.map(
                    one => one.id + ': ' + one.nodes.map(node => node.html + ' ' + node.failureSummary).join('; '))));""", options);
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
        for (String window : furtherWindows) {
            driver.switchTo().window(window).close();
            switchTo(firstWindow);
        }
        Chromium.giveBack(driver, URI.create(server).resolve("/").toString());
    }
}
