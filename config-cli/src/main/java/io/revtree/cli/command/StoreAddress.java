package io.revtree.cli.command;

import io.revtree.ConfigObserver;
import io.revtree.Keyring;
import io.revtree.service.value.Arguments;
import io.revtree.store.StoreUrl;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The address of a tree in a store that this process opens.
 *
 * @param url the URL as the user gave it
 */
public record StoreAddress(String url) implements TreeAddress {

    /** The branch of a command that names none. */
    public static final String MAIN = "main";

    /** Returns the URL for reading the store, which works while another process writes to it. */
    public String urlToRead() {
        return StoreUrls.withOption(url, "readonly", "true");
    }

    /** Returns the URL for writing to the store. The store must exist, so that a misspelt path does not create one. */
    public String urlToWrite() {
        return StoreUrls.withOption(url, "create", "false");
    }

    /** Returns a name for people: the last two parts of the URL's path and its option {@code tree}. It is empty without both. */
    public String treeName() {
        StoreUrl parsed = StoreUrl.parse(url);
        List<String> parts = Stream.of((parsed.path() + "/" + parsed.option("tree", "")).split("[/\\\\]", -1))
                .filter(part -> !part.matches("\\.*"))
                .toList();
        return String.join("/", parts.subList(Math.max(0, parts.size() - 2), parts.size()));
    }

    /** Returns whether the process that writes to the store keeps all others from doing so. */
    public boolean hasOneWriter() {
        return StoreUrl.parse(url).scheme().equals("rocksdb");
    }

    /** Returns an error message without the options that this class has added to the URL. */
    String asGiven(String message) {
        return Pattern.compile("[?&](readonly=true|create=false)")
                .matcher(message)
                .replaceAll(option -> url.contains(option.group()) ? "$0" : "");
    }

    @Override
    public TreeConnection open(@Nullable String branch, @Nullable String author, Consumer<String> warnings) {
        return open(branch, author, null, warnings);
    }

    @Override
    public StoreAddress store() {
        return this;
    }

    /** Opens the tree with private keys, or with null without any. */
    TreeConnection open(
            @Nullable String branch, @Nullable String author, @Nullable Keyring keyring, Consumer<String> warnings) {
        return author == null
                ? open(urlToRead(), branch, "", keyring, warnings)
                : open(urlToWrite(), branch, author, keyring, warnings);
    }

    /** Opens the tree for a reader who has a name. */
    TreeConnection openToRead(
            @Nullable String branch, String reader, @Nullable Keyring keyring, Consumer<String> warnings) {
        return open(urlToRead(), branch, reader, keyring, warnings);
    }

    private static TreeConnection open(
            String url, @Nullable String branch, String author, @Nullable Keyring keyring, Consumer<String> warnings) {
        OpenTree tree = OpenTree.load(
                url, Objects.requireNonNullElse(branch, MAIN), author, keyring, new WatchWarnings(warnings));
        return new TreeConnection(tree.service(), null, tree::close);
    }

    @Override
    public String options() {
        return "--store " + Arguments.quoted(StoreUrl.parse(url).toString());
    }

    /** Observer of the problems of a running watch. */
    private record WatchWarnings(Consumer<String> warnings) implements ConfigObserver {

        @Override
        public void watchDelayed(String branch, Throwable fault) {
            warnings.accept("branch '" + branch + "' cannot be read now, and is tried again: " + fault.getMessage());
        }

        @Override
        public void changesUnreadable(String branch, Throwable fault) {
            warnings.accept("changes on branch '" + branch + "' cannot be read: " + fault.getMessage());
        }
    }
}
