package io.revtree;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A policy that says which commits {@link ConfigRoot#prune} keeps. These are always kept: the newest commit of each
 * branch, tagged and pinned commits, and the merge bases of any two kept commits. Immutable.
 */
public final class Retention {

    /** Default time for which pruned and deleted commits can still be read: one hour. */
    public static final Duration GRACE = Duration.ofHours(1);

    /** A thousand years: longer than any history, and short enough for all arithmetic of time. */
    static final Duration AGE_MAX = Duration.ofDays(366_000);

    /**
     * The commits of a branch to keep, in addition to those that are always kept.
     *
     * @param commits how many of the newest commits, along first parents; at least 1
     * @param since keeps all ancestors made since this moment, and the newest commit before it; null for none
     */
    public record Rule(long commits, @Nullable Instant since) {

        public Rule {
            if (commits < 1) {
                throw new IllegalArgumentException("a branch must keep at least 1 commit, not " + commits);
            }
        }

        private Rule or(Rule other) {
            Instant mine = since;
            Instant theirs = other.since;
            Instant first = mine == null || (theirs != null && theirs.isBefore(mine)) ? theirs : mine;
            return new Rule(Math.max(commits, other.commits), first);
        }
    }

    private final Rule rule;
    private final SortedMap<String, Rule> branches;
    private final Duration grace;

    private Retention(Rule rule, SortedMap<String, Rule> branches, Duration grace) {
        this.rule = rule;
        this.branches = branches;
        this.grace = grace;
    }

    private static Retention of(Rule rule) {
        return new Retention(rule, new TreeMap<>(), GRACE);
    }

    /**
     * Keeps the newest commit of each branch, and the tagged ones.
     *
     * @return the policy
     */
    public static Retention latestAndTagged() {
        return of(new Rule(1, null));
    }

    /**
     * Keeps the newest commits of each branch, along first parents.
     *
     * @param count how many commits of each branch; at least 1
     * @return the policy
     * @throws IllegalArgumentException if the count is less than 1
     */
    public static Retention lastCommits(long count) {
        return of(new Rule(count, null));
    }

    /**
     * Keeps all commits of each branch since a moment, including those that merges brought, and the newest one before
     * it.
     *
     * @param moment the oldest time that can still be looked at; {@link ScheduledPruning} refuses one in the future
     * @return the policy
     */
    public static Retention since(Instant moment) {
        return of(new Rule(1, moment));
    }

    /**
     * Keeps the commits {@link #since} the moment that lies an age before this call.
     *
     * @param age from zero to a thousand years
     * @return the policy
     * @throws IllegalArgumentException if the age is out of this range
     */
    public static Retention newerThan(Duration age) {
        return since(Instant.now().minus(checkAge(age)));
    }

    /**
     * Checks the age up to which commits are kept. A negative one would drop the whole history.
     *
     * @param age the age to check
     * @return the same age
     * @throws IllegalArgumentException if it is negative or more than a thousand years
     */
    public static Duration checkAge(Duration age) {
        if (age.isNegative() || age.compareTo(AGE_MAX) > 0) {
            throw new IllegalArgumentException(
                    "the age of the commits to keep is from zero to a thousand years, not " + age);
        }
        return age;
    }

    /** Returns this policy, or throws IllegalArgumentException if it keeps commits since a later moment than one. */
    Retention notAfter(Instant latest) {
        Stream.concat(Stream.of(rule), branches.values().stream())
                .map(Rule::since)
                .forEach(since -> {
                    if (since != null && since.isAfter(latest)) {
                        throw new IllegalArgumentException(
                                since + " is in the future, so no commit since then could be kept;"
                                        + " give a moment in the past, or use latestAndTagged to drop the whole history");
                    }
                });
        return this;
    }

    /**
     * Returns this policy with an exception for one branch.
     *
     * @param branch the name of the branch, which need not exist
     * @param other the policy for this branch
     * @return the combined policy
     */
    public Retention on(String branch, Retention other) {
        SortedMap<String, Rule> more = new TreeMap<>(branches);
        more.put(branch, other.rule(branch));
        return new Retention(rule, more, grace);
    }

    /**
     * Returns a policy that keeps the commits of both, with the longer grace of the two.
     *
     * @param other the other policy
     * @return the combined policy
     */
    public Retention or(Retention other) {
        SortedMap<String, Rule> both = new TreeMap<>();
        branches.keySet().forEach(branch -> both.put(branch, rule(branch).or(other.rule(branch))));
        other.branches.keySet().forEach(branch -> both.put(branch, rule(branch).or(other.rule(branch))));
        return new Retention(rule.or(other.rule), both, grace.compareTo(other.grace) >= 0 ? grace : other.grace);
    }

    /**
     * Returns this policy with another grace: the time for which pruned commits can still be read by their ids. The
     * default is {@link #GRACE}. With zero, the next collection deletes them even if they are being read.
     *
     * @param time from zero to ten years
     * @return the changed policy
     * @throws IllegalArgumentException if the time is out of this range
     */
    public Retention grace(Duration time) {
        return new Retention(rule, branches, checkGrace(time));
    }

    /**
     * Checks the length of a grace.
     *
     * @param time the grace to check
     * @return the same time
     * @throws IllegalArgumentException if it is negative or longer than ten years
     */
    public static Duration checkGrace(Duration time) {
        if (time.isNegative() || time.compareTo(Duration.ofDays(3_660)) > 0) {
            throw new IllegalArgumentException("the grace period must be from zero to ten years, not " + time);
        }
        return time;
    }

    /**
     * Returns the rule for a branch.
     *
     * @param branch the name of the branch
     * @return its own rule, or the general one
     */
    public Rule rule(String branch) {
        return branches.getOrDefault(branch, rule);
    }

    /**
     * Returns the branches that have a rule of their own.
     *
     * @return the rules by the names of the branches
     */
    public Map<String, Rule> branches() {
        return Map.copyOf(branches);
    }

    /**
     * Returns for how long pruned commits can still be read by their ids.
     *
     * @return the grace
     */
    public Duration grace() {
        return grace;
    }
}
