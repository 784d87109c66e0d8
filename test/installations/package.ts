// Installs the program as a package in an empty folder, as an office would, and opens its first page. Needs the registry,
// Git and a Unix.
import {deepEqual, equal, match} from 'node:assert/strict'
import {execFileSync, spawn} from 'node:child_process'
import {once} from 'node:events'
import {cpSync, existsSync, mkdirSync, readdirSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import {createInterface} from 'node:readline'
import {pathToFileURL} from 'node:url'
import manifest from '../../package.json' with {type: 'json'}
import {removeFolder, tempFolder} from '../support/system/folder.ts'
import {createGitSnapshot} from '../support/system/git.ts'

const folder = tempFolder()
const root = join(import.meta.dirname, '..', '..')
const office = join(folder, 'office')
mkdirSync(office)
const run = (program: string, args: string[], cwd = office, env = process.env) =>
  execFileSync(program, args, {cwd, env, encoding: 'utf8'})

const quietly = ['--silent', '--no-audit', '--no-fund', '--prefer-offline']

// Checks at which points npm runs the build script. The check uses a one-line stub program with the real `package.json`
// scripts, because npm behaves alike for any program and the stub saves two full installations.
const small = join(folder, 'small')
cpSync(join(root, 'bin'), join(small, 'bin'), {recursive: true})
const withoutPackages = {...manifest, dependencies: {}, devDependencies: {}, optionalDependencies: {}}
writeFileSync(join(small, 'package.json'), JSON.stringify(withoutPackages))
for (const name of ['src', 'migrations', 'rules', 'views', 'docs']) {
  mkdirSync(join(small, name))
  writeFileSync(join(small, name, 'main.ts'), "process.stdout.write('built' as string)")
}
// The stub has no bundled Node.js.
const withThisNode = {...process.env, MUKDA_NODE: process.execPath}
const address = `git+${pathToFileURL(createGitSnapshot(small))}`
for (const command of ['install', 'ci']) {
  run('npm', [command, ...quietly], small, withThisNode)
  equal(existsSync(join(small, 'dist')), false, `npm ${command} in a clone builds nothing`)
}
const fromGit = tempFolder()
writeFileSync(join(fromGit, 'package.json'), '{}')
run('npm', ['install', ...quietly, address], fromGit, withThisNode)
equal(run(process.execPath, ['node_modules/mukda/dist/src/main.js'], fromGit), 'built')

// Removes any earlier build, which would mask a failure of `npm pack` to build.
removeFolder(join(root, 'dist'))
run('npm', ['pack', '--silent', '--pack-destination', folder], root)
const [packed = ''] = readdirSync(folder).filter((name) => name.endsWith('.tgz'))
run('npm', ['install', ...quietly, join(folder, packed)])

match(run('npx', ['mukda', '--help']), /npx mukda </, 'the command is named as it was called')
const manual = "(await import('mukda/dist/src/services/help/manual.js')).loadManualPage('help/hr', 'th').file"
equal(run(process.execPath, ['-e', `process.stdout.write(${manual})`]), 'th/help/hr.md', 'the help is shipped')
match(run('npx', ['mukda', 'seed']), /\d/)

/** Starts a server, requires its first line to be its address, and returns the text of its first page. */
async function readFirstPage(...args: string[]): Promise<string> {
  const server = spawn('npx', ['mukda', ...args], {
    cwd: office,
    env: {...process.env, PORT: '0'},
    stdio: ['ignore', 'pipe', 'inherit'],
    detached: true,
  })
  try {
    const [line] = await once(createInterface(server.stdout), 'line')
    const [url = ''] = /http\S+/.exec(String(line)) ?? []
    const response = await fetch(url)
    equal(response.status, 200)
    return await response.text()
  } finally {
    process.kill(-(server.pid ?? 0), 'SIGTERM')
    await once(server, 'exit')
  }
}

await readFirstPage('start')
deepEqual(
  readdirSync(join(office, 'data')).filter((name) => !/-(wal|shm|server)$/.test(name)),
  ['mukda.db', 'mukda.db-migration', 'secret'],
  'the data lie where it was called',
)
match(await readFirstPage('demo'), /value="hr-head"/, 'the stored Thai example is shipped')
match(await readFirstPage('demo', '--lang', 'en'), /value="hr-head"/, 'the stored English example is shipped')
match(run('npx', ['mukda', 'backup', 'office.backup', '--json']), /"records":\d\d/)
const moved = {...process.env, DATABASE_URL: `sqlite:${join(folder, 'moved.db')}`}
const restored = execFileSync('npx', ['mukda', 'restore', 'office.backup'], {cwd: office, env: moved, encoding: 'utf8'})
match(restored, /\d\d/)
process.stdout.write(`installed as a package, and its first page opened: ${packed}\n`)
