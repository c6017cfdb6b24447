package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the links and anchors of all Markdown files, and the pages that the sources name. Links to other sites are left out. */
class ManualLinksTest {

    private static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();
    private static final Parser MARKDOWN =
            Parser.builder().extensions(List.of(TablesExtension.create())).build();
    private static final Pattern PAGE_IN_SOURCE = Pattern.compile("docs/[\\w/-]+\\.md");

    @Test
    void everyLinkLeadsToAFileAndAHeading() throws IOException {
        List<Path> pages = files(CHECKOUT, ".*\\.md");

        assertThat(pages).contains(CHECKOUT.resolve("README.md"), CHECKOUT.resolve("docs/tutorial.md"));
        assertThat(deadLinks(pages)).isEmpty();
    }

    @Test
    void aMissingFileImageOrHeadingIsFound(@TempDir Path folder) throws IOException {
        Path page = Files.writeString(folder.resolve("a.md"), """
                # The `--force` option, [twice](a.md)
                ## Limits
                ## Limits
                [1](#the---force-option-twice) [2](a.md#limits-1) [3](https://example.com/b.md) `[4](code.md)`

                | a |
                |---|
                | [5](b.md) [6](#limits-2) ![7](c.png) |
                """);

        assertThat(deadLinks(List.of(page))).containsExactly(page + ": b.md", page + ": #limits-2", page + ": c.png");
    }

    @Test
    void theIndexListsEveryPage() throws IOException {
        Path index = CHECKOUT.resolve("docs/README.md");
        List<Path> pages = new ArrayList<>(files(CHECKOUT.resolve("docs"), ".*\\.md"));
        pages.remove(index);

        assertThat(links(index)).map(link -> file(index, link)).containsAll(pages);
    }

    @Test
    void everyPageThatTheSourcesNameExists() throws IOException {
        List<Path> named = new ArrayList<>();
        for (Path source : files(CHECKOUT, ".*/src/main/.*\\.(java|proto|js|json)")) {
            Matcher page = PAGE_IN_SOURCE.matcher(Files.readString(source));
            while (page.find()) {
                named.add(CHECKOUT.resolve(page.group()));
            }
        }

        assertThat(named).isNotEmpty().allSatisfy(page -> assertThat(page).exists());
    }

    private static List<String> deadLinks(List<Path> pages) throws IOException {
        List<String> dead = new ArrayList<>();
        for (Path page : pages) {
            for (String link : links(page)) {
                Path file = file(page, link);
                int hash = link.indexOf('#');
                if (!Files.exists(file) || (hash >= 0 && !anchors(file).contains(link.substring(hash + 1)))) {
                    dead.add(page + ": " + link);
                }
            }
        }
        return dead;
    }

    private static Path file(Path page, String link) {
        String path = link.split("#", -1)[0];
        return path.isEmpty() ? page : page.resolveSibling(path).normalize();
    }

    private static List<String> links(Path page) throws IOException {
        List<String> links = new ArrayList<>();
        MARKDOWN.parse(Files.readString(page)).accept(new AbstractVisitor() {
            @Override
            public void visit(Link link) {
                links.add(link.getDestination());
                visitChildren(link);
            }

            @Override
            public void visit(Image image) {
                links.add(image.getDestination());
            }
        });
        links.removeIf(link -> link.matches("[a-z]+:.*"));
        return links;
    }

    /** Returns the anchors that GitHub gives to the headings of a page. */
    private static Set<String> anchors(Path page) throws IOException {
        Set<String> anchors = new HashSet<>();
        MARKDOWN.parse(Files.readString(page)).accept(new AbstractVisitor() {
            @Override
            public void visit(Heading heading) {
                String name = text(heading)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("(?U)[^\\w -]", "")
                        .replace(' ', '-');
                String anchor = name;
                for (int repeats = 1; !anchors.add(anchor); repeats++) {
                    anchor = name + "-" + repeats;
                }
            }
        });
        return anchors;
    }

    private static String text(Node node) {
        if (node instanceof Text text) {
            return text.getLiteral();
        }
        if (node instanceof Code code) {
            return code.getLiteral();
        }
        StringBuilder all = new StringBuilder();
        for (Node child = node.getFirstChild(); child != null; child = child.getNext()) {
            all.append(text(child));
        }
        return all.toString();
    }

    /** Returns the files whose paths match a pattern. It does not enter the folders of builds, which change meanwhile. */
    private static List<Path> files(Path folder, String pattern) throws IOException {
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path entered, BasicFileAttributes attributes) {
                boolean generated = !entered.equals(folder)
                        && String.valueOf(entered.getFileName()).matches("target|node_modules|\\..*");
                return generated ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.toString().replace('\\', '/').matches(pattern)) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return files;
    }
}
