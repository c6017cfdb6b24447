package io.revtree.service.access;

import java.util.Map;
import java.util.List;
/** A policy that can list its approvers, so that a review names them. An application's function from callers to rights cannot. */
public interface ListedPolicy extends AccessPolicy {
/** Returns the callers of the rules with the right to approve, by the patterns of that right. */
Map<List<String>, List<Who>> approvers();
}
