package io.revtree.service.root;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.Commit;
import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.ConfigSnapshot.LeafOrigin;
import io.revtree.FieldPath;
import io.revtree.FoundNode;
import io.revtree.LogPage;
import io.revtree.LogQuery;
import io.revtree.NodeNotFoundException;
import io.revtree.PageRequest;
import io.revtree.Reference;
import io.revtree.Region;
import io.revtree.Schema;
import io.revtree.Violations;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.Heirs;
import io.revtree.internal.bridge.Heritage;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.service.ChildSummary;
import io.revtree.service.NodeReader;
import io.revtree.service.Page;
import io.revtree.service.TextMatches;
import io.revtree.service.TreeState;
import io.revtree.service.TypedPath;
import io.revtree.service.Unrevealed;
import io.revtree.service.filter.ReadFilter;
import io.revtree.service.filter.WriteResults;
import io.revtree.service.request.ContentTag;
import io.revtree.service.request.Search;
import io.revtree.service.request.TextSearch;
import io.revtree.service.value.ValueFilter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The reads of one snapshot. Thread-safe. */
class SnapshotState implements TreeState {

    final ConfigRoot root;
    final ConfigSnapshot snapshot;
    final JsonCodec codec;
    final ReadFilter filter;

    SnapshotState(ConfigRoot root, ConfigSnapshot whole, JsonCodec codec, ReadFilter filter) {
        this.root = root;
        this.snapshot = filter.state(whole);
        this.codec = codec.withSecrets(type -> schemaOf(type).secretFields());
        this.filter = filter;
    }

    /** Creates the state with the inherited values of another. */
    SnapshotState(SnapshotState own) {
        this.root = own.root;
        this.snapshot = Bridge.CORE.effective(own.snapshot, own.filter.permit()::refusal);
        this.codec = own.codec;
        this.filter = own.filter;
    }

    /** Returns the snapshot for a read of a place, unless the caller may read nothing there. */
    final ConfigSnapshot reading(String path) {
        filter.require(snapshot, path);
        return snapshot;
    }

    /** Returns the schema for the messages of a type in this state. */
    final Schema schemaOf(Descriptor type) {
        return withOwnSecrets(root.schemaOf(type));
    }

    @Override
    public Commit commit() {
        return snapshot.commit();
    }

    @Override
    public Schema schema() {
        return snapshot.schema();
    }

    @Override
    public TypedPath place(String path) {
        return TypedPath.of(snapshot.get("/").getDescriptorForType(), snapshot.canonicalPath(path));
    }

    @Override
    public boolean exists(String path) {
        return isPlace(snapshot, path) && reading(path).exists(path);
    }

    @Override
    public Message get(String path, int depth) {
        return LazyNode.ifLarge(reading(path), path, depth);
    }

    @Override
    public NodeReader revealing(Unrevealed unrevealed) {
        return new RevealingReader(root, snapshot, filter, unrevealed, false);
    }

    @Override
    public EffectiveState effective() {
        return new EffectiveState(this);
    }

    @Override
    public @Nullable Heritage heritage(String path) {
        return place(path).isContainer()
                ? null
                : Bridge.CORE.heritage(effective().reading(path), path);
    }

    @Override
    public @Nullable Heirs heirs(String path) {
        return place(path).isContainer() ? null : Bridge.CORE.heirs(effective().reading(path), path);
    }

    @Override
    public ContentTag tag(String path, int depth) {
        return ContentTag.of(
                depth,
                reading(path).revision(path, depth),
                root.schemaOf(snapshot.get("/").getDescriptorForType()));
    }

