package io.revtree;

import com.google.protobuf.Message;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.ComparedTrees;
import io.revtree.internal.commit.repository.ProgramClasses;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.history.index.HistoryIndex;
import io.revtree.internal.history.watch.FeedEvent;
import io.revtree.internal.history.watch.FeedListener;
import io.revtree.internal.tree.pattern.PathPattern;
import java.util.List;
import java.util.function.Consumer;

/** Turns the listeners of users into those of a feed. Thread-safe. */
record BranchListeners(Repository repository, HistoryIndex index) {

    /** A listener with its absolute pattern. */
    record Watch(PathPattern pattern, FeedListener listener) {}

    /** Returns an event of a feed as users get it. */
    static ConfigEvent event(Repository repository, HistoryIndex index, FeedEvent news) {
        return switch (news) {
            case FeedEvent.Step step -> new Committed(step.commit(), step.changes());
            case FeedEvent.Leap leap -> new Skipped(leap.from(), leap.to(), leap.changes());
            case FeedEvent.State state ->
                new Resync(new ConfigSnapshot(repository, index, state.commit(), state.tree()));
        };
    }

    /** @param view the branch or the proxy, at whose node the pattern begins */
    Watch of(AbstractConfigView view, String pattern, Consumer<ConfigEvent> listener) {
        return new Watch(view.examined(pattern), news -> () -> listener.accept(event(repository, index, news)));
    }

    <M extends Message> Watch of(AbstractConfigView view, NodePattern<M> nodes, Consumer<TypedEvent<M>> listener) {
        TypedChanges<M> typed = new TypedChanges<>(view, nodes);
        return new Watch(typed.changing(), news -> {
            List<TypedChange<M>> changes = switch (news) {
                case FeedEvent.Step step ->
                    typed.of(
                            step.changes(),
                            () -> trees(step.commit().parents().getFirst(), step.commit()),
                            ProgramClasses.SAME);
                case FeedEvent.Leap leap ->
                    typed.of(leap.changes(), () -> trees(leap.from().id(), leap.to()), ProgramClasses.SAME);
                case FeedEvent.State state -> repository.reading(state.commit(), () -> typed.ofState(state.tree()));
            };
            TypedEvent<M> event = new TypedEvent<>(event(repository, index, news), changes);
            return changes.isEmpty() && !event.isResync() ? () -> {} : () -> listener.accept(event);
        });
    }

    private ComparedTrees trees(CommitId from, Commit to) {
        CommitObject before = repository.find(from);
        return ComparedTrees.of(repository.tree(before), repository.tree(repository.find(to.id())));
    }
}
