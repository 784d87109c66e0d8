// Tests `npm run demo` and `npm run dev` in a copy of the program whose example data is reduced to its first step.

import {spawn} from 'node:child_process'
import {once} from 'node:events'
import {cpSync, mkdtempSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync} from 'node:fs'
import {Agent} from 'node:http'
import {tmpdir} from 'node:os'
import {join, resolve} from 'node:path'
import {setTimeout as pause} from 'node:timers/promises'
import test, {type ExecutionContext} from 'ava'
import {createTestClient} from '../support/client.ts'

/** Source code of the reduced example module, which blocks its thread while a file named `hold` exists. */
const example = `
import {existsSync} from 'node:fs'
import {seedProvince} from './province.ts'
export {seedEmailAddresses} from './mail.ts'
export async function seedExampleProvince(deps, onStep) {
  onStep('province', 1, 1)
  while (existsSync('hold'));
  if (deps.clock.today() === process.env.FAILS_ON) throw new Error('no such story')
  await seedProvince(deps)
}`

function copyOfProgram(t: ExecutionContext): string {
  const root = mkdtempSync(join(tmpdir(), 'mukda-demo-'))
  t.teardown(() => rmSync(root, {recursive: true, maxRetries: 5}))
  for (const part of ['src', 'migrations', 'rules', 'views', 'docs', 'package.json'])
    cpSync(part, join(root, part), {recursive: true})
  symlinkSync(resolve('node_modules'), join(root, 'node_modules'), 'junction')
  writeFileSync(join(root, 'src/example/index.ts'), example)
  return root
}

function start(t: ExecutionContext, root: string, program: 'demo' | 'dev', env: Record<string, string> = {}) {
  const child = spawn(process.execPath, ['--import=./src/quick-start.js', `src/${program}.ts`, '--from-source'], {
    cwd: root,
    env: {PORT: '0', NODE_COMPILE_CACHE: join(root, 'cache'), ...env},
  })
  const output = {stdout: '', stderr: ''}
  for (const name of ['stdout', 'stderr'] as const)
    child[name].on('data', (text) => {
      output[name] += text
    })
  const ended = once(child, 'close')
  async function stop() {
    child.kill('SIGINT')
    await ended
  }
  t.teardown(stop)
  /** Waits until the output matches `pattern`, and discards the output up to the end of the match. */
  async function next(pattern: RegExp, name: keyof typeof output = 'stdout'): Promise<string> {
    for (; child.exitCode === null; await pause(20)) {
      const match = pattern.exec(output[name])
      if (!match && output.stderr.includes('Waiting for a change')) break
      if (!match) continue
      output[name] = output[name].slice(match.index + match[0].length)
      return match[0]
    }
    throw new Error(output.stderr)
  }
  const client = async (name?: keyof typeof output) =>
    createTestClient(await next(/(?<=open )http:\S+/i, name), new Agent(), null)
  return {output, ended, stop, next, client}
}

test('the demo responds on the same port during and after preparation, even after failed or interrupted starts', async (t) => {
  const root = copyOfProgram(t)
  const failed = start(t, root, 'demo', {FAILS_ON: '2027-01-15'})
  t.deepEqual(await failed.ended, [1, null])
  t.regex(failed.output.stderr, /cannot start:\n {2}- no such story/)
  writeFileSync(join(root, 'hold'), '')
  const interrupted = start(t, root, 'demo')
  await interrupted.next(/1\/1 province/)
  await interrupted.stop()

  const demo = start(t, root, 'demo')
  const client = await demo.client('stderr')
  while ((await client.getJson('/')).json().step !== 'province') await pause(20)
  t.notRegex(demo.output.stdout, /http:/)
  const second = start(t, root, 'demo', {PORT: new URL(client.url).port})
  await second.ended
  t.regex(second.output.stderr, /is in use/)
  t.is(second.output.stdout, '')
  rmSync(join(root, 'hold'))
  while ((await client.get('/health')).status === 503) await pause(5)
  t.is(await demo.next(/(?<=Mukda: )http:\S+/), client.url)
  t.not((await client.getJson('/demo/people')).json().length, 0)
})

test('the dev server starts when the example fails for today’s date, survives a syntax error and keeps users signed in', async (t) => {
  const root = copyOfProgram(t)
  const save = (file: string, text: string) => {
    writeFileSync(join(root, 'saved'), text)
    renameSync(join(root, 'saved'), join(root, file))
  }
  const dev = start(t, root, 'dev', {TODAY: '2031-10-01', FAILS_ON: '2031-10-01'})
  t.is(await dev.next(/catching up|Mukda: http/), 'catching up')
  const {headers} = await (await dev.client()).post('/demo/sign-in', {account: 'admin'})
  const cookie = /mukda_session=[^;]+/.exec(headers.get('Set-Cookie') ?? '')?.[0] ?? null

  const source = readFileSync('src/app/home.ts', 'utf8')
  save('src/app/home.ts', `${source}\nconst = (`)
  await dev.next(/home\.ts:\d+.*Waiting for a change/s, 'stderr')
  save('src/app/home.ts', source)
  t.is(await dev.next(/catching up|Mukda: http/), 'Mukda: http')
  await dev.client()
  save('views/partials/brand.hbs', 'edited')
  const page = await (await dev.client()).as(cookie).get('/account')
  t.is(page.status, 200)
  t.regex(page.text, /edited/)
})
