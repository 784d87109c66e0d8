#!/bin/sh
# npm runs this script before `install.js` if `node` does not start. In npm's scripts, `node` is a link to the bundled
# Node.js, which needs a recent glibc or macOS, and libatomic. A shell script is the only thing that can run in that case.
link=$(command -v node)

# Without the link, `node` is the system's own Node.js. Any other `node`, such as `node.sh`, has already printed its error.
case $(readlink "$link") in
  ../node-*64/bin/node) rm "$link" ;;
  *) exit 1 ;;
esac
