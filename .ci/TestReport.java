import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Summary of the XML reports of Surefire and Failsafe that stdin names, which {@code verify} prints at its end.
 *
 * <p>The first argument is a file for the details. A second one names the list of permitted skips; the exit code is then 1 if no test
 * passed, if one failed, or if one was skipped that is not listed.
 */
final class TestReport {

    private static final int PRINTED_MAX = 8;
    private static final int SLOWEST_MAX = 20;
    private static final int MESSAGE_CHARS_MAX = 600;

    /** Frames that are shown of a failure, and of its innermost cause. */
    private static final int FRAMES_MAX = 3;

    private record Remark(String test, String text) {}

    private final List<Remark> skipped = new ArrayList<>();
    private final List<Remark> failed = new ArrayList<>();
    private final Map<String, Double> secondsBySuite = new HashMap<>();
    private final Set<String> modules = new HashSet<>();
    private int passed;

    public static void main(String[] args) throws IOException, ParserConfigurationException {
        TestReport report = new TestReport();
        for (String file : new String(System.in.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
            report.modules.add(file.substring(0, file.indexOf("/target/")));
            report.read(Path.of(file));
        }
        boolean isStrict = args.length > 1;
        if (isStrict) {
            report.failUnlistedSkips(Path.of(args[1]));
        }
        report.print(Path.of(args[0]));
        System.exit(isStrict && (report.passed == 0 || !report.failed.isEmpty()) ? 1 : 0);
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
        secondsBySuite.merge(suite, Double.parseDouble("0" + test.getAttribute("time")), Double::sum);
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

    private void failUnlistedSkips(Path list) throws IOException {
        List<Pattern> permitted = Files.readAllLines(list).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> Pattern.compile(Pattern.quote(line).replace("*", "\\E.*\\Q")))
                .toList();
        for (Remark skip : List.copyOf(skipped)) {
            String line = skip.test() + ": " + skip.text();
            if (permitted.stream().noneMatch(each -> each.matcher(line).find())) {
                skipped.remove(skip);
                failed.add(new Remark(skip.test(), "    skipped, but not listed in " + list + ": " + skip.text()));
            }
        }
    }

    private void print(Path details) throws IOException {
        List<String> failures =
                failed.stream().map(each -> "  " + each.test() + "\n" + each.text()).toList();
        List<String> lines = new ArrayList<>(List.of("Failed:"));
        lines.addAll(failures);
        lines.add("Slowest:");
        secondsBySuite.entrySet().stream()
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .limit(SLOWEST_MAX)
                .forEach(each -> lines.add(String.format(Locale.ROOT, "%6.1f s %s", each.getValue(), each.getKey())));
        lines.add("Skipped:");
        skipped.forEach(skip -> lines.add("  " + skip.test() + ": " + skip.text()));
        Files.write(details, lines);

        if (modules.isEmpty()) {
            System.out.println("No test ran.");
            return;
        }
        if (!failures.isEmpty()) {
            System.out.println("Failed:");
            failures.stream().limit(PRINTED_MAX).forEach(System.out::println);
        }
        System.out.printf(
                "%d passed, %d failed, %d skipped, in %d %s; %s has the failed, slowest and skipped tests.%n",
                passed, failed.size(), skipped.size(), modules.size(), modules.size() == 1 ? "module" : "modules", details);
    }
}
