// Installs the program as a package in an empty folder, as an office would, and opens its first page. Needs the registry.
import {deepEqual, equal, match} from 'node:assert/strict'
import {execFileSync, spawn} from 'node:child_process'
import {once} from 'node:events'
import {mkdirSync, mkdtempSync, readdirSync, rmSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import {createInterface} from 'node:readline'

const folder = mkdtempSync(join(tmpdir(), 'mukda-package-'))
process.on('exit', () => rmSync(folder, {recursive: true, force: true}))
const office = join(folder, 'office')
mkdirSync(office)
const run = (program: string, args: string[], cwd = office) => execFileSync(program, args, {cwd, encoding: 'utf8'})

run('npm', ['pack', '--silent', '--pack-destination', folder], join(import.meta.dirname, '..'))
const [packed = ''] = readdirSync(folder).filter((name) => name.endsWith('.tgz'))
run('npm', ['install', '--silent', '--no-audit', '--no-fund', '--prefer-offline', join(folder, packed)])

match(run('npx', ['mukda', '--help']), /npx mukda </, 'the command is named as it was called')
const manual = "(await import('mukda/dist/src/services/help/manual.js')).manualPage('help/hr', 'th').file"
equal(run(process.execPath, ['-e', `process.stdout.write(${manual})`]), 'th/help/hr.md', 'the help is shipped')
match(run('npx', ['mukda', 'seed']), /\d/)
const server = spawn('npx', ['mukda', 'start'], {
  cwd: office,
  env: {...process.env, PORT: '0'},
  stdio: ['ignore', 'pipe', 'inherit'],
  detached: true,
})
const [line] = await once(createInterface(server.stdout), 'line')
const [url = ''] = /http\S+/.exec(String(line)) ?? []
equal((await fetch(url)).status, 200)
process.kill(-(server.pid ?? 0), 'SIGTERM')
await once(server, 'exit')
deepEqual(
  readdirSync(join(office, 'data')).filter((name) => !/-(wal|shm|server)$/.test(name)),
  ['mukda.db', 'secret'],
  'the data lie where it was called',
)
match(run('npx', ['mukda', 'backup', 'office.backup', '--json']), /"records":\d\d/)
const moved = {...process.env, DATABASE_URL: `sqlite:${join(folder, 'moved.db')}`}
const restored = execFileSync('npx', ['mukda', 'restore', 'office.backup'], {cwd: office, env: moved, encoding: 'utf8'})
match(restored, /\d\d/)
process.stdout.write(`installed as a package, and its first page opened: ${packed}\n`)
