package io.revtree.server.page;

import io.revtree.FaultKind;
import io.revtree.server.http.HttpFault;
import io.revtree.server.http.Reply;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/**
 * The page for browsers: files from this jar. They contain no data of the tree, so that they need no login. All places
 * that the page shows have URLs of their own, which get the same start file.
 */
public final class PageResource {

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml");

    private static final String FILES = "/page/";
    private static final Pattern FILE = Pattern.compile(FILES + "((?:[a-z-]+/)?[a-z-]+\\.(html|js|css|svg))");

    /** First segments of the page's own URLs. */
    private static final Set<String> PLACES = Set.of(
            "",
            "overview",
            "tree",
            "commit",
            "log",
            "find",
            "compare",
            "branches",
            "violations",
            "reconcilers",
            "proposals");

    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
            + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private PageResource() {}

    /** Returns whether a path is one of the page. */
    public static boolean has(String path) {
        return path.startsWith(FILES) || isPlace(path);
    }

    private static boolean isPlace(String path) {
        int start = path.indexOf('/') + 1;
        int end = path.indexOf('/', start);
        return start > 0 && PLACES.contains(path.substring(start, end < 0 ? path.length() : end));
    }

    /**
     * Returns whether a browser asks for a document to show. Some HTTP libraries accept {@code text/html} by default,
     * but none of them names XHTML, as all browsers do.
     */
    public static boolean isForBrowser(Request request) {
        String accepted = request.getHeaders().get("Accept");
        return accepted != null && accepted.contains("text/html") && accepted.contains("application/xhtml+xml");
    }

    /** Returns a file, or the start file. A browser also gets that for an unknown URL, and the page explains the 404. */
    public static Reply reply(Request request) {
        String path = String.valueOf(request.getHttpURI().getPath());
        if (isPlace(path)) {
            return start(path);
        }
        var file = FILE.matcher(path);
        byte[] content = file.matches() ? read(file.group(1)) : null;
        if (content != null) {
            return file(content, file.group(2));
        }
        if (isForBrowser(request)) {
            return start(path).with(404);
        }
        throw new HttpFault(404, FaultKind.NOT_FOUND, "there is no file " + path);
    }

    /**
     * Returns the start file with links that are relative to its URL. So the page works behind a proxy that serves it
     * under a prefix, which the server need not know.
     */
    private static Reply start(String path) {
        int depth =
                (int) path.chars().skip(1).filter(character -> character == '/').count();
        String html = new String(Objects.requireNonNull(read("index.html")), StandardCharsets.UTF_8)
                .replace("\"" + FILES, "\"./" + "../".repeat(depth) + FILES.substring(1));
        return file(html.getBytes(StandardCharsets.UTF_8), "html");
    }

    private static Reply file(byte[] content, String extension) {
        return new Reply(200, Map.of(), TYPES.get(extension), out -> out.write(content))
                .with("Content-Security-Policy", POLICY)
                .with("Referrer-Policy", "same-origin");
    }

    private static byte @Nullable [] read(String name) {
        try (InputStream in = PageResource.class.getResourceAsStream("/io/revtree/server/page/" + name)) {
            return in == null ? null : in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
