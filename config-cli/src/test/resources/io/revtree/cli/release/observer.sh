#!/bin/sh
# Notes its input as the driver does, and reports drift.
"${0%/*}/driver.sh" observer "$@"
echo 'another domain'
exit 1
