package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;

/**
 * The Chromium processes of this JVM. A start takes longer than most tests, so a test borrows a process and returns it
 * without a trace. A second process starts only for a test with two users.
 */
final class Chromium {

    private static final Deque<ChromeDriver> IDLE = new ConcurrentLinkedDeque<>();

    private Chromium() {}

    /** Returns a browser with one empty window, which nobody else uses until it is given back. */
    static ChromeDriver borrow() {
        ChromeDriver idle = IDLE.poll();
        return idle != null ? idle : start();
    }

    /** Removes what a server's page has left in a browser. A browser that fails at this is not used again. */
    static void giveBack(ChromeDriver driver, String origin) {
        try {
            driver.get("about:blank");
            driver.executeCdpCommand("Page.resetNavigationHistory", Map.of());
            driver.executeCdpCommand("Network.clearBrowserCookies", Map.of());
            driver.executeCdpCommand("Storage.clearDataForOrigin", Map.of("origin", origin, "storageTypes", "all"));
            assertThat(driver.getWindowHandles()).as("windows").hasSize(1);
            IDLE.push(driver);
        } catch (WebDriverException e) {
            driver.quit();
        }
    }

    private static ChromeDriver start() {
        Assumptions.assumeTrue(
                Boolean.getBoolean("revtree.it.page") || "all".equals(System.getProperty("revtree.it.require")),
                "tests in a browser run on request: -Drevtree.it.page");
        File driver = program("chromedriver");
        // The shell is the same engine without the browser's own interface, and saves a fifth of the time.
        File chromium = program("chromium-headless-shell", "chromium");
        if (driver == null || chromium == null) {
            String missing = "chromium and chromedriver are not both installed";
            assertThat(System.getProperty("revtree.it.require", "")).as(missing).isNotEqualTo("all");
            Assumptions.abort(missing);
        }
        ChromeOptions options = new ChromeOptions()
                .setBinary(chromium)
                .addArguments(
                        "--headless",
                        // The browser ends with this pipe. The driver would kill only Debian's script around it.
                        "--remote-debugging-pipe",
                        "--disable-gpu",
                        "--disable-quic",
                        "--no-first-run",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--disable-sync",
                        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                        "--hide-scrollbars",
                        "--lang=en-GB",
                        // One renderer process serves all pages, and none draws the browser's own controls.
                        "--disable-site-isolation-trials",
                        "--disable-features=BackForwardCache,RenderDocument,SpareRendererForSitePerProcess,"
                                + "WebUIOmniboxPopup,WebUIOmniboxAimPopup,InitialWebUI,PreloadTopChromeWebUI");
        if (System.getProperty("user.name").equals("root")) {
            options.addArguments("--no-sandbox"); // Chromium does not start as root otherwise
        }
        ChromeDriverService service = new ChromeDriverService.Builder()
                .usingDriverExecutable(driver)
                .usingAnyFreePort()
                .build();
        ChromeDriver started = new ChromeDriver(service, options);
        Runtime.getRuntime().addShutdownHook(new Thread(started::quit));
        return started;
    }

    /** Returns the first of some programs that is installed. */
    private static @Nullable File program(String... names) {
        String[] folders = System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1);
        return Stream.of(names)
                .flatMap(name -> Stream.of(folders).map(folder -> new File(folder, name)))
                .filter(File::canExecute)
                .findFirst()
                .orElse(null);
    }
}
