#!/bin/sh
# npm runs this script when `node bin/prepare.js` has failed. In npm's scripts, `node` is the bundled Node.js, which
# cannot start on Linux without libatomic. A shell script is the only thing that can run in that case.

# If Node.js starts, then the preparation itself has failed and has already printed its error.
node_modules/.bin/node --version >/dev/null 2>&1 && exit 1

# Without the link, `node` is the system's own Node.js.
rm node_modules/.bin/node && exec node bin/prepare.js
