package io.revtree.reconciler.internal.engine;

import com.google.protobuf.Message;
import io.revtree.internal.workflow.reconciler.settings.DeclaredReads;
import io.revtree.reconciler.Driver;
import io.revtree.reconciler.Target;
import java.util.List;

/**
 * A driver whose reads follow from options, so that the records can tell which calls were made without them.
 *
 * @param safeguards the options whose loss at the next start deserves a warning, each with its value
 */
public record ProgramDriver(CallInput input, List<String> safeguards, Driver<Message> calls)
        implements Driver<Message> {

    @Override
    public void apply(Target<Message> target) throws Exception {
        calls.apply(target);
    }

    public DeclaredReads reads() {
        return new DeclaredReads(input.shared(), input.readsReferences());
    }
}
