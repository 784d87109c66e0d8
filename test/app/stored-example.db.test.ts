import {spawn} from 'node:child_process'
import {once} from 'node:events'
import {mkdirSync, readdirSync, readFileSync, writeFileSync} from 'node:fs'
import {Agent} from 'node:http'
import {dirname, join} from 'node:path'
import {createInterface} from 'node:readline'
import {text} from 'node:stream/consumers'
import test, {type ExecutionContext} from 'ava'
import {sql} from 'kysely'
import {exampleDay, unpackStoredExample} from '#app/demo-example.ts'
import {createDeps} from '#app/deps.ts'
import {modules} from '#app/modules.ts'
import {prepareDatabase} from '#app/prepare.ts'
import {type Config, ExampleKeysError, exampleKeys, expectedSchemaLines, langs, readConfig} from '#core'
import {formatKeys, readKeys} from '#lib'
import {decryptNationalId} from '#modules/personnel/official/official-row.ts'
import {verifyTrail} from '#services/seals/verify.ts'
import {bangkokDay} from '#thai'
import {createTestClient} from '../support/client.ts'
import {onceOf} from '../support/database.ts'
import {tempFolder} from '../support/system/folder.ts'

function openDeps(t: ExecutionContext, config: Config) {
  const deps = createDeps(config, modules)
  t.teardown(() => deps.db.destroy())
  return deps
}

async function unpack(t: ExecutionContext, demoLang: Config['demoLang'] = 'th') {
  const config = readConfig({DATA_DIR: tempFolder(t), TODAY: exampleDay, LOG_LEVEL: 'silent'}, {demo: true, demoLang})
  await unpackStoredExample(config)
  return config
}

function startProgram(t: ExecutionContext, args: string[], env: NodeJS.ProcessEnv) {
  const child = spawn(process.execPath, ['--import=./src/quick-start.js', ...args], {
    env: {NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE, PORT: '0', ...env},
  })
  const ended = once(child, 'close')
  t.teardown(async () => {
    child.kill()
    await ended
  })
  return {ended, errors: text(child.stderr), firstLine: once(createInterface(child.stdout), 'line')}
}

/** Columns that hold when something happened. A deadline or a scheduled job may lie ahead. */
const eventTimeColumn = /^(at|(created|recorded|checked|proposed|closed|raised|sealed)_at)$/

for (const lang of langs)
  onceOf(test)(
    `the stored example in ${lang} opens whole in this version, and has no event after its day`,
    async (t) => {
      const deps = openDeps(t, await unpack(t, lang))
      await prepareDatabase(deps)
      t.deepEqual((await verifyTrail(deps)).problems, [])
      const official = await deps.db
        .selectFrom('official')
        .select(['firstName', 'nationalIdSealed'])
        .where('nationalIdSealed', 'is not', null)
        .executeTakeFirstOrThrow()
      t.regex(official.firstName, lang === 'en' ? /^[A-Z]/ : /^[ก-๙]/)
      t.regex(decryptNationalId(deps.keys, official.nationalIdSealed ?? ''), /^\d{13}$/)
      const days = new Set<string>()
      for (const [table = '', ...columns] of expectedSchemaLines().map((line) => line.split(' ')))
        for (const column of columns.filter((name) => eventTimeColumn.test(name))) {
          const query = sql<{last: string | null}>`select max(${sql.ref(column)}) as last from ${sql.table(table)}`
          const last = (await query.execute(deps.db)).rows[0]?.last
          // A migration that queues a job uses the computer's time.
          if (last && table !== 'job') days.add(bangkokDay(last))
        }
      t.is([...days].sort().at(-1), exampleDay)
    },
  )

onceOf(test)('the demo opens the stored example, and its timestamps fit its legal day in any year', async (t) => {
  const folder = tempFolder(t)
  const MOVED_CLOCK = join(folder, 'days')
  writeFileSync(MOVED_CLOCK, '800')
  const args = ['--import=./test/support/system/moved-clock.ts', 'src/demo.ts', '--lang', 'en']
  const [line] = await startProgram(t, args, {DATA_DIR: folder, MOVED_CLOCK}).firstLine
  t.regex(line, /^Mukda: http/)
  const nobody = createTestClient(line.replace('Mukda: ', ''), new Agent(), null)
  const {headers} = await nobody.post('/demo/sign-in', {account: 'governor'})
  const governor = nobody.as(/mukda_session=[^;]+/.exec(headers.get('Set-Cookie') ?? '')?.[0] ?? null)
  t.is((await governor.get('/')).status, 200)
  t.regex((await governor.get('/compliance')).text, /Last checked 15\sJan\s2027[^,]*(, [\d:]+)?, as of 15\sJan\s2027/)
  const {db} = openDeps(t, readConfig({DATA_DIR: join(folder, 'demo-en')}))
  const session = await db.selectFrom('session').select('createdAt').executeTakeFirstOrThrow()
  t.is(bangkokDay(session.createdAt), exampleDay)
})

onceOf(test)(
  'a new database refuses keys of which even one is the example’s, and accepts keys of its own',
  async (t) => {
    const ownKeys = readKeys(join(tempFolder(t), 'secret'))
    const prepareWith = (keys: typeof ownKeys) => {
      const config = readConfig({DATA_DIR: tempFolder(t)})
      writeFileSync(config.secretFile, formatKeys(keys))
      return prepareDatabase(openDeps(t, config))
    }
    for (const keys of [exampleKeys, {...ownKeys, file: exampleKeys.file}])
      await t.throwsAsync(prepareWith(keys), {instanceOf: ExampleKeysError})
    await t.notThrowsAsync(prepareWith(ownKeys))
  },
)

onceOf(test)(
  'the real server refuses the demo’s data folder, which a command can verify but not import into',
  async (t) => {
    const {dataDir: DATA_DIR} = await unpack(t)
    const server = startProgram(t, ['src/main.ts'], {DATA_DIR})
    t.deepEqual(await Promise.race([server.ended, server.firstLine]), [1, null])
    t.regex(await server.errors, /keys of the example province/)
    t.deepEqual(await startProgram(t, ['src/cli.ts', 'trail', 'verify'], {DATA_DIR}).ended, [0, null])
    const args = ['src/cli.ts', 'import', 'officials', 'test/sample-tables/00-base.xlsx']
    t.regex(await startProgram(t, args, {DATA_DIR}).errors, /keys of the example province/)
  },
)

onceOf(test)('the demo leaves a database alone that it did not make', async (t) => {
  const DATA_DIR = tempFolder(t)
  const file = join(DATA_DIR, 'demo', 'mukda.db')
  mkdirSync(dirname(file))
  writeFileSync(file, 'office')
  const demo = startProgram(t, ['src/demo.ts'], {DATA_DIR})
  t.deepEqual(await Promise.race([demo.ended, demo.firstLine]), [1, null])
  t.is(readFileSync(file, 'utf8'), 'office')
})

onceOf(test)('the demo names a wrong option, exits with 2 and writes nothing', async (t) => {
  const DATA_DIR = tempFolder(t)
  for (const args of [['--port=80'], ['--lang', 'fr'], ['en']]) {
    const demo = startProgram(t, ['src/demo.ts', ...args], {DATA_DIR})
    t.deepEqual(await Promise.race([demo.ended, demo.firstLine]), [2, null])
    t.regex(await demo.errors, new RegExp(`^.*${args[0]?.split('=')[0]}\\b`))
  }
  t.deepEqual(readdirSync(DATA_DIR), [])
})
