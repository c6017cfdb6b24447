package io.revtree.service.git;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.LogQuery;
import io.revtree.PrunedRevisionException;
import io.revtree.Schema;
import io.revtree.folder.Folder;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.service.TreeService;
import io.revtree.service.TreeState;
import io.revtree.service.folder.FolderHistory;
import io.revtree.service.folder.FolderHistory.Step;
import io.revtree.service.folder.Manifest;
import io.revtree.service.request.RefKind;
import io.revtree.service.request.RequestException;
import io.revtree.service.text.Format;
import io.revtree.service.text.InputException;
import io.revtree.service.text.InputListener;
import io.revtree.service.text.Text;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One export of a branch's first-parent history for {@code git fast-import}. Each commit has a folder in {@code config}, and the schema
 * in {@code schema}. The stream depends only on the history and the options, so every export gives the same Git ids.
 */
public final class GitExport {

    /** The first line of a stream. After it, Git fails and changes no ref unless the stream is complete; an empty stream would succeed. */
    public static final String BEGINNING = "feature done\n";

    private static final String FOLDER = "config";
    private static final String SCHEMA = "schema";

    private static final Pattern SEALED =
            Pattern.compile(Pattern.quote(SealedText.PREFIX) + "|" + Pattern.quote(SealedText.PREFIX_BASE64));

    /** The authors of a merged branch are taken from this many of its last commits. */
    private static final int MERGED_COMMITS_MAX = 100;

    /**
     * The choices of the user.
     *
     * @param from the revision that becomes the first commit; null for the oldest one
     * @param name the name in the folder's manifest; null for that of its directory
     * @param patterns the nodes that get files; none for the whole tree
     */
    public record Options(
            String branch, @Nullable String from, @Nullable String name, List<String> patterns, Format format) {}

    /**
     * The places where the Git history differs from the branch.
     *
     * @param pruned the number of commits that a prune has dropped, before and between the exported ones
     * @param otherTags the tags of commits that were not exported
     * @param escapedNames the names in Git of the branch and the tags whose names Git forbids
     * @param sealed the number of sealed secrets in the files of the newest commit
     */
    public record Result(long pruned, List<String> otherTags, SortedMap<String, String> escapedNames, long sealed) {}

    private final TreeService service;
    private final Options options;
    private final InputListener listener;
    private final TreeState head;
    private final SplitPatterns patterns;

    private GitExport(TreeService service, Options options, InputListener listener) {
        this.service = service;
        this.options = options;
        this.listener = listener;
        this.head = service.head(options.branch);
        if (TreeState.isPartial(head.commit())) {
            throw RequestException.forbidden(
                    "you may read only a part of the tree, and its history needs the right to read /**; ask an admin for that right");
        }
        if (options.name != null) {
            Folder.checkName(options.name);
        }
        this.patterns = new SplitPatterns(head.schema(), options.patterns);
    }

    /**
     * Writes the stream after its {@link #BEGINNING}. A refusal comes before any output.
     *
     * @param protoTexts returns the files of a schema by their names
     */
    public static Result run(
            TreeService service,
            Options options,
            Function<Schema, Map<String, String>> protoTexts,
            InputListener listener,
            Consumer<String> out) {
        GitExport export = new GitExport(service, options, listener);
        List<CommitId> commits = export.commits();
        export.refusePlainSecrets(commits);
        return export.write(commits, protoTexts, out);
    }

    /** Returns the commits to export, the oldest first. */
    private List<CommitId> commits() {
        String from = options.from;
        CommitId first = from == null ? null : service.at(from).commit().id();
        List<CommitId> commits = new ArrayList<>();
        try (Stream<Commit> log = head.log(LogQuery.ALL)) {
            Iterator<Commit> older = log.iterator();
            boolean hasFirst = false;
            while (!hasFirst && older.hasNext()) {
                CommitId id = older.next().id();
                commits.add(id);
                hasFirst = id.equals(first);
            }
            if (from != null && !hasFirst) {
                throw new InputException("--from " + Text.plain(from) + " is not in the log of "
                        + Text.plain(options.branch) + "; name a commit that revtree log lists");
            }
        }
        Collections.reverse(commits);
        return commits;
    }

