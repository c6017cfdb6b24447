package io.revtree.internal.check.hooks;

import com.google.protobuf.Message;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Hook for reads of one node. */
final class ReadHook {

    private final UnaryOperator<Message> view;
    private volatile boolean closed;

    ReadHook(UnaryOperator<Message> view) {
        this.view = view;
    }

    /** Returns what the hook returns, which can be anything. */
    @Nullable
    Message of(Message own) {
        return view.apply(own);
    }

    boolean isOpen() {
        return !closed;
    }

    void close() {
        closed = true;
    }
}
