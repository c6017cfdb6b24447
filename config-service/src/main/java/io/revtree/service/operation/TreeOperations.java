package io.revtree.service.operation;

import static io.revtree.service.access.Identity.Ceiling.READ;
import static io.revtree.service.access.Identity.Ceiling.WRITE;
import static io.revtree.service.bind.Adapter.INLINE;
import static io.revtree.service.bind.Adapter.NO_JSON;
import static io.revtree.service.bind.Adapter.NO_PROTO;
import static io.revtree.service.bind.Adapter.PAGE_LIMIT;
import static io.revtree.service.bind.Adapter.REQUIRED;

import io.revtree.CommitId;
import io.revtree.ConfigPath;
import io.revtree.Divergence;
import io.revtree.FoundNode;
import io.revtree.Region;
import io.revtree.service.Page;
import io.revtree.service.TextMatches;
import io.revtree.service.TreeService;
import io.revtree.service.TreeState;
import io.revtree.service.access.Allowed;
import io.revtree.service.access.Permit;
import io.revtree.service.bind.Bind;
import io.revtree.service.bind.NextPage;
import io.revtree.service.request.Search;
import io.revtree.service.request.TextSearch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations that search a tree, compare its branches, keep its exports and tell a caller's rights in it. */
public interface TreeOperations {

    /**
     * Finds nodes by a pattern and field values, sorted by path.
     *
     * @param pattern the pattern of the paths, such as {@code /devices/*}
     * @param where conditions as in {@code vlan=7}, also with {@code !=}, {@code <}, {@code <=}, {@code >}, {@code >=} or {@code ~} (RE2); all must be true
     * @param at the revision: a commit, tag or branch, or as in {@code main~2}; by default the newest commit
     * @param after the path after which the page begins
     * @param dryRun whether the search is only checked, and finds nothing
     * @param isNative whether nodes have the native form: with zeros, and with integers as numbers
     */
    @Served(rpc = "Find", method = "GET", path = "/v1/find", role = READ)
    record FindNodes(
            @Bind(REQUIRED) String pattern,
            List<String> where,
            @Nullable String at,
            @Nullable String after,
            @Bind(PAGE_LIMIT) int limit,
            @Bind(NO_PROTO) boolean dryRun,
            @Bind(value = NO_PROTO, name = "native") boolean isNative, @Bind(NO_PROTO) boolean isEffective)
            implements Operation<NodePage> {
        @Override
        public NodePage run(Context call) {
            TreeState state = call.tree().at(at);
            Stream<FoundNode> found = (isEffective ? state.effective() : state).find(new Search(pattern, where, after));
            Page<FoundNode> page = Page.ofNodes(found.limit(dryRun ? 0 : Long.MAX_VALUE), limit);
            CommitId read = state.commit().id();
            return new NodePage(
                    page.items(),
                    read,
                    page.isLast() ? null : new NextPage(read, page.last().path()));
        }

        @Override
        public @Nullable CommitId shown(NodePage page) {
            return page.commit();
        }
    }

    /** One page of found nodes. */
    record NodePage(
            @Bind(field = "nodes") List<FoundNode> items,
            @Bind(NO_JSON) @Nullable CommitId commit,
            @Nullable NextPage next)
            implements NextPage.Paged {}

    /**
     * Searches keys and values for a text. One request searches at most 10,000 nodes or 2 MiB. Its answer can be
     * short or empty and still have a next part.
     *
     * @param text a part of a key or value, in upper or lower case, such as {@code olt}. It has at most {@value TextSearch#TEXT_MAX}
     *     characters, none of which is special
     * @param path the path to search, with everything below it
     * @param at the revision: a commit, tag or branch, or as in {@code main~2}; by default the newest commit
     * @param after the path after which the part begins
     */
    @Served(rpc = "Search", method = "GET", path = "/v1/search", role = READ)
    record SearchText(
            @Bind(REQUIRED) String text,
            @Bind(otherwise = "/") String path,
            @Nullable String at,
            @Nullable String after,
            @Bind(PAGE_LIMIT) int limit, @Bind(NO_PROTO) boolean isEffective) implements Operation<MatchPage> {
        @Override
        public MatchPage run(Context call) {
            TreeState state = call.tree().at(at);
            TextMatches part = (isEffective ? state.effective() : state).search(new TextSearch(text, path, after), limit);
            CommitId read = state.commit().id();
            return new MatchPage(part, read, part.after() == null ? null : new NextPage(read, part.after()));
        }

        @Override
        public @Nullable CommitId shown(MatchPage page) {
            return page.commit();
        }
    }

    /** One part of a search for a text. */
    record MatchPage(
            @Bind(INLINE) TextMatches matches,
            @Bind(NO_JSON) @Nullable CommitId commit,
            @Nullable NextPage next) implements NextPage.Paged {}

