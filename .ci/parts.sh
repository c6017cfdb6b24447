# shellcheck shell=bash disable=SC2154,SC2034
# The parts of .ci/run. Each is a function that runs in a shell of its own, which the first failing command ends.

ci_parts=(style lint tests)
full_parts=(modules planner planner_kinds servers versions cassandra faults trees publishing keycloak frr ansible jdk26 fuzz compare site release)
container_parts=(tests modules servers versions cassandra faults trees publishing)

# verify ARGUMENT...: a test that is skipped without being listed fails. The logs of the last call are kept.
verify() {
    local status=0
    ln -sf "$PWD/target/verify.log" "$logs/$part.maven.log" # while it runs
    REVTREE_SKIPS=.ci/skips ./verify "$@" "${container_options[@]}" "${arguments[@]}" || status=$?
    cp --remove-destination target/verify.log "$logs/$part.maven.log"
    cp target/tests.txt "$logs/$part.tests.txt"
    return "$status"
}

# own_suites PATTERNS ARGUMENT...: runs classes of the module integration-tests in their long form.
own_suites() {
    verify -Pfull -pl integration-tests -am -Dmodules.tests.skip -Dsuites.skip -Dsuites.own="$1" "${@:2}"
}

# quietly NAME COMMAND...: runs a Maven build, and prints only why it fails.
quietly() {
    "${@:2}" >"$logs/$1.maven.log" 2>&1 || {
        "$checkout/.ci/maven-errors" "$logs/$1.maven.log"
        return 1
    }
}

# clone_checkout FOLDER: clones a commit of the present files, by a URL. The clone has only what Git would give to a user.
clone_checkout() {
    local origin=$work/$part.git
    git init -q --bare "$origin"
    git --git-dir="$origin" config core.compression 0
    git --git-dir="$origin" config pack.window 0
    git --git-dir="$origin" --work-tree=. add -A
    git --git-dir="$origin" --work-tree=. -c user.name=ci -c user.email=ci@localhost commit -q -m 'The checkout'
    git clone -q "file://$origin" "$1"
}

# publish: publishes a clone into a folder, as a part of another build like a Git submodule.
publish() {
    clone_checkout "$work/other/revtree"
    cat >"$work/other/pom.xml" <<'END'
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>other</groupId>
  <artifactId>other</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>
  <modules>
    <module>revtree</module>
  </modules>
</project>
END
    (cd "$work/other" && JAVA_TOOL_OPTIONS="${JAVA_TOOL_OPTIONS:-} -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m" \
        quietly deploy mvn -B -ntp -T1C deploy -DskipTests -Dmaven.install.skip \
        -DaltDeploymentRepository="folder::file://$work/repository")
}

# The checks that need no build.
part_style() {
    local status=0
    # The example service has a parent of its own, without this check.
    quietly format mvn -B -ntp --fail-at-end -Pchecks -pl '!:inventory-service' spotless:check || status=1
    .ci/check-page || status=1
    .ci/check-python || status=1
    shellcheck verify .ci/{run,*.sh,build-site,check-page,check-python,install-maven,maven-errors,provision,release,smoke} examples/frr/{run,apply} \
        benchmarks/{run,compare,dogma,sizes,build.sh} dist/deploy/{backup,ready,revtree} integration-tests/images/get-jdk dist/ansible/inventory || status=1
    javac -Xlint:all -Werror -d "$work/classes" .ci/*.java || status=1
    actionlint || status=1
    return "$status"
}

# The modules find each other's jars in a repository of the checkout. Downloads still go to the usual one, the second of the two.
built=(-Pci "-Dmaven.repo.local.head=$checkout/target/repository" -Daether.chainedLocalRepository.cacheTarget=1
    "-Darchives.platforms=linux-$(uname -m)")

# The only compilation: with the compiler's warnings and Error Prone. It packs the jars and an archive too.
part_lint() {
    rm -rf target/repository
    quietly lint mvn -B -ntp --fail-at-end -T1C -Pchecks -Dspotless.check.skip "${built[@]}" install -Dtest=NONE -Dit.test=NONE \
        -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false
    # Maven installs hard links to the jars in target, which the builds of the part tests write again.
    cp -r target/repository target/copy && rm -r target/repository && mv target/copy target/repository
}

# Each module tests on the jars of the part lint, and so waits for no other. The slowest begin first, and each prints its result in one piece.
# Incremental compilation and protoc are off, because both take the new paths of those jars for a change, and would compile again.
# shellcheck disable=SC2016  # the inner shell expands them
part_tests() {
    printf '%s\n' integration-tests config-cli config-server config-core */src/test examples/*/src/test | sed 's:/src/test$::' | awk '!seen[$0]++' |
        REVTREE_SKIPS=.ci/skips xargs -P 3 -I MODULE sh -c 'out=$(./verify -f "$@"); status=$?; printf "%s\n" "$out"; exit $status' - MODULE \
            "${built[@]}" -Dpacking.skip -Denforcer.skip -Dmaven.compiler.useIncrementalCompilation=false -Dprotobuf.skip -Dprotobuf.test.skip \
            -Drevtree.it.repository="$checkout/target/repository" "${container_options[@]}" "${arguments[@]}"
}

part_modules() {
    verify -Pfull -pl '!:integration-tests,!:archives,!:benchmarks'
}

# five_events METHOD: gives the planner millions of histories, for which the optimizing compiler pays. Each method fills a part's time.
five_events() {
    verify -pl config-core -am -Dtest="PlannerExplorationTest#$1" -Drevtree.plan.depth=5 -Dtest.jvm.brief= -Dtest.timeout.minutes=35
}

part_planner() {
    five_events everyShortHistoryKeepsThePromises
}

part_planner_kinds() {
    five_events everyShortHistoryWithKindsKeepsThePromises
}

# Every class that the next parts do not name.
part_servers() {
    own_suites '**/*IT.java, !**/it/cassandra/*, !**/histories/*, !**/ConsumersIT.java, !**/ArchivesIT.java'
}

