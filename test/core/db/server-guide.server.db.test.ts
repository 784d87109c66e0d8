import test from 'ava'
import {sql} from 'kysely'
import {migrate, openDatabase} from '#core'
import {seedProvince} from '#example/province.ts'
import {readText} from '#lib'
import {runHealthChecks} from '#services/health'
import {sealTrail} from '#services/seals'
import {depsWithDatabase} from '../../support/app.ts'
import {freshDatabase, onServer} from '../../support/database.ts'
import {isMysqlTestRun, startTestDatabaseServer} from '../../support/databases/servers/mariadb.ts'

onServer(test)(
  'with the database users and grants from the installation guide, Mukda works and the audit trail is protected',
  async (t) => {
    const server = await startTestDatabaseServer(['--log-bin'])
    t.teardown(server.stop)
    const open = (login: string, name: string) => {
      const db = openDatabase(`mysql://${login}@127.0.0.1:${server.port}/${name}`)
      t.teardown(() => db.destroy())
      return db
    }
    const root = open('root', 'mysql')
    const typed = /```sql\n(CREATE DATABASE[^`]+);\n```/.exec(readText('docs/operating/install.md'))?.[1] ?? ''
    for (const statement of typed.split(';')) await sql.raw(statement).execute(root)
    const owner = open('mukda_owner:PASSWORD1', 'mukda')
    await t.throwsAsync(migrate(owner), {message: /1419.*log_bin_trust_function_creators/})
    await sql.raw(`set ${isMysqlTestRun ? 'persist' : 'global'} log_bin_trust_function_creators = 1`).execute(root)
    await migrate(owner)
    const {rows} = await sql.raw<object>(readText('docs/mariadb-grants.sql')).execute(root)
    for (const grant of rows.flatMap(Object.values)) await sql.raw(grant).execute(root)

    const deps = depsWithDatabase(open('mukda:PASSWORD2', 'mukda'))
    await seedProvince(deps)
    t.true((await sealTrail(deps)).events > 0)
    for (const change of [sql`delete from event`, sql`update event set type = 'x'`]) {
      await t.throwsAsync(change.execute(deps.db), {message: /denied/})
      await t.throwsAsync(change.execute(owner), {message: /append-only/})
    }
    const check = async (wanted: string) => (await runHealthChecks(deps, 'en')).find(({name}) => name === wanted)
    t.regex((await check('database'))?.message ?? '', isMysqlTestRun ? /MySQL \d/ : /MariaDB \d/)
    const drop = sql`drop trigger event_no_delete`
    await t.throwsAsync(drop.execute(deps.db), {message: /denied/})
    t.like(await check('guard'), {ok: true})
    await drop.execute(owner)
    t.regex((await check('guard'))?.message ?? '', /are missing/)
  },
)

onServer(test)(
  'a database server with default settings handles long GROUP_CONCAT results and sorting by long texts',
  async (t) => {
    const db = await freshDatabase(t)
    const text = 'ก'.repeat(20_000)
    const texts = sql`(select ${text} as text union all select ${text}) as texts`
    const {rows} = await sql<{list: string}>`select group_concat(text) as list from ${texts}`.execute(db)
    t.is(rows[0]?.list.length, 2 * text.length + 1)
    const columns = [1, 2, 3, 4, 5, 6].map((at) => sql`left(text, ${16_000 + at}) as ${sql.id(`c${at}`)}`)
    await t.notThrowsAsync(
      sql`select * from (select ${sql.join(columns)} from ${texts} limit 2) as wide order by c1`.execute(db),
    )
  },
)