    /**
     * Counts the commits by which revisions are ahead of a base and behind it. Each count reads at most {@value Divergence#COUNTED_MAX}
     * commits. A number that is not exact is a lower bound.
     *
     * @param rev 1 to {@value #REVISIONS_MAX} revisions, such as {@code main}
     * @param base the revision to compare with; by default the served branch
     */
    @Served(rpc = "GetDivergence", method = "GET", path = "/v1/divergence", role = READ)
    record GetDivergence(
            @Bind(REQUIRED) List<String> rev, @Nullable String base) implements Operation<DivergenceList> {

        private static final int REVISIONS_MAX = 50;

        @Override
        public DivergenceList run(Context call) {
            if (rev.isEmpty() || rev.size() > REVISIONS_MAX) {
                throw new IllegalArgumentException("give rev 1 to " + REVISIONS_MAX + " times, not " + rev.size());
            }
            TreeService tree = call.tree();
            String other = base == null ? tree.branch() : base;
            return new DivergenceList(rev.stream()
                    .map(each -> new ListedDivergence(each, tree.divergence(each, other)))
                    .toList());
        }
    }

    /** One divergence for each revision, in their order. */
    record DivergenceList(List<ListedDivergence> items) {}

    /** The divergence of a revision. */
    record ListedDivergence(String rev, @Bind(INLINE) Divergence divergence) {}

    /**
     * Protects the base commit of an exported folder from pruning. It is kept until the folder is applied or exported again.
     *
     * @param name the name of the folder, such as {@code config}
     * @param rev the exported commit, such as {@code main}
     * @param pattern the patterns of the export, such as {@code /devices/*}; the caller needs the right to write all that they cover
     * @param previousPattern the patterns that the folder had before, such as {@code /devices/*}, if they have changed
     */
    @Served(rpc = "KeepExport", method = "POST", path = "/v1/exports", role = WRITE, ignoresBody = true)
    record KeepExport(
            @Bind(REQUIRED) String name,
            @Bind(REQUIRED) String rev,
            @Bind(REQUIRED) List<String> pattern,
            List<String> previousPattern)
            implements Operation<KeptExport> {
        @Override
        public KeptExport run(Context call) {
            return new KeptExport(call.tree().keepExport(name, rev, pattern, previousPattern));
        }
    }

    /**
     * The fate of an exported commit.
     *
     * @param isKept whether it is kept; false in a tree of format version 1
     */
    record KeptExport(boolean isKept) {}

    /**
     * Returns the caller's rights at a path and its children. A client can use them to offer only permitted actions.
     *
     * @param path the path, which need not exist
     * @param branch the branch, which need not exist; by default the served one
     * @param child at most {@value #CHILDREN_MAX} children of the path, each as the last segment of its own
     */
    @Served(rpc = "GetRights", method = "GET", path = "/v1/rights", role = READ)
    record GetRights(
            @Bind(otherwise = "/") String path, @Nullable String branch, List<String> child)
            implements Operation<CallerRights> {

        private static final int CHILDREN_MAX = 200;

        @Override
        public CallerRights run(Context call) {
            if (child.size() > CHILDREN_MAX) {
                throw new IllegalArgumentException("child is given " + child.size() + " times; ask for at most "
                        + CHILDREN_MAX + " children at once");
            }
            String name = branch == null ? call.tree().branch() : branch;
            Permit permit = call.permit();
            ConfigPath parent = ConfigPath.parse(path);
            List<String> paths = new ArrayList<>(List.of(path));
            child.forEach(each -> paths.add(parent.with(each).toString()));
            List<Allowed> all = permit.allowed(name, paths);
            Map<String, Allowed> children = new LinkedHashMap<>();
            for (int i = 0; i < child.size(); i++) {
                children.put(child.get(i), all.get(i + 1));
            }
            boolean mayWrite = permit.writable(permit.judgedAs(name)) != Region.NONE;
            boolean mayManage = call.mayManageBranch().test(name);
            return new CallerRights(name, mayWrite, mayManage, permit.writesAnywhere(), all.get(0), children);
        }
    }

    /**
     * The rights of a caller on a branch. They follow from the rules and the schema, never from the content of the tree.
     *
     * @param mayWriteBranch whether it may change anything there
     * @param mayManageBranch whether it may create and delete the branch
     * @param mayTag whether it may set tags
     * @param rights its rights at the path
     * @param children its rights at each child that the request names
     */
    record CallerRights(
            String branch,
            boolean mayWriteBranch,
            boolean mayManageBranch,
            boolean mayTag,
            Allowed rights,
            Map<String, Allowed> children) {}
}
