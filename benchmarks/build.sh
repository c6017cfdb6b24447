# shellcheck shell=sh disable=SC2154
# The start of the scripts beside it, which set "here" to this folder. Builds the benchmarks unless their jar is newer than the sources.
jar=$here/target/benchmarks.jar
if [ ! -f "$jar" ] || [ -n "$(find "$here/.." -path '*/src/main/*' -newer "$jar" -print -quit)" ]; then
    mvn -B -q -f "$here/../pom.xml" -pl benchmarks -am '-Punpublished,!checks' -DskipTests -Dbenchmarks.jar.skip=false package >&2
fi

# The stores on disk are below target, because /tmp may be in memory.
export REVTREE_BENCHMARKS="${REVTREE_BENCHMARKS:-$here/target/stores}"

# The checkout whose command line is measured.
export REVTREE_CHECKOUT="$here/.."

# comparison CLASS ARGUMENT...: builds the command line too, and runs a comparison, in a JVM that leaves the processors to the measured ones.
comparison() {
    "$here/../revtree" --version >&2
    class=io.revtree.benchmarks.comparison.$1
    shift
    exec "${JAVA_HOME:+$JAVA_HOME/bin/}java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "$jar" "$class" "$@"
}
