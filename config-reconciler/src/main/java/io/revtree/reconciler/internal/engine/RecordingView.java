package io.revtree.reconciler.internal.engine;

import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.ConfigView;
import io.revtree.ContainerPath;
import io.revtree.FieldValue;
import io.revtree.FoundNode;
import io.revtree.PageRequest;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.WrappingView;
import io.revtree.internal.workflow.reconciler.input.Read;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A view that reports each read before it is made, so also one that fails. A page or a stream counts as its whole container, and a
 * field as its node. Thread-safe.
 */
final class RecordingView implements WrappingView {

    private final ConfigView view;
    private final Consumer<Read> reads;

    RecordingView(ConfigView view, Consumer<Read> reads) {
        this.view = view;
        this.reads = reads;
    }

    @Override
    public ConfigView wrapped() {
        return view;
    }

    private ConfigView after(Read read) {
        reads.accept(read);
        return view;
    }

    @Override
    public Message get(String path) {
        return after(Read.content(path, 0)).get(path);
    }

    @Override
    public Message get(String path, int depth) {
        return after(Read.content(path, depth)).get(path, depth);
    }

    @Override
    public <M extends Message> M get(String path, Class<M> type) {
        return after(Read.content(path, 0)).get(path, type);
    }

    @Override
    public <M extends Message> M get(String path, int depth, Class<M> type) {
        return after(Read.content(path, depth)).get(path, depth, type);
    }

    @Override
    public <M extends Message> @Nullable M getIfPresent(String path, Class<M> type) {
        return after(Read.content(path, 0)).getIfPresent(path, type);
    }

    @Override
    public FieldValue getField(String path, String field) {
        return after(Read.content(path, 0)).getField(path, field);
    }

    @Override
    public List<Message> list(String container) {
        return after(Read.content(container, 0)).list(container);
    }

    @Override
    public List<Message> list(String container, int depth) {
        return after(Read.content(container, depth)).list(container, depth);
    }

    @Override
    public <M extends Message> List<M> list(String container, Class<M> type) {
        return after(Read.content(container, 0)).list(container, type);
    }

    @Override
    public <M extends Message> List<M> list(String container, int depth, Class<M> type) {
        return after(Read.content(container, depth)).list(container, depth, type);
    }

    @Override
    public List<Message> list(String container, PageRequest page) {
        return after(Read.content(container, 0)).list(container, page);
    }

    @Override
    public <M extends Message> List<M> list(String container, PageRequest page, Class<M> type) {
        return after(Read.content(container, 0)).list(container, page, type);
    }

    @Override
    public Stream<Message> stream(String container) {
        return after(Read.content(container, 0)).stream(container);
    }

    @Override
    public <M extends Message> Stream<M> stream(String container, Class<M> type) {
        return after(Read.content(container, 0)).stream(container, type);
    }

    @Override
    public Stream<String> keys(String container) {
        return after(Read.keys(container)).keys(container);
    }

    @Override
    public List<String> keys(String container, PageRequest page) {
        return after(Read.keys(container)).keys(container, page);
    }

    @Override
    public long count(String container) {
        return after(Read.count(container)).count(container);
    }

    @Override
    public boolean exists(String path) {
        return after(Read.exists(path)).exists(path);
    }

    @Override
    public Stream<FoundNode> find(String pattern) {
        return after(Read.find(pattern)).find(pattern);
    }

    /** Any child may get the value, so this counts as a read of all. */
    @Override
    public <M extends Message> Optional<M> findBy(ContainerPath<M> container, String field, Object value) {
        String children = Bridge.CORE.checked(view, container);
        boolean isOwnEnough = !field.contains(".") && !container.equals(container.deep());
        return after(Read.content(ConfigPath.parse(children).above().toString(), isOwnEnough ? 0 : -1))
                .findBy(container, field, value);
    }
}
