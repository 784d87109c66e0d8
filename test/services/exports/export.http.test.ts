import test, {type ExecutionContext} from 'ava'
import {type Deps, hasRole, type Module, transact} from '#core'
import {forbidden, newId} from '#lib'
import {createExportJob, exportRoutes, exports} from '#services/exports'
import {files} from '#services/files'
import {jobs, runJobs, scheduleJob} from '#services/jobs'
import {maxDirectExportRows, type SpreadsheetExportLoader} from '#services/lists'
import {changeSetting, settings} from '#services/settings'
import {serve, testDeps} from '../../support/app.ts'
import {parseSheet} from '../../support/formats/sheet.ts'
import {createTestPerson, replaceAccountRoles} from '../../support/people.ts'

const job = 'personnel.export-officials'
const list = '/lists'
type Length = {rows: number; counted?: boolean; breakAt?: number}

/** Builds a test module with a list of `length.rows` rows, which administrators may export. */
function listOf(length: Length): Module {
  const sheetOf: SpreadsheetExportLoader = async (_, {actor}, {query}) => {
    if (!hasRole(actor, 'administrator')) throw forbidden()
    async function* rows() {
      for (let row = 0; row < length.rows; row++) {
        if (row === length.breakAt) throw new Error('the power went')
        yield [`${query.q ?? ''}${row}`.padEnd(400, 'ก'), row]
      }
    }
    return {
      name: 'บัญชีรายชื่อ',
      sheet: 'ก',
      headings: ['ชื่อ', 'เลข'],
      rows: rows(),
      count: length.counted === false ? null : length.rows,
      eventOf: (count) => ({
        type: 'personnel.official.exported',
        subject: 'Unit',
        subjectId: 'u',
        after: {rows: count},
      }),
    }
  }
  return {
    name: 'lists',
    abilities: ({actor, allow}) => {
      if (hasRole(actor, 'administrator')) allow('read', 'Export', {accountId: actor.accountId, kind: job})
    },
    pages: {
      under: [list.split('/')[1] ?? ''],
      read: async () => (router, deps) =>
        exportRoutes(router, deps, {list, title: 'job.list', forms: ['xlsx', 'csv'], job, sheetOf}),
    },
    jobs: {[job]: createExportJob(sheetOf)},
  }
}

async function office(t: ExecutionContext, length: Length) {
  const deps = await testDeps(t, {modules: [jobs, files, exports, settings, listOf(length)]})
  const asker = await createTestPerson(deps, {roles: ['administrator']})
  const other = await createTestPerson(deps, {roles: ['administrator']})
  const client = await serve(t, deps)
  const bytesOf = async (href: string, cookie: string) => {
    const answer = await fetch(client.url + href, {headers: {cookie}})
    return {status: answer.status, headers: answer.headers, bytes: new Uint8Array(await answer.arrayBuffer())}
  }
  return {deps, asker, other, client: client.as(asker.cookie), others: client.as(other.cookie), bytesOf}
}

const later = (deps: Deps, days: number): Deps => ({
  ...deps,
  clock: {...deps.clock, now: () => new Date(Date.now() + days * 86_400_000).toISOString()},
})

const eventsOf = async (deps: Deps) =>
  (await deps.db.selectFrom('event').select(['type', 'accountId']).orderBy('id').execute()).map(
    ({type, accountId}) => `${type} ${accountId}`,
  )

test('a list of up to 20,000 rows is exported immediately, and a longer list is offered as a background job', async (t) => {
  for (const counted of [true, false]) {
    const length = {rows: maxDirectExportRows, counted}
    const {deps, asker, client} = await office(t, length)
    const whole = await client.get(`${list}/export.csv`)
    t.is(whole.status, 200)
    t.is(whole.text.trim().split('\r\n').length, maxDirectExportRows + 1)
    t.deepEqual(await eventsOf(deps), [`personnel.official.exported ${asker.accountId}`])
    length.rows += 1
    const {status, location} = await client.get(`${list}/export.csv?q=ก`)
    t.is(status, 303)
    t.is((await eventsOf(deps)).length, 1, 'nobody has taken anything away')
    const page = await client.getJson(location ?? '')
    t.regex(page.json().lead, /20,000/)
    t.deepEqual(page.json().hidden, [
      {name: 'form', value: 'csv'},
      {name: 'list', value: 'q=%E0%B8%81'},
    ])
  }
})

test('a long list is exported in the background, only the requester can download it, and the audit trail records the export', async (t) => {
  const {deps, asker, client, others, bytesOf} = await office(t, {rows: maxDirectExportRows + 1})
  const sent = {form: 'xlsx', list: 'q=ก', submission: newId()}
  const {location} = await client.post(`${list}/export`, sent)
  t.is((await client.post(`${list}/export`, sent)).location, location, 'sent twice, made once')
  const waiting = (await client.getJson(location ?? '')).json()
  t.is(waiting.title, 'จัดทำไฟล์ข้อมูลบุคลากร')
  t.is(waiting.location, null)
  await runJobs(deps)
  const made = (await client.getJson(location ?? '')).json()
  t.regex(made.said, /บัญชีรายชื่อ.*20,001 แถว/)
  t.is(made.open, 'ดาวน์โหลดไฟล์')
  t.is((await others.get(made.location)).status, 404)
  t.is((await others.get(location ?? '')).status, 200, 'an administrator oversees the work')
  t.is((await others.getJson(location ?? '')).json().location, null)
  const file = await bytesOf(made.location, asker.cookie)
  t.regex(decodeURIComponent(file.headers.get('content-disposition') ?? ''), /บัญชีรายชื่อ\.xlsx/)
  const {rows} = await parseSheet(file.bytes)
  t.is(rows.length, maxDirectExportRows + 2)
  t.regex(String(rows[1]?.cells[0]), /^ก0ก/)
  t.deepEqual(
    await eventsOf(deps),
    ['files.file.begun', 'files.file.attached', 'personnel.official.exported', 'files.file.downloaded'].map(
      (type) => `${type} ${asker.accountId}`,
    ),
  )
})

