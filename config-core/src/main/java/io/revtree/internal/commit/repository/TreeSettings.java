package io.revtree.internal.commit.repository;

import io.revtree.ConfigObserver;
import io.revtree.Keyring;
import io.revtree.MergePolicy;
import io.revtree.internal.check.gate.Check;
import io.revtree.internal.check.gate.Checks;
import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.check.gate.RuleBook;
import io.revtree.internal.commit.refs.RefName;
import io.revtree.internal.commit.refs.StoreMeta;
import io.revtree.internal.tree.prolly.ChunkRules;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Settings with which a tree is opened.
 *
 * @param author the author of commits that name no other
 * @param branch the branch that the root works on
 * @param message the message of the commit that creates the tree; only for a new tree
 * @param cacheBytesMax the heap size of the cache: decoded objects, and the index of paths
 * @param mergePolicy how to merge different changes of one node if its type does not say
 * @param clock the source of commit times
 * @param commitTimeout how long a commit may wait for others before it is withdrawn
 * @param hookTimeout how long a hook or a check may take
 * @param pollInterval the time between two reads of a watched branch
 * @param follow whether open branches are followed even if nobody watches them
 * @param executor runs the calls of listeners; null for threads of the root
 * @param observer the observers of the root
 * @param checks the checks of every commit, in order
 * @param keyring the private keys of the secrets; null for none
 * @param rules where chunks end; only for a new tree
 * @param compress whether new objects are compressed; only for a new tree
 * @param formatVersion the version of the format; only for a new tree
 */
