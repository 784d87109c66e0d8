// `npm run compare -- <commit> [<commit>]` reports how the HTTP responses of two versions of Mukda differ. The second
// commit defaults to the working tree.
import {execFileSync} from 'node:child_process'
import {hash} from 'node:crypto'
import * as fs from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import {deserialize, serialize} from 'node:v8'
import {startDemo} from './demo.ts'
import {diffRecordings, formatDiffReport} from './diff.ts'
import {recordDemoResponses} from './record.ts'
import type {Recording} from './recorder.ts'

const root = join(import.meta.dirname, '..', '..', '..')
const cache = join(tmpdir(), 'mukda-compare')
const say = (line: string) => process.stdout.write(`${line}\n`)
const git = (...args: string[]) => execFileSync('git', args, {cwd: root, encoding: 'utf8'}).trim()

/**
 * Hashes the recorder's source files for the cache key. Responses are cached raw, so the files that only compare them
 * are left out.
 */
function recorderVersion(): string {
  const files = fs.readdirSync(import.meta.dirname).filter((name) => !/^(run|diff|normalise|.*\.test)\.ts$/.test(name))
  const sources = files.sort().map((name) => fs.readFileSync(join(import.meta.dirname, name), 'utf8'))
  return hash('sha256', [process.version, ...sources].join('\n')).slice(0, 12)
}

async function recordTree(tree: string): Promise<Recording> {
  const demo = await startDemo(tree)
  return recordDemoResponses(demo, tree).finally(demo.stop)
}

async function recordCommit(commit: string): Promise<Recording> {
  const file = join(cache, `${commit}-${recorderVersion()}.recording`)
  if (fs.existsSync(file)) return deserialize(fs.readFileSync(file))
  say(`Recording ${commit.slice(0, 8)} ...`)
  using folder = fs.mkdtempDisposableSync(join(cache, 'tree-'))
  process.once('exit', folder.remove)
  const tree = fs.realpathSync(folder.path)
  git('archive', '--output', join(tree, 'source.tar'), commit)
  execFileSync('tar', ['-xf', 'source.tar'], {cwd: tree})
  fs.symlinkSync(join(root, 'node_modules'), join(tree, 'node_modules'), 'junction')
  const recording = await recordTree(tree)
  // Writes and then renames, because another checkout may be reading the cache and must not see a partial file.
  fs.writeFileSync(join(tree, 'recording'), serialize(recording))
  fs.renameSync(join(tree, 'recording'), file)
  return recording
}

async function recordSide(commit: string | undefined): Promise<Recording> {
  if (!commit) say('Recording the working tree ...')
  const recording = await (commit ? recordCommit(commit) : recordTree(root))
  const {entries, routes, unreached} = recording
  const name = commit?.slice(0, 8) ?? 'working-tree'
  const reached = ['GET', 'POST'].map((method) => {
    const count = (list: string[]) => list.filter((route) => route.startsWith(method)).length
    return `${count(routes) - count(unreached)} of ${count(routes)} ${method}`
  })
  const list = join(cache, `${name}-unreached.txt`)
  fs.writeFileSync(list, `${unreached.join('\n')}\n`)
  say(`${name}: ${entries.size} answers; reached ${reached.join(' and ')} routes; the others are in ${list}`)
  return recording
}

const names = process.argv.slice(2)
if (names.length < 1 || names.length > 2) {
  say('Usage: npm run compare -- <commit> [<commit>]')
  process.exit(2)
}
// Calls `process.exit` on a signal, because only the exit handlers stop the demo and remove its data.
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(2))

const commits = names.map((name) => git('rev-parse', '--verify', '--end-of-options', `${name}^{commit}`))
fs.mkdirSync(cache, {recursive: true, mode: 0o700})
const before = await recordSide(commits[0])
const after = await recordSide(commits[1])
const found = diffRecordings(before, after)
process.stdout.write(`\n${formatDiffReport(found)}`)
if (found.length > 0) {
  const file = join(cache, `differences-${process.pid}.txt`)
  fs.writeFileSync(file, formatDiffReport(found, Number.POSITIVE_INFINITY))
  say(`All of them are in ${file}`)
}
process.exitCode = found.length > 0 ? 1 : 0
