package io.revtree.internal.commit.repository;

import io.revtree.Keyring;
import io.revtree.MergePolicy;
import io.revtree.internal.check.gate.Check;
import io.revtree.internal.check.gate.Checks;
import io.revtree.internal.check.gate.RulesBySchema;
import io.revtree.internal.tree.prolly.ChunkRules;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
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
 * @param pollInterval the time between two reads of a followed branch
 * @param following whether open branches are followed even if nobody watches them
 * @param serializable whether transactions on the newest state are serializable
 * @param executor runs the calls of listeners; null for virtual threads
 * @param observer the observers of the root
 * @param checks the checks of every commit, in order
 * @param keyring the private keys of the secrets; null for none
 * @param rules where chunks end; only for a new tree
 * @param compress whether new objects are compressed; only for a new tree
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
        boolean following,
        boolean serializable,
        @Nullable Executor executor,
        ObserverList observer,
        List<Check> checks,
        @Nullable Keyring keyring,
        ChunkRules rules,
        boolean compress) {

    /** Default branch. */
    public static final String BRANCH = "main";

    private static final String SIDE_AUTHOR = "revtree";

    /** The cache gets one part in so many of the heap. */
    private static final int CACHE_PART_OF_HEAP = 4;

    /** Returns the default settings. */
    public static TreeSettings standard() {
        return new Builder().build();
    }

    /** Returns the share of the cache for the index of paths. */
    long indexBytesMax() {
        return cacheBytesMax / 8;
    }

    /** Returns the share of the cache for decoded objects. */
    long objectBytesMax() {
        return cacheBytesMax - indexBytesMax();
    }

    /** Returns a new list of all checks at the gate, in their order, for the first commit of a tree and for all later ones. */
    Checks allChecks(RulesBySchema treeRules) {
        return new Checks(treeRules, checks, hookTimeout);
    }

    /** Returns the settings for a side branch: of these, only the clock and the time limit of commits apply to it. */
    TreeSettings ofSideBranch() {
        Builder side = new Builder();
        side.author = SIDE_AUTHOR;
        side.cacheBytesMax = 0;
        side.following = false;
        side.clock = clock;
        side.commitTimeout = commitTimeout;
        return side.build();
    }

    /** Returns the settings for the root that migrates a tree for a program. Its checks and observers expect the program's own root. */
    public TreeSettings ofMigration() {
        Builder migration = new Builder();
        migration.author = author;
        migration.branch = branch;
        migration.following = false;
        migration.cacheBytesMax = cacheBytesMax;
        migration.clock = clock;
        migration.commitTimeout = commitTimeout;
        migration.hookTimeout = hookTimeout;
        migration.keyring = keyring;
        return migration.build();
    }

    /** Mutable settings, which begin as the defaults. The caller checks the values. Not thread-safe. */
    public static final class Builder {

        public String author = UserName.current();
        public String branch = BRANCH;
        public String message = "";
        public long cacheBytesMax = Runtime.getRuntime().maxMemory() / CACHE_PART_OF_HEAP;
        public MergePolicy mergePolicy = MergePolicy.FIELDS;
        public Clock clock = Clock.systemUTC();
        public Duration commitTimeout = Duration.ofMinutes(1);
        public Duration hookTimeout = Duration.ofSeconds(10);
        public Duration pollInterval = Duration.ofMillis(500);
        public boolean following = true;
        public boolean serializable = true;
        public @Nullable Executor executor;
        public ObserverList observer = ObserverList.EMPTY;
        public final List<Check> checks = new ArrayList<>();
        public @Nullable Keyring keyring;
        public ChunkRules rules = ChunkRules.DEFAULT;
        public boolean compress;

        /** Returns the settings, which later changes of this builder do not affect. */
        public TreeSettings build() {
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
                    following,
                    serializable,
                    executor,
                    observer,
                    List.copyOf(checks),
                    keyring,
                    rules,
                    compress);
        }
    }
}