public record TreeSettings(
        String author,
        String branch,
        String message,
        long cacheBytesMax,
        MergePolicy mergePolicy,
        Clock clock,
        Duration commitTimeout,
        Duration hookTimeout,
        Duration pollInterval,
        boolean follow,
        @Nullable Executor executor,
        ObserverList observer,
        List<Check> checks,
        @Nullable Keyring keyring,
        ChunkRules rules,
        boolean compress,
        int formatVersion) {

    /** Default branch. */
    public static final String BRANCH = "main";

    private static final String SIDE_AUTHOR = "revtree";

    /** The cache gets one part in so many of the heap. */
    private static final int CACHE_PART_OF_HEAP = 4;

    /** Returns the default settings. */
    public static TreeSettings standard() {
        return new TreeSettings(
                UserName.current(),
                BRANCH,
                "",
                Runtime.getRuntime().maxMemory() / CACHE_PART_OF_HEAP,
                MergePolicy.FIELDS,
                Clock.systemUTC(),
                Duration.ofMinutes(1),
                Duration.ofSeconds(10),
                Duration.ofMillis(500),
                false,
                null,
                ObserverList.EMPTY,
                List.of(),
                null,
                ChunkRules.DEFAULT,
                false,
                StoreMeta.VERSION_NEWEST);
    }

    public TreeSettings withAuthor(String name) {
        return with(copy -> copy.author = CommitInfo.checkAuthor(name));
    }

    public TreeSettings withBranch(String name) {
        return with(copy -> copy.branch = RefName.check(name));
    }

    public TreeSettings withMessage(String text) {
        return with(copy -> copy.message = CommitInfo.checkMessage(text));
    }

    public TreeSettings withCacheBytesMax(long bytes) {
        return with(copy -> copy.cacheBytesMax = bytes);
    }

    /** Returns the share of the cache for the index of paths. */
    long indexBytesMax() {
        return cacheBytesMax / 8;
    }

    /** Returns the share of the cache for decoded objects. */
    long objectBytesMax() {
        return cacheBytesMax - indexBytesMax();
    }

    public TreeSettings withMergePolicy(MergePolicy policy) {
        return with(copy -> copy.mergePolicy = policy);
    }

    public TreeSettings withClock(Clock other) {
        return with(copy -> copy.clock = other);
    }

    public TreeSettings withCommitTimeout(Duration timeout) {
        return with(copy -> copy.commitTimeout = timeout);
    }

    public TreeSettings withHookTimeout(Duration timeout) {
        return with(copy -> copy.hookTimeout = timeout);
    }

    public TreeSettings withPollInterval(Duration interval) {
        return with(copy -> copy.pollInterval = interval);
    }

    public TreeSettings withFollow(boolean follow) {
        return with(copy -> copy.follow = follow);
    }

    public TreeSettings withExecutor(Executor other) {
        return with(copy -> copy.executor = other);
    }

    /** Returns these settings with one more observer. */
    public TreeSettings withObserver(ConfigObserver another) {
        return with(copy -> copy.observer = copy.observer.with(another));
    }

    /** Returns these settings with one more check, behind the others. */
    public TreeSettings withCheck(Check another) {
        return with(copy ->
                copy.checks = Stream.concat(checks.stream(), Stream.of(another)).toList());
    }

    /** Returns a new list of all checks at the gate, in their order, for the first commit of a tree and for all later ones. */
    Checks allChecks(RuleBook treeRules) {
        return new Checks(treeRules, checks, hookTimeout);
    }

    public TreeSettings withKeyring(Keyring keys) {
        return with(copy -> copy.keyring = keys);
    }

    public TreeSettings withRules(ChunkRules other) {
        return with(copy -> copy.rules = other);
    }

    public TreeSettings withCompress(boolean wanted) {
        return with(copy -> copy.compress = wanted);
    }

    public TreeSettings withFormatVersion(int version) {
        if (version < StoreMeta.VERSION_FIRST || version > StoreMeta.VERSION_NEWEST) {
            throw new IllegalArgumentException("the format version is " + StoreMeta.VERSION_FIRST + " or "
                    + StoreMeta.VERSION_NEWEST + ", not " + version);
        }
        return with(copy -> copy.formatVersion = version);
    }

    /** Returns the settings for a side branch: of these, only the clock and the time limit of commits apply to it. */
    TreeSettings ofSideBranch() {
        return standard()
                .withAuthor(SIDE_AUTHOR)
                .withCacheBytesMax(0)
                .withClock(clock)
                .withCommitTimeout(commitTimeout);
    }

    /** Returns these settings after a change. */
    private TreeSettings with(Consumer<Copy> change) {
        Copy copy = new Copy(this);
        change.accept(copy);
        return copy.settings();
    }

    /** Mutable copy of settings. */
    private static final class Copy {

        private String author;
        private String branch;
        private String message;
        private long cacheBytesMax;
        private MergePolicy mergePolicy;
        private Clock clock;
        private Duration commitTimeout;
        private Duration hookTimeout;
        private Duration pollInterval;
        private boolean follow;
        private @Nullable Executor executor;
        private ObserverList observer;
        private List<Check> checks;
        private @Nullable Keyring keyring;
        private ChunkRules rules;
        private boolean compress;
        private int formatVersion;

        Copy(TreeSettings from) {
            author = from.author;
            branch = from.branch;
            message = from.message;
            cacheBytesMax = from.cacheBytesMax;
            mergePolicy = from.mergePolicy;
            clock = from.clock;
            commitTimeout = from.commitTimeout;
            hookTimeout = from.hookTimeout;
            pollInterval = from.pollInterval;
            follow = from.follow;
            executor = from.executor;
            observer = from.observer;
            checks = from.checks;
            keyring = from.keyring;
            rules = from.rules;
            compress = from.compress;
            formatVersion = from.formatVersion;
        }

        TreeSettings settings() {
            return new TreeSettings(
                    author,
                    branch,
                    message,
                    cacheBytesMax,
                    mergePolicy,
                    clock,
                    commitTimeout,
                    hookTimeout,
                    pollInterval,
                    follow,
                    executor,
                    observer,
                    checks,
                    keyring,
                    rules,
                    compress,
                    formatVersion);
        }
    }
}
