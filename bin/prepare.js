// npm runs this script after installing the dependencies and before packing. The script must work on any version of
// Node.js. If the bundled Node.js cannot start at all, npm runs `prepare-fallback.sh` instead.
import {execSync} from 'node:child_process'
import {existsSync, readFileSync, renameSync, writeFileSync} from 'node:fs'

/** Replaces npm's link to the bundled Node.js with `node.sh`, which prefers a suitable Node.js of the system. */
function installNodeLauncher() {
  const folder = 'node_modules/.bin'
  if (process.platform === 'win32' || !existsSync(folder)) return
  // A shell would treat a carriage return as part of the command.
  const script = readFileSync('bin/node.sh', 'utf8').replaceAll('\r\n', '\n')
  // Writing to the link itself would overwrite the executable that the link points to.
  writeFileSync(`${folder}/node.new`, script, {mode: 0o755})
  renameSync(`${folder}/node.new`, `${folder}/node`)
}

installNodeLauncher()
// Run the build in a new process, so that the `node` launcher installed above decides which version of Node.js runs it.
execSync('node --disable-warning=ExperimentalWarning bin/build.js', {stdio: 'inherit'})