test('a background export reports its progress', async (t) => {
  const said: string[] = []
  const {deps, asker, client} = await office(t, {rows: 1000})
  const id = await scheduleJob(deps.db, {
    kind: job,
    payload: {query: {}, form: 'csv', lang: 'th'},
    accountId: asker.accountId,
  })
  const watching = {...deps, modules: deps.modules.map((module) => ({...module, jobs: watched(module.jobs)}))}
  function watched(own: Module['jobs']): NonNullable<Module['jobs']> {
    return Object.fromEntries(
      Object.entries(own ?? {}).map(([kind, run]) => [
        kind,
        (at, it) =>
          run(at, {
            ...it,
            progress: (done, message) => {
              it.progress(done, message)
              said.push(`${done} ${message?.values?.count}/${message?.values?.of}`)
            },
          }),
      ]),
    )
  }
  await runJobs(watching)
  t.deepEqual(said, ['0 0/1000', '0.5 500/1000'])
  t.is((await client.getJson(`/jobs/${id}`)).json().percent, 100)
})

test('an interrupted export cannot be downloaded, and the retry writes a new file and deletes the partial file', async (t) => {
  const length: Length = {rows: 3000, breakAt: 2500}
  const {deps, client, bytesOf, asker} = await office(t, length)
  const {location} = await client.post(`${list}/export`, {form: 'csv', submission: newId()})
  await runJobs(deps)
  const [left] = await deps.db.selectFrom('file').selectAll().execute()
  t.truthy(await deps.db.selectFrom('fileChunk').select('position').executeTakeFirst())
  t.is((await client.get(`/files/${left?.id}`)).status, 404)
  delete length.breakAt
  await runJobs(later(deps, 0.5))
  const made = (await client.getJson(location ?? '')).json()
  const {bytes} = await bytesOf(made.location, asker.cookie)
  t.is(Buffer.from(bytes).toString().trim().split('\r\n').length, 3001)
  const kept = await deps.db.selectFrom('fileChunk').select('fileId').distinct().execute()
  t.deepEqual(
    kept.map(({fileId}) => `/files/${fileId}`),
    [made.location],
  )
})

test('the export permission is checked when the file is written, and again when it is downloaded', async (t) => {
  const {deps, asker, client} = await office(t, {rows: 10})
  const post = async () => (await client.post(`${list}/export`, {form: 'csv', submission: newId()})).location ?? ''
  const first = await post()
  const second = await post()
  await runJobs(deps)
  const {location} = (await client.getJson(first)).json()
  t.is((await client.get(location)).status, 200)
  const third = await post()
  await deps.db.updateTable('roleGrant').set({toDay: '2021-01-01'}).where('accountId', '=', asker.accountId).execute()
  await deps.db.updateTable('account').set({accessVersion: 2}).where('id', '=', asker.accountId).execute()
  await runJobs(deps)
  t.is((await client.getJson(third)).json().state.word, 'failed')
  t.is((await client.getJson(second)).json().state.word, 'done')
  t.is((await client.get(location)).status, 404)
  t.is((await client.get(`${list}/export`)).status, 403)
  t.is((await client.post(`${list}/export`, {form: 'csv'})).status, 403)
})

test('a background export is deleted after the number of days that the office has set', async (t) => {
  const {deps, asker, client} = await office(t, {rows: 10})
  await transact(deps, asker.caller, (tx) =>
    changeSetting(tx, 'exports.keptDays', {value: 2, from: null, to: null, reason: 'พื้นที่น้อย', version: 0}),
  )
  const {location} = await client.post(`${list}/export`, {form: 'csv', submission: newId()})
  await runJobs(deps)
  const made = (await client.getJson(location ?? '')).json()
  const forget = async (days: number) => {
    await scheduleJob(deps.db, {kind: 'files.forget'})
    await runJobs(later(deps, days))
    return (await client.get(made.location)).status
  }
  t.deepEqual([await forget(1.9), await forget(2.1)], [200, 404])
})

test('an export cannot be downloaded once a role assignment used to create it has ended, even if the user may still export', async (t) => {
  const {deps, asker, client} = await office(t, {rows: 1})
  const job = await client.post(`${list}/export`, {form: 'csv', list: ''})
  await runJobs(deps)
  const {location} = (await client.getJson(job.location ?? '')).json()
  t.is((await client.get(location)).status, 200)
  await replaceAccountRoles(deps, asker.accountId, {roles: ['administrator']})
  t.is((await client.get(location)).status, 404)
})
