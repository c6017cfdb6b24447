package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of the page, as browsers and programs get them. */
class PageResourceTest {

    private static final String BROWSER = "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8";
    private static final String URL_CONNECTION = "text/html, image/gif, image/jpeg, *; q=.2, */*; q=.2";
    private static final String PROXY = "https://config.example/some/prefix";

    private final ServedNetwork network = new ServedNetwork();

    @AfterEach
    void close() {
        network.close();
    }

    private HttpResponse<String> get(String path, String accepted) {
        return network.send(network.to(path).header("Accept", accepted));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/log", "/tree/", "/tree/devices/a%252Fb", "/tree?path=/devices/..", "/no/such/page"})
    void theStartFileFindsItsFilesUnderAnyPrefix(String path) {
        var links = Pattern.compile("(?:src|href)=\"(.*?)\"")
                .matcher(get(path, BROWSER).body())
                .results();

        assertThat(links.map(
                        link -> URI.create(PROXY + path).resolve(link.group(1)).toString()))
                .containsExactly(
                        PROXY + "/page/icon.svg",
                        PROXY + "/page/page.css",
                        PROXY + "/page/values.css",
                        PROXY + "/page/editor.css",
                        PROXY + "/page/status.css",
                        PROXY + "/page/deadlines.css",
                        PROXY + "/page/proposals.css",
                        PROXY + "/page/overview.css",
                        PROXY + "/page/fleet.css",
                        PROXY + "/page/page.js");
    }

    @Test
    void everyScriptIsServedFromItsFolderWithThePolicy() throws IOException {
        assertThat(ScriptOrderTest.imports().keySet()).contains("client/api.js").allSatisfy(script -> {
            HttpResponse<String> file = get("/page/" + script, "*/*");

            assertThat(file.statusCode()).isEqualTo(200);
            assertThat(file.headers().firstValue("Content-Type")).hasValue("text/javascript; charset=utf-8");
            assertThat(file.headers().firstValue("Content-Security-Policy").orElseThrow())
                    .startsWith("default-src 'none'; script-src 'self';");
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "client",
                "client/",
                "client//api.js",
                "client%2Fapi.js",
                "client/../page.js",
                "client/%2e%2e/page.js",
                "../page/page.js",
                "PageResource.class"
            })
    void onlyThePlainNameOfAFileOfThePageIsServed(String name) {
        assertThat(get("/page/" + name, "*/*").statusCode()).isIn(400, 404);
    }

    @Test
    void theLoginLinkStaysUnderItsPrefix() {
        String link = "/login?" + network.server.loginUri("anna").getQuery();

        for (String target : new String[] {"/", "/?used"}) {
            String location =
                    get(link, BROWSER).headers().firstValue("Location").orElseThrow();
            assertThat(URI.create(PROXY + link).resolve(location)).hasToString(PROXY + target);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/history", "/v1/history", "/page/none.js"})
    void anUnknownUrlIsAPageForBrowsersAndAProblemForPrograms(String path) {
        HttpResponse<String> page = get(path, BROWSER);

        assertThat(page.statusCode()).isEqualTo(404);
        assertThat(page.body()).startsWith("<!doctype html>");
        for (String accepted : new String[] {"*/*", URL_CONNECTION}) {
            assertThat(ServedNetwork.json(get(path, accepted)).get("status").getAsInt())
                    .isEqualTo(404);
        }
    }

    @Test
    void aBrowserReadsTheApiAsJson() {
        assertThat(get("/v1/tree/devices/none", BROWSER).headers().firstValue("Content-Type"))
                .hasValue("application/problem+json");
    }
}
