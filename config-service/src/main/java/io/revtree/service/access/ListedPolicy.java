package io.revtree.service.access;

import java.util.List;
import java.util.Map;

/** A policy that can list its approvers, so that a review names them. An application's function from callers to rights cannot. */
public interface ListedPolicy extends AccessPolicy {
    /** Returns the callers of the rules with the right to approve, by the patterns of that right. */
    Map<List<String>, List<Who>> approvers();
}
