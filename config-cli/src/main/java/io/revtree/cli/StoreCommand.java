package io.revtree.cli;

import io.revtree.ConfigObserver;
import io.revtree.MergeConflictException;
import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.StoreUrl;
import java.io.OutputStream;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** A command that works on one store, given by {@code --store} or REVTREE_STORE. */
abstract class StoreCommand implements Callable<Integer> {

    private static final int TYPED_MAX = 200;

    @ParentCommand
    @SuppressWarnings("NullAway.Init") // set by picocli
    private Revtree revtree;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Option(
            names = "--store",
            paramLabel = "URL",
            description = "The URL of the store, such as rocksdb:./inventory; by default that in REVTREE_STORE.")
    private @Nullable String store;

    @Option(names = "--branch", paramLabel = "BRANCH", description = "The branch to work on; by default main.")
    private String branch = "main";

    /** Converts the nodes of the tree that was opened; null until then. */
    private @Nullable Json json;

    /** Description of the completed write, in case the results cannot be printed; null if nothing was written. */
    private @Nullable String landed;

    /** The option that this command added to the URL, which error messages must not show. */
    private String appended = "";

    @Override
    public final Integer call() {
        if (!isPaged() || !terminal().hasReader()) {
            run(terminal().out());
            return 0;
        }
        try (Pager pager = new Pager(terminal())) {
            run(pager);
        }
        return 0;
    }

    private void run(OutputStream stream) {
        Output out = new Output(stream, revtree.style());
        try {
            run(out);
            out.flush();
        } catch (Output.NotWrittenException e) {
            if (landed == null) {
                throw e;
            }
            note(landed + ", but " + e.getMessage());
        } catch (MergeConflictException e) {
            int conflicts = new ConflictLines(Objects.requireNonNull(json), out).print(e.conflicts());
            out.flush();
            throw new CommandFault(
                    (conflicts == 1 ? "1 conflict" : conflicts + " conflicts") + "; nothing was committed. "
                            + conflictAdvice(),
                    e);
        } catch (InvalidStoreUrlException e) {
            throw usage(String.valueOf(e.getMessage()).replace(appended, ""));
        }
    }

    /** Returns whether the results can be long, so that a person reads them in a pager. */
    boolean isPaged() {
        return false;
    }

    /** Returns what the user can do about conflicts, as a sentence without a full stop. */
    String conflictAdvice() {
        return "Give both sides the same values there, and try again";
    }

    /**
     * Notes what the command has done, as the beginning of a sentence. If its results cannot be printed, the user is
     * told, and the exit code is still 0, so that no script does it twice.
     */
    final void landed(String done) {
        landed = done;
    }

    abstract void run(Output out);

    final Terminal terminal() {
        return revtree.terminal();
    }

    /** Prints a note for the user on stderr. */
    final void note(String text) {
        Output err = new Output(terminal().err());
        err.line("revtree: " + text);
        err.flush();
    }

    /** Returns a command that the user can type to go on with the same store. Secrets in its URL are left out. */
    final String nextCommand(String arguments) {
        String option = store == null
                ? ""
                : " --store " + Text.quoted(StoreUrl.parse(store).toString());
        return terminal().command() + " " + arguments + option;
    }

    /**
     * Returns the command with its arguments, to be the message of a commit. Of fields it has only the names, because a
     * message can outlive a value, which may be a secret. It has at most 200 characters.
     */
    final String typed() {
        String text = spec.positionalParameters().stream()
                .flatMap(argument -> argument.originalStringValues().stream())
                .map(value -> " " + Text.plain(value.startsWith("/") ? value : value.split("=", 2)[0]))
                .collect(Collectors.joining("", spec.name(), ""));
        return text.codePointCount(0, text.length()) <= TYPED_MAX
                ? text
                : text.substring(0, text.offsetByCodePoints(0, TYPED_MAX - 1)) + "…";
    }

    final ParameterException usage(String problem) {
        return new ParameterException(spec.commandLine(), problem);
    }

    /** Returns the URL of the store, as the user gave it. */
    final String url() {
        String url = store != null ? store : terminal().environment().get("REVTREE_STORE");
        if (url == null || url.isEmpty()) {
            throw usage(
                    "no store was given; use --store URL, such as --store rocksdb:./inventory, or set REVTREE_STORE");
        }
        return StoreUrls.notFolder(url);
    }

    /** Returns the branch to work on. */
    final String branch() {
        return branch;
    }

    /** Returns the URL for reading the store, which works while another process writes to it. */
    final String urlToRead() {
        return with("readonly", "true");
    }

    /** Returns the URL for writing to the store, which must exist. */
    final String urlToWrite() {
        return with("create", "false");
    }

    /** Opens the tree for writing. It must exist, so that a misspelt path does not create a store. */
    final OpenTree openToWrite(String author) {
        return openToWrite(author, new ConfigObserver() {});
    }

    /** Opens the tree for writing, with an observer for a command that runs until it is interrupted. */
    final OpenTree openToWrite(String author, ConfigObserver observer) {
        return opened(OpenTree.load(with("create", "false"), branch, author, observer));
    }

    /** Opens the tree for reading, which works while another process writes to it. */
    final OpenTree openToRead() {
        return opened(OpenTree.load(with("readonly", "true"), branch, ""));
    }

    private OpenTree opened(OpenTree tree) {
        json = tree.json();
        return tree;
    }

    /** Opens the tree for reading, with an observer for a command that runs until it is interrupted. */
    final OpenTree openToWatch(ConfigObserver observer) {
        return OpenTree.load(with("readonly", "true"), branch, "", observer);
    }

    private String with(String name, String value) {
        String url = url();
        String opened = StoreUrls.withOption(url, name, value);
        appended = opened.substring(url.length());
        return opened;
    }
}
