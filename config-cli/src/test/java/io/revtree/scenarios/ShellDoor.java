package io.revtree.scenarios;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.revtree.cli.CommandLineRun;
import io.revtree.cli.CommandLineRun.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The shell, by command lines, stdout, stderr and exit codes.
 *
 * @param kind the kind that the environment of the shell selects
 * @param shell the shell with that environment
 */
record ShellDoor(Kind kind, CommandLineRun shell) implements Door {

    private static final Pattern CHANGE_ID = Pattern.compile("change ([0-9a-f]{64})$", Pattern.MULTILINE);
    private static final Pattern ADVICE_CODE = Pattern.compile(" \\[([a-z-]+)]$", Pattern.MULTILINE);

    @Override
    public JsonElement get(String path, String revision, int depth) {
        Result printed = shell.run("get", path, "--at", revision, depth < 0 ? "--deep" : "--depth=" + depth);
        return JsonParser.parseString(succeeded(printed).out());
    }

    @Override
    public Revealed reveal(String path) {
        Result printed = shell.run("get", path, "--reveal");
        List<String> named = printed.err()
                .lines()
                .filter(line -> line.startsWith("revtree: /"))
                .map(line -> line.split(": ", 3)[1])
                .toList();
        if (printed.out().isEmpty() || named.isEmpty()) {
            succeeded(printed);
        } else {
            assertThat(printed.code()).as(printed.command()).isEqualTo(1);
        }
        return new Revealed(JsonParser.parseString(printed.out()).getAsJsonObject(), named);
    }

    @Override
    public String seal(String path, String field, String value) {
        return succeeded(shell.runWith(value, "seal", path, field)).out().strip();
    }

    @Override
    public Stream<String> keys(String container, String revision) {
        return lines("ls", container, "--at", revision);
    }

    @Override
    public List<String> find(String pattern, String revision, String... values) {
        return lines(Stream.concat(Stream.of("find", "--at", revision, pattern), Stream.of(values))
                        .toArray(String[]::new))
                .map(ShellDoor::firstColumn)
                .toList();
    }

    @Override
    public List<String> log(String path, String revision, Map<String, String> filters) {
        Stream<String> options =
                filters.entrySet().stream().map(filter -> "--" + filter.getKey() + "=" + filter.getValue());
        return lines(Stream.concat(Stream.of("log", path, "--at", revision), options)
                        .toArray(String[]::new))
                .map(ShellDoor::commit)
                .toList();
    }

    @Override
    public List<String> diff(String from, String to, String path) {
        return lines("diff", from, to, path, "--whole").toList();
    }

    @Override
    public Map<String, String> blame(String path, String revision) {
        return lines("blame", path, "--at", revision).collect(toMap(ShellDoor::firstColumn, ShellDoor::commit));
    }

    @Override
    public List<String> check(String revision) {
        Result printed = shell.run("check", "--at", revision);
        if (printed.out().isEmpty()) {
            succeeded(printed);
        } else {
            assertThat(printed.code()).as(printed.command()).isEqualTo(1);
        }
        return printed.out().lines().toList();
    }

    @Override
    public List<String> references(String path, String revision) {
        return lines("refs", path, "--at", revision)
                .map(line -> line.replace('\t', ' '))
                .toList();
    }

    @Override
    public Outcome write(Write write) {
        Result printed = run(write);
        return write.isDryRun() ? previewed(printed) : committed(printed);
    }

    Result run(Write write) {
        List<String> words = new ArrayList<>(command(write));
        write.options()
                .forEach(option -> words.add("--" + option.getKey().replace('_', '-') + "=" + option.getValue()));
        if (write.isDryRun()) {
            words.add("--dry-run");
        }
        if (kind == Kind.STORE_SHELL
                && !words.contains("--propose=true")
                && words.stream().anyMatch(word -> word.startsWith("--confirm-within"))) {
            words.add("--detach");
        }
        Result located = shell.runWith(write.value().toString(), words.toArray(String[]::new));
        // Only the shell knows the text of a value; ViolationsTest has its lines.
        String out = located.out().replaceAll("(?m)^! stdin:\\d+:\\d+: ", "! ");
        return new Result(located.command(), located.code(), out, located.err());
    }

    private static Outcome committed(Result printed) {
        if (succeeded(printed).out().isEmpty()) {
            assertThat(printed.err()).contains("nothing changed");
            return Outcome.UNCHANGED;
        }
        return Outcome.committed(printed.out().strip());
    }

    private static List<String> command(Write write) {
        return switch (write.verb()) {
            case PATCH -> List.of("set", write.path());
            case ASSIGN ->
                Stream.concat(
                                Stream.of("set", write.path()),
                                write.value().getAsJsonArray().asList().stream().map(JsonElement::getAsString))
                        .toList();
            case ADD -> List.of("add", write.path());
            case REPLACE -> List.of("import", "-", write.path());
            case REMOVE -> List.of("rm", write.path());
            case MOVE -> List.of("mv", write.path(), write.value().getAsString());
            case RESTORE -> List.of("restore", write.path(), write.revision());
            case UNDO -> List.of("undo", write.path());
            case MERGE -> List.of("merge", write.revision());
            case REVERT -> List.of(("revert " + write.revision()).split(" "));
            case CHERRY_PICK -> List.of("cherry-pick", write.revision());
        };
    }

