package io.revtree.benchmarks;

import com.google.gson.JsonElement;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.Conflict;
import io.revtree.MergeChoice;
import io.revtree.Schema;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.service.yaml.YamlText;
import io.revtree.service.yaml.YamlWriter;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares deep merges with {@code git merge-file} on exported YAML. Each side makes one to three {@link RandomEdit random edits} of a
 * file. The arguments are a descriptor set, the name of the root message, and YAML files of that type.
 *
 * <p>{@code -Dtrials} sets the number of merges for each file, and {@code -Dkeys=pkg.Message.field=name,…} merge keys. The files of each wrong
 * merge are kept in a temporary folder.
 */
public final class GitMerges {

    /** A merge is wrong if it differs from the edits of both sides, or if it accepts edits that contradict each other. */
    private enum Verdict {
        RIGHT,
        CONFLICT,
        WRONG
    }

    private record Side(List<RandomEdit> edits, Message tree) {}

    private static final int TRIALS = Integer.getInteger("trials", 200);
    private static final List<String> NAMES = List.of("ours.yaml", "base.yaml", "theirs.yaml");

    private final Schema schema;
    private final JsonCodec codec;
    private final ConfigRoot root;
    private final Path folder;
    private final Random random = new Random(Long.getLong("seed", 1));
    private final Map<String, Integer> counts = new TreeMap<>();
    private int kept;

    private GitMerges(Schema schema, ConfigRoot root, Path folder) {
        this.schema = schema;
        this.codec = new JsonCodec(schema.root(), schema.anyTypes());
        this.root = root;
        this.folder = folder;
    }

    /** Prints how often each pair of verdicts occurs. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        if (arguments.length < 3) {
            System.err.println("usage: GitMerges DESCRIPTOR_SET ROOT_MESSAGE FILE.yaml...");
            System.exit(2);
        }
        FileDescriptorSet files = FileDescriptorSet.parseFrom(Files.readAllBytes(Path.of(arguments[0])));
        Schema.Builder builder =
                Schema.builder(files, arguments[1]).anyTypes(files).deepMerge();
        Stream.of(System.getProperty("keys", "").split(",", -1))
                .filter(key -> key.contains("="))
                .forEach(key ->
                        builder.mergeKey(key.substring(0, key.indexOf('=')), key.substring(key.indexOf('=') + 1)));
        Schema schema = builder.build();
        try (KvStore store = KvStores.open("memory:");
                ConfigRoot root =
                        ConfigRoot.builder(store, schema).create(DynamicMessage.getDefaultInstance(schema.root()))) {
            GitMerges merges = new GitMerges(schema, root, Files.createTempDirectory("git-merges"));
            for (String file : List.of(arguments).subList(2, arguments.length)) {
                root.replaceSubtree(
                        "/", merges.codec.read(new YamlText(Files.readString(Path.of(file))), schema.root()));
                Message base = root.get("/", -1);
                for (int i = 0; i < TRIALS; i++) {
                    merges.compare(base);
                }
            }
            merges.counts.forEach((verdicts, count) -> System.out.printf("%6d  %s%n", count, verdicts));
            System.out.println("The files of wrong merges are in " + merges.folder);
        }
    }

    private void compare(Message base) throws IOException, InterruptedException {
        JsonElement document = codec.element(base);
        Side ours = side(document);
        Side theirs = side(document);
        boolean isContradictory =
                ours.edits.stream().anyMatch(edit -> theirs.edits.stream().anyMatch(edit::contradicts));
        // Insertions at one place can come in either order.
        List<JsonElement> meant =
                isContradictory ? List.of() : List.of(both(document, ours, theirs), both(document, theirs, ours));

        List<Message> versions = List.of(ours.tree, base, theirs.tree);
        write(folder, versions);
        Verdict git = byGit(meant);
        Verdict revtree = byRevtree(base, ours.tree, theirs.tree, meant);
        String verdicts = "%s edits: revtree %s, git %s"
                .formatted(isContradictory ? "contradictory" : "compatible", revtree, git)
                .toLowerCase(Locale.ROOT);
        counts.merge(verdicts, 1, Integer::sum);
        if (git == Verdict.WRONG || revtree == Verdict.WRONG) {
            Path files = Files.createDirectory(folder.resolve(++kept + "-" + verdicts.replaceAll("\\W+", "-")));
            write(files, versions);
            Files.writeString(files.resolve("edits.txt"), ours.edits + "\n" + theirs.edits + "\n");
        }
    }

    private Side side(JsonElement document) {
        List<RandomEdit> edits = new ArrayList<>();
        int count = 1 + random.nextInt(3);
        while (true) {
            RandomEdit edit = RandomEdit.of(document, random);
            if (edits.stream().anyMatch(edit::contradicts)) {
                continue;
            }
            edits.add(edit);
            JsonElement edited = RandomEdit.apply(document, edits);
            Message tree = edited.equals(document) ? null : parsed(edited.toString());
            if (tree == null) {
                edits.remove(edits.size() - 1); // no change, or not a value of its field
            } else if (edits.size() == count) {
                return new Side(edits, tree);
            }
        }
    }

    private JsonElement both(JsonElement document, Side first, Side second) {
        List<RandomEdit> edits =
                Stream.concat(first.edits.stream(), second.edits.stream()).toList();
        return codec.element(codec.read(RandomEdit.apply(document, edits).toString(), schema.root()));
    }

    private @Nullable Message parsed(String yaml) {
        try {
            return codec.read(new YamlText(yaml), schema.root());
        } catch (InvalidJsonException e) {
            return null;
        }
    }

    private void write(Path into, List<Message> versions) throws IOException {
        for (int i = 0; i < NAMES.size(); i++) {
            YamlWriter yaml = new YamlWriter();
            codec.write(versions.get(i), true, yaml);
            Files.writeString(into.resolve(NAMES.get(i)), yaml + "\n");
        }
    }

    private Verdict byGit(List<JsonElement> meant) throws IOException, InterruptedException {
        int conflicts = new ProcessBuilder("git", "merge-file", "-q", NAMES.get(0), NAMES.get(1), NAMES.get(2))
                .directory(folder.toFile())
                .inheritIO()
                .start()
                .waitFor();
        if (conflicts > Byte.MAX_VALUE) {
            throw new IOException("git merge-file ended with " + conflicts);
        }
        return conflicts > 0
                ? Verdict.CONFLICT
                : verdict(parsed(Files.readString(folder.resolve(NAMES.get(0)))), meant);
    }

    private Verdict byRevtree(Message base, Message ours, Message theirs, List<JsonElement> meant) {
        root.replaceSubtree("/", base);
        try (ConfigTransaction transaction = root.begin()) {
            transaction.replaceSubtree("/", theirs);
            root.replaceSubtree("/", ours);
            List<Conflict> conflicts = transaction.rebase("main", conflict -> MergeChoice.LEAVE);
            return conflicts.isEmpty() ? verdict(transaction.get("/", -1), meant) : Verdict.CONFLICT;
        }
    }

    private Verdict verdict(@Nullable Message merged, List<JsonElement> meant) {
        return merged != null && meant.contains(codec.element(merged)) ? Verdict.RIGHT : Verdict.WRONG;
    }
}
