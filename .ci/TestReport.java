import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Summary of the XML reports of Surefire and Failsafe that its arguments name. {@code verify} prints it at its end. */
final class TestReport {

    /** More tests than these with the same reason, such as a missing server, share one line. */
    private static final int LISTED_ALIKE_MAX = 3;

    private static final int MESSAGE_CHARS_MAX = 600;

    /** Frames that are shown of a failure, and of its innermost cause. */
    private static final int FRAMES_MAX = 3;

    private record Remark(String test, String text) {}

    private final List<Remark> skipped = new ArrayList<>();
    private final List<Remark> failed = new ArrayList<>();
    private int passed;

    public static void main(String[] files) throws ParserConfigurationException {
        TestReport report = new TestReport();
        for (String file : files) {
            report.read(Path.of(file));
        }
        report.print();
    }

    private void read(Path file) throws ParserConfigurationException {
        String suite = file.getFileName().toString().replaceAll("^TEST-|\\.xml$", "");
        try {
            NodeList tests = DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(file.toFile())
                    .getElementsByTagName("testcase");
            for (int i = 0, count = tests.getLength(); i < count; i++) {
                add(suite, (Element) tests.item(i));
            }
        } catch (IOException | SAXException e) {
            failed.add(new Remark(suite, "    " + file + " cannot be read: " + e.getMessage()));
        }
    }

    private void add(String suite, Element test) {
        if (test.getElementsByTagName("skipped").item(0) instanceof Element skip) {
            skipped.add(new Remark(name(suite, test), reason(skip)));
        } else if (test.getElementsByTagName("failure").item(0) instanceof Element failure) {
            failed.add(new Remark(name(suite, test), details(failure)));
        } else if (test.getElementsByTagName("error").item(0) instanceof Element error) {
            failed.add(new Remark(name(suite, test), details(error)));
        } else {
            passed++;
        }
    }

    /**
     * Returns the full name of a test. A test of a contract has the class of the contract, so the suite that ran it is
     * put in front. A test on a topology has that in brackets behind its class, and its suite behind a hyphen.
     */
    private static String name(String suite, Element test) {
        String type = test.getAttribute("classname");
        boolean isOwn = type.startsWith(suite) || suite.startsWith(type.replaceFirst("\\([a-z-]+\\)$", "") + "-");
        return (isOwn ? "" : suite + " > ") + type + "." + test.getAttribute("name");
    }

    /** Returns the attribute of a disabled test, or else the message in the stack trace of a failed assumption. */
    private static String reason(Element skip) {
        String reason = skip.getAttribute("message");
        if (reason.isEmpty()) {
            reason = skip.getTextContent().split("\n\\s+at ", 2)[0].replaceFirst("^[^:]*:?", "");
        }
        return reason.replace("Assumption failed: ", "").replaceAll("\\s+", " ").strip();
    }

    /** Returns indented lines: the exception and its innermost cause, each with its first frames in the project. */
    private static String details(Element failure) {
        String trace = failure.getTextContent().isBlank() ? failure.getAttribute("message") : failure.getTextContent();
        int cause = trace.lastIndexOf("\nCaused by: ");
        return cause < 0 ? brief(trace) : brief(trace.substring(0, cause)) + "\n" + brief(trace.substring(cause));
    }

    private static String brief(String trace) {
        String message = trace.split("\n\tat ", 2)[0].replaceAll("\\s+", " ").strip();
        return "    " + message.substring(0, Math.min(message.length(), MESSAGE_CHARS_MAX))
                + trace.lines()
                        .filter(line -> line.startsWith("\tat io.revtree."))
                        .limit(FRAMES_MAX)
                        .map(frame -> "\n      " + frame.strip())
                        .collect(Collectors.joining());
    }

    private void print() {
        System.out.println(skipped.isEmpty() ? "Skipped: nothing." : "Skipped:");
        Map<String, Long> alike = skipped.stream().collect(Collectors.groupingBy(Remark::text, Collectors.counting()));
        Set<String> printed = new HashSet<>();
        for (Remark skip : skipped) {
            long count = alike.get(skip.text());
            if (count <= LISTED_ALIKE_MAX) {
                System.out.println("  " + skip.test() + ": " + skip.text());
            } else if (printed.add(skip.text())) {
                System.out.println("  " + count + " tests: " + skip.text());
            }
        }
        if (!failed.isEmpty()) {
            System.out.println("Failed:");
            failed.forEach(failure -> System.out.println("  " + failure.test() + "\n" + failure.text()));
        }
        System.out.println("\n" + passed + " passed, " + failed.size() + " failed, " + skipped.size() + " skipped");
    }
}
