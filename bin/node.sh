#!/bin/sh
# Stands at node_modules/.bin/node, where npm's scripts and systemd units look. It becomes the machine's own Node.js, which
# system updates patch, or else the bundled one. A shell script, because the bundled one does not start on every machine.
self=$0
[ -L "$self" ] && self=$(readlink -f "$self")
modules=${self%/*}/..

# MUKDA_NODE=false makes a `node` fail that only leads back here, as a version manager's may.
fits() {
  case $(MUKDA_NODE=false "$1" -v) in v1?.* | v2[0-5].*) return 1 ;; esac
  MUKDA_NODE=false NODE_OPTIONS='' "$1" "$modules/../bin/node-fits.js"
} </dev/null >/dev/null 2>&1

case $MUKDA_NODE in
  bundled) ;;
  '')
    IFS=:
    for folder in $PATH; do
      case $folder in
        */node_modules/.bin) ;;
        /*) [ -x "$folder/node" ] && fits "$folder/node" && exec "$folder/node" "$@" ;;
      esac
    done
    ;;
  *) exec "$MUKDA_NODE" "$@" ;;
esac

for bundled in "$modules"/node-*64/bin/node; do
  { "$bundled" -v; } </dev/null >/dev/null 2>&1 && exec "$bundled" "$@"
done
# The scripts of the installation work on any Node.js, so npm's own can run them.
case $npm_lifecycle_event in
  postinstall | prepare) [ -x "$npm_node_execpath" ] && exec "$npm_node_execpath" "$@" ;;
esac
echo 'Install a full build of Node.js 26 or later, because the one that comes with Mukda is missing or cannot start on this computer.' >&2
exit 1
