#!/bin/sh
# Notes its input in the file "calls", and hangs while there is a file "hang".
cat >>"${0%/*}/calls"
while [ -e "${0%/*}/hang" ]; do sleep 0.1; done