    /** Returns the outcome of a dry run. It exits with 1 if it has printed a conflict or a violation. */
    private static Outcome previewed(Result printed) {
        List<String> lines = printed.out().lines().toList();
        if (lines.stream().anyMatch(line -> line.startsWith("! "))) {
            assertThat(printed.code()).as(printed.command()).isEqualTo(1);
        } else {
            succeeded(printed);
        }
        Matcher change = CHANGE_ID.matcher(printed.err());
        return new Outcome(Outcome.Kind.PREVIEWED, change.find() ? change.group(1) : "", lines);
    }

    @Override
    public Map<String, String> refs(Ref kind) {
        return lines(command(kind)).collect(toMap(ShellDoor::firstColumn, ShellDoor::commit));
    }

    @Override
    public void setRef(Ref kind, String name, String revision) {
        succeeded(shell.run(command(kind), name, revision));
    }

    @Override
    public void deleteRef(Ref kind, String name) {
        succeeded(shell.run(command(kind), "-d", name));
    }

    private static String command(Ref kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public long propose(String branch, String title) {
        return Long.parseLong(
                succeeded(shell.run("propose", branch, "-m", title)).out().strip());
    }

    @Override
    public List<JsonObject> proposals(boolean hasEnded) {
        return statusLines("proposals", "--json", "--all=" + hasEnded);
    }

    @Override
    public JsonObject review(long id) {
        return statusLines("proposals", Long.toString(id), "--json").get(0);
    }

    @Override
    public void approve(long id, String change) {
        succeeded(shell.run("approve", Long.toString(id), "--expect", change));
    }

    @Override
    public void reject(long id, String reason) {
        succeeded(shell.run("reject", Long.toString(id), "-m", reason));
    }

    @Override
    public Outcome land(long id, @Nullable String change) {
        return committed(
                change == null
                        ? shell.run("land", Long.toString(id), "--detach")
                        : shell.run("land", Long.toString(id), "--detach", "--expect", change));
    }

    @Override
    public List<String> unconfirmed() {
        return statusLines("unconfirmed", "--json").stream()
                .map(status -> Answers.text(status, "commit"))
                .toList();
    }

    @Override
    public JsonObject deadline(String revision) {
        return statusLines("unconfirmed", revision, "--json").get(0);
    }

    @Override
    public void confirm(@Nullable String revision) {
        succeeded(revision == null ? shell.run("confirm") : shell.run("confirm", revision));
    }

    @Override
    public void extend(String revision, int seconds) {
        succeeded(shell.run("confirm", revision, "--extend", seconds + "s"));
    }

    @Override
    public void rollback(@Nullable String revision) {
        succeeded(revision == null ? shell.run("rollback") : shell.run("rollback", revision));
    }

    @Override
    public JsonObject status(String reconciler) {
        return statusLines("status", reconciler, "--json").get(0);
    }

    @Override
    public List<String> pending(String reconciler) {
        return statusLines("status", reconciler, "--json", "--pending").stream()
                .map(Answers::target)
                .toList();
    }

    @Override
    public boolean hasArrived(String reconciler, String revision) {
        Result printed = shell.run("status", reconciler, "--wait", revision, "--timeout", "0s");
        if (printed.out().isEmpty()) {
            succeeded(printed);
        }
        return printed.code() == 0;
    }

    @Override
    public void retry(String reconciler, @Nullable String path) {
        succeeded(shell.run("retry", reconciler, path == null ? "--all" : path));
    }

    @Override
    public void setPaused(String reconciler, boolean isPaused) {
        succeeded(shell.run(isPaused ? "pause" : "resume", reconciler));
    }

    /** Returns the objects that a command has printed. Its exit code 1 is a refusal only if there are none. */
    private List<JsonObject> statusLines(String... words) {
        Result printed = shell.run(words);
        return (printed.out().isEmpty() ? succeeded(printed) : printed)
                .out()
                .lines()
                .map(line -> JsonParser.parseString(line).getAsJsonObject())
                .toList();
    }

    @Override
    public List<String> watch(String pattern, String from, int count) {
        return lines("watch", pattern, "--from", from, "-n", Integer.toString(count))
                .map(line -> JsonParser.parseString(line).getAsJsonObject())
                .map(line -> Answers.event(line, line))
                .toList();
    }

    private Stream<String> lines(String... words) {
        return succeeded(shell.run(words)).out().lines();
    }

    static Result succeeded(Result printed) {
        if (printed.code() != 0) {
            throw new Refusal(
                    "exit " + printed.code(),
                    printed.err(),
                    printed.out().lines().toList(),
                    advice(printed.err()));
        }
        return printed;
    }

    /** Returns the codes with which some lines end. */
    static List<String> advice(String lines) {
        return ADVICE_CODE.matcher(lines).results().map(found -> found.group(1)).toList();
    }

    private static String firstColumn(String line) {
        return line.substring(0, line.indexOf('\t'));
    }

    /** Returns the commit of a line whose last columns are author and message. */
    private static String commit(String line) {
        String[] columns = line.split("\t", -1);
        return columns[columns.length - 2] + ": " + columns[columns.length - 1];
    }
}
