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

/** Fails if the launcher finds no Node.js for an ordinary command. The launcher prints the advice itself. */
function checkNodeLauncher() {
  const env = {...process.env, npm_lifecycle_event: ''}
  process.exitCode = spawnSync(`${folder}/node`, ['-e', '0'], {stdio: 'inherit', env}).status ?? 1
}

const isClone = existsSync('src')
const usesLauncher = isClone && process.platform !== 'win32' && existsSync(folder)
if (usesLauncher) installNodeLauncher()

// `npx` runs this script before its first command. If the script failed, `npx` would hide the advice and leave a broken
// entry in its cache, so the command itself gives the advice.
if (process.env.npm_command !== 'exec') {
  if (usesLauncher) checkNodeLauncher()
  else requireSuitableNode()
}