    /** Reads the whole history before any of it is written, since Git keeps the objects even of a failed import. */
    private void refusePlainSecrets(List<CommitId> commits) {
        new PlainHistory(service, options.branch, head)
                .refuse(commits, history(), listener.counter("searched for plain secrets"));
    }

    private FolderHistory history() {
        return new FolderHistory(service, patterns::of, options.format);
    }

    /** Returns the other authors of the commits that a merge has brought, which Git does not get. */
    private List<String> coAuthors(Commit merge) {
        if (merge.parents().size() < 2) {
            return List.of();
        }
        String target = merge.parents().get(0).toString();
        try (Stream<Commit> log = service.at(merge.parents().get(1).toString()).log(LogQuery.ALL)) {
            return log.limit(MERGED_COMMITS_MAX)
                    .takeWhile(commit ->
                            service.divergence(commit.id().toString(), target).ahead() > 0)
                    .map(Commit::author)
                    .filter(author -> !author.equals(merge.author()))
                    .distinct()
                    .toList();
        } catch (PrunedRevisionException e) {
            return List.of();
        }
    }

    private Result write(
            List<CommitId> commits, Function<Schema, Map<String, String>> protoTexts, Consumer<String> out) {
        SortedMap<String, Commit> tags = service.refs(RefKind.TAG);
        Map<CommitId, List<String>> tagsByCommit = new HashMap<>();
        tags.forEach((name, commit) -> tagsByCommit
                .computeIfAbsent(commit.id(), id -> new ArrayList<>())
                .add(name));
        SortedMap<String, String> escaped = new TreeMap<>();
        FastImport git = new FastImport(
                out, gitName(options.branch, service.refs(RefKind.BRANCH).keySet(), escaped));
        FolderHistory history = history();
        Map<String, Long> sealedByFile = new HashMap<>();
        Runnable counter = listener.counter("of " + commits.size() + " exported so far");
        for (CommitId id : commits) {
            TreeState state = service.at(id.toString());
            Step step = history.advance(state);
            git.commit(state.commit(), coAuthors(state.commit()));
            if (step.isWhole()) {
                git.removeAll();
                sealedByFile.clear();
                protoTexts
                        .apply(state.schema())
                        .forEach((name, text) -> git.write(SCHEMA + "/" + FastImport.fileName(name), text));
            }
            step.removed().forEach(name -> git.remove(FOLDER + "/" + name));
            step.removed().forEach(sealedByFile::remove);
            for (FolderHistory.File file : step.written()) {
                String text = history.text(file);
                git.write(FOLDER + "/" + file.name(), text);
                sealedByFile.put(file.name(), SEALED.matcher(text).results().count());
            }
            String manifest = history.manifest(Objects.requireNonNullElse(options.name, FOLDER));
            if (manifest != null) {
                git.write(FOLDER + "/" + Manifest.FILE, manifest);
            }
            for (String tag : Objects.requireNonNullElse(tagsByCommit.remove(id), List.<String>of())) {
                git.tag(gitName(tag, tags.keySet(), escaped));
            }
            counter.run();
        }
        git.end();
        long first = options.from == null
                ? 0
                : service.at(commits.get(0).toString()).commit().sequence();
        return new Result(
                head.commit().sequence() - first + 1 - commits.size(),
                tagsByCommit.values().stream().flatMap(List::stream).sorted().toList(),
                escaped,
                sealedByFile.values().stream().mapToLong(Long::longValue).sum());
    }

    /** Returns the name of a branch or a tag in Git, and adds it to the escaped ones if it differs. */
    private static String gitName(String name, Set<String> others, Map<String, String> escaped) {
        String inGit = FastImport.refName(name, others);
        if (!inGit.equals(name)) {
            escaped.put(name, inGit);
        }
        return inGit;
    }
}
