package io.revtree.reconciler.differential;

import com.google.protobuf.Message;
import io.revtree.ConfigView;
import io.revtree.NodeNotFoundException;
import io.revtree.reconciler.differential.LedgerAdapter.Input;
import io.revtree.reconciler.differential.LedgerAdapter.ReadKind;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The reads of one call, which go into the transcript. Their text decides what the call does to its device. */
final class CallReading {

    private final HistoryTranscript transcript;
    private final Input call;
    private final boolean reveals;
    private final StringBuilder text = new StringBuilder();

    CallReading(HistoryTranscript transcript, Input call, boolean reveals) {
        this.transcript = transcript;
        this.call = call;
        this.reveals = reveals;
    }

    /** Reads the states of the target, and returns the wanted one. */
    @Nullable
    Message states() {
        transcript.answer(
                "call", call.number(), call.path(), call.commit(), call.facts(), "may be absent", call.mayBeAbsent());
        Message wanted = call.wanted(reveals);
        String shown = HistoryTranscript.text(wanted);
        text.append(shown);
        transcript.answer(
                "  wanted",
                shown,
                "applied",
                HistoryTranscript.text(call.applied(reveals)),
                "tried",
                HistoryTranscript.text(call.tried(reveals)));
        return wanted;
    }

    void declared(List<String> paths, boolean hasReferences) {
        for (String path : Stream.concat(paths.stream(), hasReferences ? call.references().stream() : Stream.empty())
                .toList()) {
            read(ReadKind.SUBTREE, path);
            transcript.answer("  layers", call.layersWithin(path));
        }
    }

    void read(ReadKind kind, String path) {
        call.record(kind, path);
        String value = "";
        if (kind == ReadKind.NODE || kind == ReadKind.SUBTREE) {
            ConfigView view = call.view(reveals);
            try {
                value = path.equals("/profiles")
                        ? view.list(path).stream().map(HistoryTranscript::text).collect(Collectors.joining())
                        : HistoryTranscript.text(view.get(path));
            } catch (NodeNotFoundException e) {
                value = "absent";
            }
        }
        text.append(value);
        transcript.answer("  read", kind, path, value);
    }

    String text() {
        return text.toString();
    }
}
