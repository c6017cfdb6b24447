# shellcheck shell=bash disable=SC2154
# The Docker engine and the images of .ci/run, which has a folder for temporary files in $work. Images are built from packages.

dockerd_pid=
docker_data=
container_options=()
export REVTREE_IT_RUN=$$.$RANDOM
# Testcontainers' own cleaning container cannot be pulled. The address holds even if the tests run in a container themselves.
export TESTCONTAINERS_RYUK_DISABLED=true TESTCONTAINERS_HOST_OVERRIDE=localhost TESTCONTAINERS_PULL_TIMEOUT=10

start_docker() {
    ! timeout 20 docker version >/dev/null 2>&1 || return 0
    echo "Starting a Docker engine"
    # Servers sync each small commit, which takes longer than all else on a disk. Killed servers do not lose files in memory either.
    local options=()
    if awk '/^MemAvailable/ { exit $2 < 12e6 }' /proc/meminfo && (($(df --output=avail /dev/shm | tail -n 1) > 8000000)); then
        docker_data=$(mktemp -d /dev/shm/docker.XXXXXX)
        options=(--data-root "$docker_data")
    fi
    dockerd --log-level warn "${options[@]}" >"$work/dockerd.log" 2>&1 &
    dockerd_pid=$!
    for _ in {1..300}; do
        ! timeout 20 docker version >/dev/null 2>&1 || return 0
        kill -0 "$dockerd_pid" 2>/dev/null || break
        sleep 0.2
    done
    echo "No Docker engine could be started:"
    tail -n 40 "$work/dockerd.log"
    return 1
}

# Prints the option of ./verify for each image.
build_images() {
    timeout 1200 integration-tests/images/build
    # One topology runs on Redis 8, which has WAITAOF, and one on etcd 3.5.
    timeout 600 integration-tests/images/build --suite trixie redis etcd |
        sed 's/redis.image/redis-sentinel.image/; s/etcd.image/etcd-three.image/'
    # And one on Valkey, where the program that fetches it is installed.
    if command -v micromamba >/dev/null; then
        timeout 300 integration-tests/images/build --conda valkey-server | sed s/redis.image/redis-cluster.image/
    fi
}

# Fills container_options with the arguments of ./verify that demand each server, in a container.
prepare_containers() {
    start_docker
    (renice -n 10 -p "$BASHPID" >/dev/null && build_images) >"$work/images" # behind the compiler, which takes longer
    mapfile -t container_options <"$work/images"
    container_options+=(-Drevtree.it.servers=docker -Drevtree.it.require=all)
}

# Removes the containers of this run, which have a label, and stops the engine if this run has started it.
stop_containers() {
    if docker version >/dev/null 2>&1; then
        local left
        left=$(timeout 60 docker ps -aq --filter "label=revtree.it.run=$REVTREE_IT_RUN" || true)
        # shellcheck disable=SC2086  # ids have no blanks
        [[ -z $left ]] || timeout 120 docker rm -f -v $left >/dev/null || true
    fi
    if [[ -n $dockerd_pid ]]; then
        kill "$dockerd_pid" 2>/dev/null || true
        for _ in {1..150}; do
            kill -0 "$dockerd_pid" 2>/dev/null || break
            sleep 0.2
        done
        kill -9 "$dockerd_pid" 2>/dev/null || true
    fi
    rm -rf "$docker_data"
}
