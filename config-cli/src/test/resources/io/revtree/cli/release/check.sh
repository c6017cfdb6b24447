#!/bin/sh
# Notes its input as the driver does, and passes the wave.
printf '{"stdin":{"path":"%s"},"arguments":"check"}\n' "$(cat)" >>"${0%/*}/calls"
