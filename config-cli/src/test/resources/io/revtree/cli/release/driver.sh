#!/bin/sh
# Notes its input in the file "calls". An argument decides the exit code.
IFS= read -r input || exit 2
printf '{"stdin":%s,"arguments":"%s","environment":{"SITE":"%s","REVTREE_STORE":"%s","REVTREE_AUTHOR":"%s"}}\n' \
    "$input" "$*" "${SITE-unset}" "${REVTREE_STORE-unset}" "${REVTREE_AUTHOR-unset}" >>"${0%/*}/calls"
case "$*" in
*refuse*) exit 65 ;;
*absent*) exit 69 ;;
*fail-once*) ! printf '%s\n' "$input" | grep -q '"attempt": *1[,}]' ;;
esac
