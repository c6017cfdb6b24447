package io.revtree.service.bind;

import static io.revtree.service.bind.Adapter.LOWER_CASE;
import static io.revtree.service.bind.Adapter.NO_JSON;
import static io.revtree.service.bind.Adapter.NO_PROTO;
import static io.revtree.service.bind.Adapter.OMIT_EMPTY;
import static io.revtree.service.bind.Adapter.SECONDS;

/** The annotations of the records of config-core, which cannot carry them. Each method stands for the record's method of its name. */
final class CoreSpellings {

    private CoreSpellings() {}

    /** Returns the class that has the annotations of a record. The search by name loads no other class. */
    static Class<?> of(Class<?> record) {
        return switch (record.getSimpleName()) {
            case "Commit" -> OfCommit.class;
            case "Violation" -> OfViolation.class;
            case "FoundNode" -> OfFoundNode.class;
            case "Divergence" -> OfDivergence.class;
            case "Deadline" -> OfDeadline.class;
            case "DeadlineStatus" -> OfDeadlineStatus.class;
            case "ReconcilerStatus" -> OfReconcilerStatus.class;
            case "Arrival" -> OfArrival.class;
            case "ApplyOptions" -> OfApplyOptions.class;
            case "FolderReport" -> OfFolderReport.class;
            default -> record;
        };
    }

    interface OfCommit {
        @Bind(value = NO_PROTO, after = "sequence")
        void revision();

        @Bind(value = NO_PROTO, name = "transaction")
        void transactionId();
    }

    interface OfViolation {
        @Bind({NO_JSON, NO_PROTO})
        void related();
    }

    interface OfFoundNode {
        @Bind(name = "value")
        void message();
    }

    interface OfDivergence {
        @Bind
        void isMerged();
    }

    interface OfDeadline {
        @Bind(name = "confirm_within")
        void within();

        @Bind(name = "confirm_when_applied")
        void reconciler();
    }

    interface OfDeadlineStatus {
        @Bind(SECONDS)
        void left();

        @Bind(after = "left")
        void isOverdue();
    }

    interface OfReconcilerStatus {
        @Bind(after = "targets")
        void applied();

        @Bind(name = "arrived", after = "drifted")
        void hasArrived();
    }

    interface OfArrival {
        @Bind(after = "failing")
        void isComplete();
    }

    interface OfApplyOptions {
        @Bind(name = "prune")
        void prunes();

        @Bind(name = "allow_empty")
        void allowsEmpty();

        @Bind(otherwise = "-1")
        void plannedAt();
    }

    interface OfFolderReport {
        @Bind(LOWER_CASE)
        void base();

        @Bind(OMIT_EMPTY)
        void handedOver();
    }
}
