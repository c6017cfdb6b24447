#!/bin/sh
# Copies the text to the file "edited", and changes it by a command of sed.
cp "$2" "${0%/*}/edited"
sed "$1" "${0%/*}/edited" >"$2"
