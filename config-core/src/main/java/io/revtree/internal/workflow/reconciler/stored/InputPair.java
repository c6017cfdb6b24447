package io.revtree.internal.workflow.reconciler.stored;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.workflow.reconciler.input.TargetInput;
import io.revtree.ledger.LedgerProtos.Applied;
import io.revtree.ledger.LedgerProtos.Inputs;
import io.revtree.ledger.LedgerProtos.Result;
import java.util.List;

/**
 * The two inputs of a target whose difference is its pending changes. They are stored with those, so that the changes need to be computed
 * again only if an input differs.
 *
 * @param wanted the input at the head
 */
public record InputPair(Passed passed, TargetInput wanted) {

    public static final InputPair NONE = new InputPair(Passed.NONE, TargetInput.NONE);

    /**
     * The input with which a target last passed a wave.
     *
     * @param appliedCommit the first bytes of the commit of the {@link CallResult#applied} state with that input; empty if there is none
     */
    public record Passed(TargetInput input, ByteString appliedCommit) {

        /** The passed input of a new target. */
        public static final Passed NONE = new Passed(TargetInput.NONE);

        /** The passed input of a device that may lack any value. */
        public static final Passed UNKNOWN = new Passed(new TargetInput(ByteString.copyFromUtf8("?"), List.of()));

        public Passed(TargetInput input) {
            this(input, ByteString.EMPTY);
        }
    }

    /** Returns the stored form. It omits the equal parts, since a row of up to 192 bytes needs no object of its own. */
    public ByteString encode() {
        boolean hasSameDigest = wanted.digest().equals(passed.input.digest());
        boolean hasSameReads = wanted.reads().equals(passed.input.reads());
        Result.Builder passedRow = CallResult.encode(passed.input);
        if (!passed.appliedCommit.isEmpty()) {
            passedRow.setApplied(Applied.newBuilder().setCommit(passed.appliedCommit));
        }
        return Inputs.newBuilder()
                .setPassed(passedRow)
                .setWanted(CallResult.encode(new TargetInput(
                        hasSameDigest ? ByteString.EMPTY : wanted.digest(), hasSameReads ? List.of() : wanted.reads())))
                .setHasSameDigest(hasSameDigest)
                .setHasSameReads(hasSameReads)
                .build()
                .toByteString();
    }

    /** Reads the stored form; no bytes give {@link #NONE}. */
    public static InputPair decode(ByteString bytes) {
        try {
            Inputs stored = Inputs.parseFrom(bytes);
            TargetInput passed = CallResult.decode(stored.getPassed());
            TargetInput wanted = CallResult.decode(stored.getWanted());
            return new InputPair(
                    new Passed(passed, stored.getPassed().getApplied().getCommit()),
                    new TargetInput(
                            (stored.getHasSameDigest() ? passed : wanted).digest(),
                            (stored.getHasSameReads() ? passed : wanted).reads()));
        } catch (InvalidProtocolBufferException e) {
            throw new CorruptObjectException("the inputs of a target in a roll-out are malformed: " + e.getMessage());
        }
    }
}
