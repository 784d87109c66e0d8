// npm runs this script after installing a clone's dependencies, or Mukda as a package. It fails with advice if no
// Node.js on this computer can run Mukda. The script must work on any version of Node.js.
import {spawnSync} from 'node:child_process'
import {existsSync, readFileSync, renameSync, writeFileSync} from 'node:fs'
import {requireSuitableNode} from './suitable-node.js'

const folder = 'node_modules/.bin'

/** Replaces npm's link to the bundled Node.js with `node.sh`, which prefers a suitable Node.js of the system. */
function installNodeLauncher() {
  // A shell would treat a carriage return as part of the command.
  const script = readFileSync('bin/node.sh', 'utf8').replaceAll('\r\n', '\n')
  // Writing to the link itself would overwrite the executable that the link points to.
  writeFileSync(`${folder}/node.new`, script, {mode: 0o755})
  renameSync(`${folder}/node.new`, `${folder}/node`)
}

const isClone = existsSync('src')
if (isClone && process.platform !== 'win32' && existsSync(folder)) {
  installNodeLauncher()
  // The launcher prints the advice itself if it finds no Node.js.
  process.exitCode = spawnSync(`${folder}/node`, ['-e', '0'], {stdio: 'inherit'}).status ?? 1
} else requireSuitableNode()
