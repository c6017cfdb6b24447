package io.revtree.internal.workflow.reconciler.plan;

import io.revtree.Exemption;

/** The exemptions of {@link DeviceOracle}. */
enum PlannerExemption implements Exemption {
    GOOD_CANARY("The bad values of a commit count one by one if a good one in the same field can be their canary."),
    EARLIER_INPUT("A host may return to an input that it has had before during the wave of another ring."),
    HARMED_HOST("A host that has a bad value may get further ones."),
    JOINED_KIND(
            "A host that has a value may join the kind which it harms, and then needs a retry after the correction."),
    LOWER_RING("A new host may be the canary of sound ones in a higher ring."),
    NEW_HOST("A host that is not new may get a value with which a new one has failed."),
    AWAITED_CORRECTION("A host does not count as harmed by a value that the tree has taken from it.");

    private final String reason;

    PlannerExemption(String reason) {
        this.reason = reason;
    }

    @Override
    public String reason() {
        return reason;
    }
}
