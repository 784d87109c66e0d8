import test from 'ava'
import {readSchemaLines, translator} from '#core'
import {engagementDependentTables} from '#modules/audit/disposal/dependent-rows.store.ts'
import {auditResultsLivePage} from '#modules/audit/follow-up/annual-report/live.ts'
import {loadAuditHistoryLookup} from '#modules/audit/planning/universe/track-record.store.ts'
import {runJobs, scheduleJob} from '#services/jobs'
import {verifyTrail} from '#services/seals'
import {serve, testDeps} from '../../../support/app.ts'
import {onceOf} from '../../../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../../../support/example.ts'
import {createRecordDisposalActions, privacyRootPath} from '../../../support/modules/privacy/disposals.ts'
import {dumpRowsByTable} from '../../../support/modules/privacy/remains.ts'
import {listBrokenPages} from '../../../support/pages/page-faults.ts'
import {signedInClient} from '../../../support/people.ts'

const inSql = (name: string) => name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`)
const going = engagementDependentTables.map(({table}) => inSql(table))

onceOf(test)(
  'every table that references an engagement’s records is either destroyed with the engagement or listed as kept',
  async (t) => {
    const {db} = await testDeps(t)
    const short = ['paper', 'procedure', 'case', 'row', 'result', 'response', 'step', 'objective']
    const points = new RegExp(`(^|_)(${['engagement', ...going, ...short].join('|')})_id$`)
    const staying = (await readSchemaLines(db))
      .map((line) => line.split(' '))
      .filter(([table = '']) => !going.includes(table))
      .flatMap(([table, ...columns]) => columns.filter((name) => points.test(name)).map((name) => `${table}.${name}`))
    // These columns are named like references to audit records, but are not. They point to a yearly duty's evidence and
    // to a compliance result's follow-up.
    const namesakes = ['disclosure.evidence_id', 'result_exception.follow_up_id']
    t.deepEqual(
      staying.filter((column) => !namesakes.includes(column)),
      [
        'audit_tie.engagement_id',
        'control_row.finding_id',
        'engagement_agency.engagement_id',
        'sampled_engagement.engagement_id',
      ],
    )
  },
)

test('the example’s engagements can be destroyed singly and then all together, and the remaining data stays consistent', async (t) => {
  t.timeout(240_000)
  const deps = await createSeededTestDeps(t, exampleProvince)
  const {db} = deps
  const nobody = await serve(t, deps)
  const as = (account: string) => signedInClient(deps, nobody, account)
  const auditor = await as('chief-auditor')
  const chief = await as('head-of-office')
  const governor = await as('governor')
  const {listed, offered, hold} = createRecordDisposalActions(t, deps, {chief, governor})
  const ended = '2027-01-15'
  await db
    .updateTable('engagement')
    .set({state: 'closed', closedOn: ended})
    .where('state', 'not in', ['closed', 'cancelled'])
    .execute()
  await db
    .updateTable('finding')
    .set({state: 'closed', closedOn: ended})
    .where('engagementId', 'is not', null)
    .where('closedOn', 'is', null)
    .execute()
  await db.updateTable('tortCase').set({closedOn: ended}).where('closedOn', 'is', null).execute()
  await db.updateTable('qualityAssessment').set({completedOn: ended}).where('completedOn', 'is', null).execute()
  Object.assign(deps.clock, {today: () => '2038-01-16'})
  const free = await offered(auditor, 'audit')
  await db.updateTable('agendaOffer').set({state: 'refused'}).where('state', '=', 'waiting').execute()
  t.true((await offered(auditor, 'audit')).length > free.length, 'a finding waited for a committee')
  const all = await db.selectFrom('engagement').selectAll().orderBy('id').execute()
  const {unitId = '', provinceId = ''} = all[0] ?? {}
  const things = await db.selectFrom('auditable').selectAll().execute()
  const lastAudited = async () =>
    things
      .map(await loadAuditHistoryLookup(db, unitId))
      .flatMap((it) => (it.audits.length > 0 ? [it.lastAuditedOn] : []))
  async function destroy() {
    const list = await listed(auditor, 'audit')
    t.is(await list.sign(governor, {outcome: 'approve'}), 200)
    t.deepEqual(new Set(await list.destroy()), new Set(['destroyed']))
  }
  const audited = await lastAudited()
  const first = await dumpRowsByTable(deps)
  const findings = await db.selectFrom('finding').selectAll().where('engagementId', 'is not', null).execute()

  const {engagementId} = await db.selectFrom('ledger').select('engagementId').executeTakeFirstOrThrow()
  const {number, fiscalYear} = all.find(({id}) => id === engagementId) ?? {}
  const held = await hold(auditor, 'record', {kind: 'audit', reference: `${number}/${fiscalYear}`})
  const idOf = (row: string): string => JSON.parse(row).id ?? '-'
  const own = new Set([engagementId])
  const isOwn = (row: string) => row.match(/\b\w{26}\b/g)?.some((id) => own.has(id))
  for (const table of [...going, 'decision', 'file', 'issued_paper', 'event'])
    for (const row of first.get(table)?.filter(isOwn) ?? []) own.add(idOf(row))
  const kept = [
    ...going,
    'engagement',
    'decision',
    'decision_step',
    'file',
    'file_chunk',
    'issued_paper',
    'event_payload',
    'search_entry',
  ]
  const ofNeighbour = (rows: typeof first) => kept.flatMap((table) => rows.get(table)?.filter(isOwn) ?? [])
  await destroy()
  const second = new Set(ofNeighbour(await dumpRowsByTable(deps)))
  t.true(second.size > 100)
  t.deepEqual(
    ofNeighbour(first).filter((row) => !second.has(row)),
    [],
  )

  await held.release()
  while ((await offered(auditor, 'audit')).length > 0) await destroy()
  for (const kind of ['compliance.check', 'search.index']) await scheduleJob(db, {kind})
  await runJobs(deps)
  const last = await dumpRowsByTable(deps)
  const tablesWhere = (holds: (row: string) => unknown) =>
    [...last].flatMap(([name, rows]) => (rows.some(holds) ? name : [])).sort()
  const left = new Set(going.flatMap((table) => last.get(table) ?? []))
  const gone = new Set(
    going
      .flatMap((table) => first.get(table) ?? [])
      .filter((row) => !left.has(row))
      .map(idOf),
  )
  t.deepEqual(
    going.filter((table) => last.get(table)?.length),
    ['finding', 'follow_up', 'source_reply', 'tort_case', 'tort_step'],
    'of other bodies',
  )
  t.deepEqual(
    tablesWhere((row) => row.match(/\b\w{26}\b/g)?.some((id) => gone.has(id))),
    ['agenda_offer', 'event', 'follow_up_letter'],
  )
  const words = findings.flatMap(({title, conditionFound, cause}) => [title, conditionFound ?? title, cause ?? title])
  // A signed annual report keeps the titles of its main findings.
  const withoutMainFindings = (row: string) =>
    findings.reduce((text, {title}) => text.replaceAll(`${title} ตามข้อตรวจพบที่`, ''), row)
  t.deepEqual(
    tablesWhere((row) => words.some((each) => row.includes(each) && withoutMainFindings(row).includes(each))),
    ['agenda_offer'],
    'what a committee was told',
  )
  const about = db.selectFrom('event').innerJoin('eventPayload', 'eventId', 'event.id').select(['type', 'subjectId'])
  t.deepEqual(
    (await about.execute()).filter(({subjectId}) => gone.has(subjectId) || all.some(({id}) => id === subjectId)),
    [],
  )
  t.true(audited.some(Boolean))
  t.deepEqual(await lastAudited(), audited)
  t.deepEqual((await verifyTrail(deps, {modules: deps.modules})).problems, [])
  const told = await auditResultsLivePage({deps, db, provinceId, fiscalYear: 2569, on: ended, t: translator('th')})
  t.regex(JSON.stringify(told), /ถูกทำลายแล้ว/)

  const external = await db.selectFrom('qualityAssessment').select('id').where('kind', '<>', 'self').execute()
  const under = async (table: 'meeting' | 'annualAuditPlan' | 'annualAuditReport', address: string) =>
    (await db.selectFrom(table).select('id').execute()).map(({id}) => address.replace(':id', id))
  const pages = [
    ...[
      '/',
      '/trail',
      '/decisions',
      '/compliance',
      '/audit',
      '/audits',
      '/audit/findings',
      '/audit/torts',
      `${privacyRootPath}/disposals`,
    ],
    ...['engagements', 'schedule', 'universe', 'risk'].map((page) => `/audit/${page}?year=2570`),
    ...(await under('meeting', '/meetings/:id')),
    ...(await under('annualAuditPlan', '/audit/plans/:id')),
    ...(await under('annualAuditReport', '/audit/annual-reports/:id')),
    ...external.map(({id}) => `/audit/quality/assessments/${id}/sample`),
  ]
  t.deepEqual(await listBrokenPages([auditor, governor, await as('secretary'), await as('unit-contact')], pages), [])
})
