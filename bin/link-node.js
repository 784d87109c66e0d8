// Puts `node.sh` in the place of npm's link to the bundled Node.js. This file must run on any Node.js.
// Where the bundled one cannot start (Linux without libatomic), `prepare` removes the link and tries the machine's own,
// through `env`, because the shell remembers where it found `node`.
import {existsSync, readFileSync, renameSync, writeFileSync} from 'node:fs'

const folder = 'node_modules/.bin'
if (process.platform !== 'win32' && existsSync(folder)) {
  // a shell takes CR for part of the command
  const script = readFileSync('bin/node.sh', 'utf8').replaceAll('\r\n', '\n')
  // writing to the link itself would overwrite the program that it leads to
  writeFileSync(`${folder}/node.new`, script, {mode: 0o755})
  renameSync(`${folder}/node.new`, `${folder}/node`)
}
