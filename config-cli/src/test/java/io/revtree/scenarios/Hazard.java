package io.revtree.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A row of the {@link HazardTable}: a write, and the exact codes of its advice.
 *
 * @param history the commits that a colleague makes first
 * @param reviewCodes the codes in the review of the proposed write, which does not know the request
 */
record Hazard(String name, Consumer<Stage> history, Input input, Set<String> codes, Set<String> reviewCodes) {

    /** The form in which a write is given. */
    sealed interface Input {

        /** Returns whether a door can make the write. */
        default boolean fits(Door.Kind door) {
            boolean isShell = door == Door.Kind.STORE_SHELL || door == Door.Kind.SERVER_SHELL;
            return isShell || this instanceof Request || this instanceof Folder;
        }
    }

    /** A write without files. */
    record Request(Write write) implements Input {

        /** Returns whether the page can make the write. It replaces no subtree, and selects nodes by their paths. */
        boolean fitsPage() {
            return write.verb() != Write.Verb.REPLACE && write.conditions().isEmpty();
        }
    }

    /**
     * Files to import into {@code /hosts}.
     *
     * @param source the name of the one file to import, or a dot for all
     */
    record Import(String source, Map<String, String> files, Charset encoding) implements Input {}

    /** A command whose options only the shell has. */
    record Command(String line) implements Input {}

    /**
     * A checkout of the folder of all hosts.
     *
     * @param hosts the text of each file by its key, which is YAML as well as lenient JSON
     */
    record Folder(Map<String, String> hosts) implements Input {

        Folder with(String key, String host) {
            Map<String, String> changed = new HashMap<>(hosts);
            changed.put(key, host);
            return new Folder(changed);
        }

        Path writtenFor(Stage stage) {
            Map<String, String> files = new HashMap<>(Map.of("revtree.yaml", "{name: config, patterns: ['/hosts/*']}"));
            hosts.forEach((key, host) -> files.put("hosts/" + key + ".yaml", host));
            return stage.directory(files, UTF_8);
        }

        JsonObject json() {
            JsonArray files = new JsonArray();
            hosts.forEach((key, host) -> files.add(JsonParser.parseString(
                    "{path: '/hosts/%s', value: {name: %s, %s}".formatted(key, key, host.substring(1)))));
            return JsonParser.parseString("{name: config, patterns: ['/hosts/*'], files: " + files + "}")
                    .getAsJsonObject();
        }
    }

    static Hazard hazard(String name, Input input, String... codes) {
        return new Hazard(name, stage -> {}, input, Set.of(codes), Set.of(codes));
    }

    static Hazard hazard(String name, Write write, String... codes) {
        return hazard(name, new Request(write), codes);
    }

    static Hazard harmless(String name, Input input) {
        return hazard(name, input);
    }

    static Hazard harmless(String name, Write write) {
        return hazard(name, write);
    }

    Hazard after(Consumer<Stage> step) {
        return new Hazard(name, history.andThen(step), input, codes, reviewCodes);
    }

    /** Returns this row with commands in its history. */
    Hazard after(String... commands) {
        return after(stage -> List.of(commands).forEach(command -> stage.administer(command.split(" "))));
    }

    Hazard afterApplying(Folder folder, String... options) {
        return after(stage -> stage.administer(
                Stream.concat(Stream.of("apply", folder.writtenFor(stage).toString()), Stream.of(options))
                        .toArray(String[]::new)));
    }

    Hazard inReview(String... others) {
        return new Hazard(name, history, input, codes, Set.of(others));
    }

    @Override
    public String toString() {
        return name;
    }
}
