package io.revtree.service.git;

import io.revtree.Commit;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The writer of one branch in the format of {@code git fast-import}. It percent-escapes the characters that Git forbids. Not thread-safe. */
final class FastImport {

    /** The rules of {@code git check-ref-format}, and a percent sign that would look like an escape. */
    private static final Pattern FORBIDDEN_IN_NAME = Pattern.compile("[\\x00-\\x20\\x7f~^:?*\\[\\\\]|(?<=@)\\{"
            + "|(?<=^|[/.])\\.|\\.(?=\\z|lock(?:/|\\z))|(?<=^|/)/|/\\z|%(?=\\p{XDigit}{2})");

    private static final Pattern FORBIDDEN_OR_SLASH = Pattern.compile(FORBIDDEN_IN_NAME + "|(/)");
    private static final Pattern FORBIDDEN_IN_IDENTITY = Pattern.compile("[<>\\x00-\\x1f]");
    private static final Pattern NAME_AND_ADDRESS = Pattern.compile("([^<>]*)<([^<>]+)>\\s*");
    private static final Pattern ENDS_WITH_TRAILER = Pattern.compile("\\n[\\w-]++: .*+\\z");
    private static final Pattern ADDRESS = Pattern.compile("[^\\s<>@]+@[^\\s<>@]+");

    /** Git keeps a ref in a file, whose name has at most 255 bytes with the ending of its lock. */
    private static final int NAME_BYTES_MAX = 250;

    private static final int SHORTENED_CHARS = 40;

    private final Consumer<String> out;
    private final String branch;

    /** Creates the writer for a branch, whose name comes from {@link #refName}. */
    FastImport(Consumer<String> out, String branch) {
        this.out = out;
        this.branch = "refs/heads/" + branch;
    }

    /** Begins a commit with the files of the previous one. */
    void commit(Commit commit, List<String> coAuthors) {
        String stamp =
                identity(commit.author()) + " " + Math.max(0, commit.time().getEpochSecond()) + " +0000\n";
        String message = commit.message().replace("\0", "%00");
        if (!coAuthors.isEmpty()) {
            // Git reads trailers only in the last paragraph, which may have the approvers.
            message = message.stripTrailing();
            message += (ENDS_WITH_TRAILER.matcher(message).find() ? "\n" : "\n\n")
                    + coAuthors.stream()
                            .map(author -> "Co-authored-by: " + identity(author))
                            .collect(Collectors.joining("\n"));
        }
        out.accept("commit " + branch + "\nauthor " + stamp + "committer " + stamp);
        data(message.isEmpty() || message.endsWith("\n") ? message : message + "\n");
    }

    void removeAll() {
        out.accept("deleteall\n");
    }

    void remove(String file) {
        out.accept("D " + file + "\n");
    }

    void write(String file, String text) {
        out.accept("M 100644 inline " + file + "\n");
        data(text);
    }

    /** Gives the last commit a tag, whose name comes from {@link #refName}. */
    void tag(String name) {
        out.accept("reset refs/tags/" + name + "\nfrom " + branch + "\n");
    }

    void end() {
        out.accept("done\n");
    }

    private void data(String text) {
        out.accept("data " + text.getBytes(StandardCharsets.UTF_8).length + "\n" + text + "\n");
    }

    /** Returns an author as Git's pair of a name and an e-mail address, which is empty unless the author has one. */
    private static String identity(String author) {
        Matcher both = NAME_AND_ADDRESS.matcher(author);
        String address =
                both.matches() ? both.group(2) : ADDRESS.matcher(author).matches() ? author : "";
        String name = both.matches() ? both.group(1) : author;
        return escaped(FORBIDDEN_IN_IDENTITY, name.isBlank() ? "unknown" : name.strip()) + " <"
                + escaped(FORBIDDEN_IN_IDENTITY, address) + ">";
    }

    /**
     * Returns a name that Git takes for a ref. Different names stay different.
     *
     * @param others the names beside it, since Git cannot have both {@code v1} and {@code v1/rc}
     */
    static String refName(String name, Set<String> others) {
        String free = FORBIDDEN_OR_SLASH
                .matcher(name)
                .replaceAll(found -> found.group(1) == null || others.contains(name.substring(0, found.start()))
                        ? escape(found)
                        : "/");
        return free.getBytes(StandardCharsets.UTF_8).length <= NAME_BYTES_MAX
                ? free
                : free.substring(0, SHORTENED_CHARS).replaceAll("[^\\w-]", "_") + "-"
                        + UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the path of a file with the same escapes, so that none of its parts is empty or begins with a dot. */
    static String fileName(String name) {
        return escaped(FORBIDDEN_IN_NAME, name);
    }

    private static String escaped(Pattern forbidden, String text) {
        return forbidden.matcher(text).replaceAll(FastImport::escape);
    }

    private static String escape(MatchResult asciiCharacter) {
        return "%%%02X".formatted((int) asciiCharacter.group().charAt(0));
    }
}