    @Override
    public List<ChildSummary> children(String node) {
        TypedPath place = place(node);
        if (place.isContainer()) {
            return List.of();
        }
        boolean exists = reading(node).exists(node);
        List<ChildSummary> children = new ArrayList<>();
        for (FieldDescriptor field : place.type().getFields()) {
            String below = place.path().field(field.getName()).toString();
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                    && !field.isMapField()
                    && isPlace(snapshot, below)
                    && filter.extent(snapshot, below) != Region.Extent.NONE) {
                long count = !exists ? 0 : field.isRepeated() ? snapshot.count(below) : snapshot.exists(below) ? 1 : 0;
                children.add(new ChildSummary(field.getName(), field.isRepeated(), count));
            }
        }
        return Collections.unmodifiableList(children);
    }

    static boolean isPlace(ConfigSnapshot snapshot, String path) {
        try {
            var _ = snapshot.canonicalPath(path);
            return true;
        } catch (NodeNotFoundException e) {
            return false; // a plain field of the node
        }
    }

    @Override
    public long count(String container) {
        return reading(container).count(container);
    }

    @Override
    public Stream<String> keys(String container) {
        return reading(container).keys(container);
    }

    @Override
    public Page<String> keys(String container, PageRequest page) {
        PageRequest oneMore = new PageRequest(page.after(), page.limit() + 1, page.beginning());
        return Page.of(reading(container).keys(container, oneMore).stream(), page.limit());
    }

    @Override
    public Stream<Message> list(String container, int depth) {
        ConfigPath path = ConfigPath.parse(container);
        return reading(container)
                .keys(container)
                .map(key -> snapshot.get(path.with(key).toString(), depth));
    }

    @Override
    public Stream<FoundNode> find(Search search) {
        filter.requirePattern(snapshot, search.pattern());
        List<Descriptor> types = snapshot.typesOf(search.pattern());
        ValueFilter where = new ValueFilter(search.where(), types, schemaOf(types.get(0)), codec);
        String after = search.after();
        return (after == null
                        ? snapshot.find(search.pattern())
                        : Bridge.CORE.findAfter(snapshot, search.pattern(), after))
                .filter(node -> where.test(node.message()));
    }

    @Override
    public TextMatches search(TextSearch search, int limit) {
        return new TextFinder(reading(search.path()), search).part(limit);
    }

    @Override
    public void checkRules(Violations out) {
        WriteResults results = new WriteResults(filter, snapshot);
        snapshot.checkRules(
                !filter.hides()
                        ? out
                        : violation -> {
                            if (results.isShown(violation)) {
                                out.add(violation);
                            }
                        });
    }

    @Override
    public void referencesTo(String path, int limit, Consumer<Reference> out) {
        try (Stream<Reference> references = reading(path).referencesTo(path)) {
            references.limit(limit).forEachOrdered(out);
        }
    }

    @Override
    public List<Reference> referencesFrom(String path) {
        return !place(path).isContainer() && reading(path).exists(path) ? snapshot.referencesFrom(path) : List.of();
    }

    @Override
    public Map<String, String> referredContainers(String path) {
        TypedPath place = place(path);
        if (!reading(path).schema().hasRules() || !place.isIn(schema().root())) {
            return Map.of();
        }
        if (!place.isContainer()) {
            return readable(snapshot.referredContainers(path));
        }
        // Any key will do. The containers below a new child have no path yet.
        PathDeclaration field = PathDeclaration.of(schema(), place.path());
        Message empty = DynamicMessage.getDefaultInstance(place.type());
        String child = place.path().with(field.keyOf(empty, 0, path)).toString();
        Map<String, String> containers = readable(snapshot.referredContainers(child));
        containers.values().removeIf(container -> container.startsWith(child + "/"));
        return containers;
    }

    private Map<String, String> readable(Map<String, String> all) {
        Map<String, String> containers = new LinkedHashMap<>(all);
        containers.values().removeIf(container -> filter.extent(snapshot, container) == Region.Extent.NONE);
        return containers;
    }

    @Override
    public Stream<Commit> log(LogQuery query) {
        return reading(Objects.requireNonNullElse(query.path(), "/")).log(query);
    }

    @Override
    public LogPage log(LogQuery query, int limit) {
        return reading(Objects.requireNonNullElse(query.path(), "/")).log(query, limit);
    }

    @Override
    public List<LeafOrigin> blame(String path, FieldPath field, boolean isFirstParent) {
        return isFirstParent
                ? reading(path).firstParentBlame(path, field)
                : reading(path).blame(path, field);
    }

    @Override
    public SortedMap<String, Commit> blame(String path, boolean isFirstParent, boolean hasCleared) {
        SortedMap<String, Commit> blame = isFirstParent
                ? reading(path).firstParentBlame(path)
                : reading(path).blame(path);
        return hasCleared ? ClearedParts.addTo(blame, root, snapshot, path) : blame;
    }

    @Override
    public boolean isInexact(Commit origin, boolean isFirstParent) {
        return snapshot.isInexact(origin, isFirstParent);
    }
}