# on_conda_server PACKAGE TESTS: runs tests of the module integration-tests on a server from conda-forge. Of two options, the last counts.
on_conda_server() {
    local image
    image=$(integration-tests/images/build --conda "$1")
    echo "$image"
    local container_options=("${container_options[@]}" "$image")
    verify -Pfull -pl integration-tests -am -Dmodules.tests.skip -Dsuites.skip -Dpacking.skip -Dit.test="$2"
}

# Current versions of the servers, which Debian lacks.
part_versions() {
    local redis='Standalone*IT,io.revtree.it.redis.ServerIT,AppendOnlyFilesIT,DurabilityIT#redis*'
    on_conda_server redis-server=8 "$redis"
    on_conda_server valkey-server=9 "$redis"
    # Debian's pg_dump refuses a newer server.
    on_conda_server postgresql=18 'Postgres*IT,!PostgresFaultsIT#aDump*,DurabilityIT#postgres*'
}

part_cassandra() {
    own_suites '**/it/cassandra/*IT.java' -Dforks.own=2 -Dpacking.skip
}

part_faults() {
    own_suites '**/histories/*IT.java' -Drevtree.it.rounds=1 -Dpacking.skip
}

part_publishing() {
    publish
    own_suites '**/ConsumersIT.java, **/ArchivesIT.java' -Drevtree.it.repository="$work/repository" -Drevtree.it.clone="$work/other/revtree"
}

part_trees() {
    verify -Pfull -pl integration-tests -am -Dmodules.tests.skip -Dsuites.own=NONE -Dpacking.skip
}

part_keycloak() {
    verify -Pfull -pl config-cli -am -Drevtree.it.keycloak -Dtest=NONE -Dit.test=KeycloakIT
}

part_frr() {
    examples/frr/run
}

# The scripts replace private methods of Ansible. Debian's unstable suite has a newer version than conda-forge, which has the Python for it.
part_ansible() {
    local newest packages
    newest=$(integration-tests/images/fetch sid ansible-core)
    micromamba create -q -y -p "$work/ansible" --override-channels -c conda-forge ansible-core
    packages=$("$work/ansible/bin/python" -c 'import site; print(site.getsitepackages()[0])')
    rm -r "${packages:?}"/ansible{,_core-*}
    cp -r "$newest"/usr/lib/python3/dist-packages/ansible{,_core-*} "$packages"
    PATH=$work/ansible/bin:$PATH
    ansible --version | grep core
    verify -pl config-cli -am -Dtest='Ansible*Test,RenderingPipelineTest' -Dit.test=NONE
}

# From Debian's unstable suite, since conda-forge has no JDK 26. It runs with the compiler and the garbage collector that applications have,
# which matter to the tests of threads and of memory.
part_jdk26() {
    local home
    local suites='io/revtree/behaviours/*Test,!HostileBytesTest,!StarvingTest,RocksDbContractTest'
    suites+=',LinearizabilityTest,RandomHistoriesTest,GroupCommitTest'
    suites+=',io/revtree/client/*Test,io/revtree/store/http/*Test,StoreOverHttpTest' # the users of the JDK's HTTP client
    home=$(integration-tests/images/get-jdk 26)
    "$home/bin/java" -version
    JAVA_HOME=$home verify -pl config-core,config-client,config-server -am -Dtest="$suites" -Dit.test=NONE \
        -Drevtree.rounds=4 -Dtest.jvm.brief=
}

# Jazzer fuzzes one target in each JVM, and picks its own seed.
part_fuzz() {
    local status=0 file method target
    while read -r file; do
        while read -r method; do
            target=${file#*/src/test/java/}
            target=${target%.java}#$method
            echo "$target"
            JAZZER_FUZZ=1 quietly "fuzz-${file%%/*}-$method" mvn -B -ntp test -pl "${file%%/*}" -am -Denforcer.skip -Dtest="$target" \
                -Dsurefire.failIfNoSpecifiedTests=false -Drevtree.fuzz=15s "${arguments[@]}" </dev/null || status=1
        done < <(sed -n '/@FuzzTest/,/ void / s/.* void \([A-Za-z0-9]*\)(.*/\1/p' "$file")
    done < <(grep -rl @FuzzTest -- */src/test/java)
    return "$status"
}

# Compares the build with itself. It fails if an operation fails, never because of a time.
part_compare() {
    benchmarks/compare config-cli/target/revtree.jar
}

part_site() {
    .ci/build-site
}

# The first command of the README, and what the workflow of a release does.
part_release() {
    clone_checkout "$work/release"
    cd "$work/release" || return
    ./revtree demo
    quietly release .ci/release 0.0.0 https://example.org/revtree
    .ci/smoke "target/release/revtree-0.0.0-linux-$(uname -m).tar.gz"
}
