// Starts Mukda with Node.js 24 as the system's Node.js, and runs the version-dependent tests under it. Node.js 24 is
// installed from conda-forge, unless the first argument gives the folder of an installation.
import {equal, match} from 'node:assert/strict'
import {execFileSync, spawn} from 'node:child_process'
import {once} from 'node:events'
import {existsSync, mkdtempSync, rmSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join, resolve} from 'node:path'
import {createInterface} from 'node:readline'
import {text} from 'node:stream/consumers'

const prefix = resolve(process.argv[2] ?? 'node_modules/.cache/node-24')
if (!existsSync(join(prefix, 'bin', 'node')))
  execFileSync('micromamba', ['create', '-qy', '-p', prefix, '-c', 'conda-forge', 'nodejs=24'])

const folder = mkdtempSync(join(tmpdir(), 'mukda-on-24-'))
process.on('exit', () => rmSync(folder, {recursive: true, force: true}))
const PATH = `${join(prefix, 'bin')}:${process.env.PATH}`
const env = {PATH, DATA_DIR: folder, PORT: '0', MUKDA_LANG: 'en', NODE_OPTIONS: '--disable-warning=ExperimentalWarning'}
const mukda = (...args: string[]) => execFileSync('npm', ['run', '-s', 'mukda', '--', ...args], {env, encoding: 'utf8'})

match(mukda('seed'), /\d/)
match(mukda('doctor'), /– backup[\s\S]*✓ node: Version 24\.\S+, installed on this machine/)

const server = spawn('node_modules/.bin/node', [`--import=${resolve('src/quick-start.js')}`, 'src/main.ts'], {
  env: {...env, BACKUP_DIR: join(folder, 'secret')},
})
const complaints = text(server.stderr)
try {
  const [line] = await once(createInterface(server.stdout), 'line')
  equal((await fetch(/http\S+/.exec(line)?.[0] ?? '')).status, 200)
} finally {
  server.kill()
}
match(await complaints, /^Mukda: Cannot write to .*BACKUP_DIR.*\n$/, 'it complains of the folder, and of nothing else')

const TEST_FILES = [
  'services/accounts/setup.http',
  'services/health/failures.db',
  'core/db/statements',
  'core/db/slow-reads.server.db',
]
  .map((name) => `test/${name}.test.ts`)
  .join(' ')
execFileSync('node_modules/.bin/ava', ['test/runner/together.ts'], {
  env: {PATH, NODE_ENV: 'test', TEST_FILES},
  stdio: 'inherit',
})
