#!/bin/sh
# Usage: agent.sh SERVER RECONCILER PATH TOKEN-FILE COMMAND...
set -u
url=$1/v1/reconcilers/$2 target=$(jq -rn --arg path "$3" '$path | @uri') token=$4 last=number=0
shift 4
work=$(mktemp -d) || exit
trap 'rm -rf "$work"' EXIT
trap 'exit 143' HUP INT TERM

post() { # The pipe keeps the token out of ps.
    status=$(sed 's/^/Authorization: Bearer /' "$token" |
        curl -sS -X POST -H @- --max-time 60 -o "$work/answer" -w '%{http_code}' "$@") || status=000
}
pause() {
    echo "$url: status $status" >&2
    sleep $(($(od -An -N1 -tu1 /dev/urandom) % 15 + 1))
}

while :; do
    post "$url/call?path=$target" -H "Revtree-Agent: $last"
    case $status in 200) ;; 204) continue ;; *) pause; continue ;; esac
    jq -e .number "$work/answer" >/dev/null || { pause; continue; }
    # Not with jq, which rounds integers above 2^53 before its version 1.7.
    sed 's/,"timeout":[0-9]*,"rollback":[a-z]*}$/}/' "$work/answer" >"$work/input"
    last=$(jq -r --arg own "$target" \
        '"number=\(.number)&commit=\(.commit)&path=\(.path | @uri | select(. != $own) // "")"' "$work/input")
    timeout -s KILL "$(jq .timeout "$work/answer")" "$@" <"$work/input" >"$work/output" 2>&1
    code=$?
    # Whole lines, since the server recognizes only whole secrets.
    tail -n 20 "$work/output" | jq -Rs --slurpfile call "$work/input" --argjson code "$code" \
        '{output: ., exit_code: $code} + ($call[0] | {path, number})' >"$work/report"
    while post "$url/report" -H 'Content-Type: application/json' --data-binary "@$work/report"; do
        case $status in 000 | 401 | 408 | 429 | 5??) pause ;; *) break ;; esac
    done
done
