package io.revtree.benchmarks;

import java.util.Collection;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;

/** Results of a benchmark run. A score is the median over the forks of the mean of each fork's iterations. */
final class Figures {

    private final Collection<RunResult> results;

    Figures(Collection<RunResult> results) {
        this.results = results;
    }

    /** Returns the results of the benchmarks that have the parameter, with a value that the predicate accepts. */
    Figures where(String parameter, Predicate<String> value) {
        return new Figures(results.stream()
                .filter(result -> {
                    String actual = result.getParams().getParam(parameter);
                    return actual != null && value.test(actual);
                })
                .toList());
    }

    /**
     * Returns the median score of a benchmark in its own unit, or NaN if it did not run.
     *
     * @param benchmark the simple name of the class and the method, as {@code BulkAdds.add}
     * @param parameters the parameters to select, as {@code name=value}; others can have any value
     */
    double score(String benchmark, String... parameters) {
        return median(benchmark, null, parameters);
    }

    /** Returns the median of a benchmark's counter, or NaN if it did not run. */
    double counter(String benchmark, String counter, String... parameters) {
        return median(benchmark, counter, parameters);
    }

    /** Returns the mean of a counter over all parameters and forks, for counts without noise. */
    double mean(String benchmark, String counter) {
        return scores(benchmark, counter).average().orElse(Double.NaN);
    }

    private double median(String benchmark, @Nullable String counter, String... parameters) {
        double[] scores = scores(benchmark, counter, parameters).sorted().toArray();
        if (scores.length == 0) {
            return Double.NaN;
        }
        int half = scores.length / 2;
        return scores.length % 2 == 1 ? scores[half] : (scores[half - 1] + scores[half]) / 2;
    }

    private DoubleStream scores(String benchmark, @Nullable String counter, String... parameters) {
        return results.stream()
                .filter(result -> matches(result, benchmark, parameters))
                .flatMap(result -> result.getBenchmarkResults().stream())
                .mapToDouble(fork -> score(fork, counter));
    }

    private static double score(BenchmarkResult fork, @Nullable String counter) {
        Result<?> result = counter == null
                ? fork.getPrimaryResult()
                : fork.getSecondaryResults().get(counter);
        return result == null ? Double.NaN : result.getScore();
    }

    private static boolean matches(RunResult result, String benchmark, String... parameters) {
        if (!result.getParams().getBenchmark().endsWith("." + benchmark)) {
            return false;
        }
        for (String parameter : parameters) {
            int equals = parameter.indexOf('=');
            String value = result.getParams().getParam(parameter.substring(0, equals));
            if (!parameter.substring(equals + 1).equals(value)) {
                return false;
            }
        }
        return true;
    }
}
