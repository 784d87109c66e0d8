// Checks that Mukda works when cloned with Git's default Windows settings, in a folder whose name has a space and Thai
// letters. Runs two clones: one follows `.gitattributes`, and the other has CRLF line endings in every text file, as
// older clones do. Both must serve the same pages. Requires Git.
import {deepEqual, equal, match, ok} from 'node:assert/strict'
import {execSync, spawn} from 'node:child_process'
import {once} from 'node:events'
import {globSync, mkdirSync, readFileSync, symlinkSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import {createInterface} from 'node:readline'
import manifest from '../../package.json' with {type: 'json'}
import {isWindows, tempFolder} from '../support/system/folder.ts'
import {createGitSnapshot, git} from '../support/system/git.ts'

const root = join(import.meta.dirname, '..', '..')
const repository = createGitSnapshot(root)
const env = {PATH: process.env.PATH, MUKDA_NODE: process.execPath, NODE_DISABLE_COMPILE_CACHE: '1', PORT: '0'}

/**
 * Clones the repository as Git does on Windows, and returns the clone's folder. `attributes` override .gitattributes.
 */
function clone(attributes = ''): string {
  const cwd = join(tempFolder(), 'งานตรวจสอบ ภายใน')
  git(repository, 'clone', '--shared', '--no-checkout', '--config', 'core.autocrlf=true', '.', cwd)
  writeFileSync(join(cwd, '.git/info/attributes'), attributes)
  git(cwd, 'checkout')
  // Simulate `npm ci` by linking to this checkout's packages.
  mkdirSync(join(cwd, 'node_modules/.bin'), {recursive: true})
  for (const each of globSync('node_modules/*', {cwd: root})) symlinkSync(join(root, each), join(cwd, each), 'junction')
  execSync('npm run postinstall', {cwd, env})
  return cwd
}

async function startAndRead(cwd: string): Promise<Map<string, string>> {
  const node = isWindows ? process.execPath : join(cwd, 'node_modules/.bin/node')
  const server = spawn(node, manifest.scripts.start.split(' ').slice(1), {
    cwd,
    env,
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const ended = once(server, 'exit')
  try {
    for await (const line of createInterface(server.stdout)) {
      const [, origin, code] = /(http\S+)\/setup .*: (.+)/.exec(line) ?? []
      if (origin && code) return await readPages(origin, code)
    }
    throw new Error(`It did not start in ${cwd}`)
  } finally {
    server.kill()
    await ended
  }
}

/**
 * Goes through the initial setup as a first visitor. Returns the text of each page and asset that was loaded, keyed by
 * path.
 */
async function readPages(origin: string, code: string): Promise<Map<string, string>> {
  const pages = new Map<string, string>()
  async function open(path: string, cookie = '') {
    const answer = await fetch(origin + path, {headers: {cookie}, redirect: 'manual'})
    equal(answer.status, 200, path)
    const text = await answer.text()
    pages.set(path, text.replaceAll(origin, '').replace(/\b[0-9A-Z]{26}\b/g, 'ID'))
    for (const [asset] of text.matchAll(/\/assets\/[\w.-]+\.\w+/g)) if (!pages.has(asset)) await open(asset)
  }
  await open('/setup')
  const password = 'rain over the river at dawn'
  const body = new URLSearchParams({code, accountName: 'somchai', name: 'สมชาย ใจดี', password, passwordAgain: password})
  const answer = await fetch(`${origin}/setup`, {method: 'POST', headers: {origin}, body, redirect: 'manual'})
  equal(answer.status, 303, 'the first account is made')
  const cookies = answer.headers.getSetCookie().map((each) => each.split(';')[0])
  for (const path of ['/help', '/help/basics', '/help/reference/install', '/api/openapi.json'])
    await open(path, cookies.join('; '))
  return pages
}

const hasCrlf = (cwd: string) =>
  ['bin/node.sh', 'migrations/schema.sql', 'src/main.ts'].map((file) => readFileSync(join(cwd, file)).includes('\r\n'))

const usual = clone()
const expected = await startAndRead(usual)
match([...expected.keys()].join(), /mukda\.\w+\.css/, 'assets are compared too')
deepEqual(hasCrlf(usual), [false, false, false], '.gitattributes keeps LF')
for (const file of globSync('{test/sample-tables/[0-9]*,test/releases/data/*,src/example/data/*.{xlsx,br}}', {
  cwd: root,
}))
  ok(readFileSync(join(usual, file)).equals(readFileSync(join(root, file))), `${file} is cloned byte for byte`)

const converted = clone('* !eol')
deepEqual(hasCrlf(converted), [true, true, true])
const found = await startAndRead(converted)
for (const [path, text] of expected) equal(found.get(path), text, `${path} differs with CRLF`)
process.stdout.write(`cloned as on Windows: ${expected.size} pages and assets are the same with LF and CRLF\n`)
