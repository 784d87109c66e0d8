import {spawn} from 'node:child_process'
import {once} from 'node:events'
import {fileURLToPath} from 'node:url'
import test, {type ExecutionContext} from 'ava'
import {type Deps, openDatabase, transact} from '#core'
import {scheduleImportJob} from '#modules/personnel/import/import.actions.ts'
import {runJobs} from '#services/jobs'
import {depsWithDatabase, serve} from '../../../support/app.ts'
import {freshDatabaseUrl} from '../../../support/database.ts'
import {
  buildPersonnelWorkbook,
  personnelWorkbookRow,
  treasuryOfficeName,
} from '../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../../support/people.ts'

const many = 1100

/** Uploads a personnel workbook for import, into a database that another process can open. */
async function sent(t: ExecutionContext) {
  const url = await freshDatabaseUrl()
  const db = openDatabase(url)
  t.teardown(() => db.destroy())
  const deps = depsWithDatabase(db)
  const {id} = await insertExampleUnits(deps)
  const {caller, cookie} = await createTestPerson(deps, {roles: ['hr-officer'], unitId: id(treasuryOfficeName)})
  const bytes = await buildPersonnelWorkbook(Array.from({length: many}, (_, at) => personnelWorkbookRow(at)))
  const client = (await serve(t, deps)).as(cookie)
  const {location} = await client.upload('/personnel/imports', {}, {field: 'file', name: 'บุคลากร.xlsx', bytes})
  return {address: url, deps, caller, importId: location?.split('/').at(-1) ?? ''}
}

/** Starts a child process that claims the job of type `kind`, and kills the process mid-job. */
async function killedDoing(kind: string, address: string, {keys}: Deps): Promise<void> {
  const program = fileURLToPath(new URL('../../../support/modules/personnel/killed-import.ts', import.meta.url))
  const told = [keys.field, keys.index, keys.file].map((key) => key.toString('base64url')).join(' ')
  const child = spawn(process.execPath, [program, address, told, kind], {stdio: ['ignore', 'pipe', 'inherit']})
  await once(child.stdout, 'data')
  child.kill('SIGKILL')
  await once(child, 'exit')
}

const inAnHour = (deps: Deps): Deps => ({
  ...deps,
  clock: {...deps.clock, now: () => new Date(Date.now() + 3_600_000).toISOString()},
})

const count = async ({db}: Deps, table: 'official' | 'officialPosting' | 'event', type?: string) => {
  const rows = await db
    .selectFrom(table as 'event')
    .select('id' as never)
    .$if(type !== undefined, (query) => query.where('type', '=', type ?? ''))
    .execute()
  return rows.length
}

const stateOf = async ({db}: Deps, id: string) =>
  (await db.selectFrom('import').select('state').where('id', '=', id).executeTakeFirst())?.state

test('a process killed while applying an import leaves nothing half-written, and another process finishes the job', async (t) => {
  t.timeout(180_000)
  const {address, deps, caller, importId} = await sent(t)
  await runJobs(deps)
  t.is(await stateOf(deps, importId), 'previewed')
  await transact(deps, caller, (tx) => scheduleImportJob(tx, {id: importId, version: 2}, 'apply'))
  await killedDoing('personnel.apply-import', address, deps)
  t.is(await count(deps, 'official'), 0)
  t.is(await count(deps, 'officialPosting'), 0)
  t.is(await count(deps, 'event', 'personnel.official.imported'), 0)
  t.is(await stateOf(deps, importId), 'previewed')
  t.deepEqual(await runJobs(deps), [], 'not before its lease has run out')
  await runJobs(inAnHour(deps))
  t.is(await stateOf(deps, importId), 'applied')
  t.is(await count(deps, 'official'), many)
  t.is(await count(deps, 'officialPosting'), many)
  t.is(await count(deps, 'event', 'personnel.official.imported'), many)
})

test('when a process is killed while reading a workbook, another process restarts the preview', async (t) => {
  t.timeout(180_000)
  const {address, deps, importId} = await sent(t)
  await killedDoing('personnel.preview-import', address, deps)
  t.is(await stateOf(deps, importId), 'reading')
  await runJobs(inAnHour(deps))
  t.is(await stateOf(deps, importId), 'previewed')
  const rows = await deps.db.selectFrom('importRow').select('sheetRow').execute()
  t.is(rows.length, many)
  t.is(await count(deps, 'official'), 0)
})
