import test, {type ExecutionContext} from 'ava'
import {dutyPeriodId, runComplianceCheck} from '#modules/compliance'
import {listDutyItems} from '#modules/duties'
import {dutyYearTables} from '#modules/duties/disposal/years.store.ts'
import {addDutyEvidence} from '#modules/duties/evidence/evidence.actions.ts'
import {generateLivePage} from '#modules/duties/evidence/live.ts'
import {waiveDutyItem} from '#modules/duties/item/item.actions.ts'
import {yearlyDutyRuleSubjects} from '#modules/duties/office-year.ts'
import {planPmqaImprovement} from '#modules/duties/pmqa/answer.actions.ts'
import {closeDutyYear, reopenDutyYear} from '#modules/duties/year/year.actions.ts'
import {verifyTrail} from '#services/seals'
import {serve, testDeps} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {setUpYearlyDutiesOffice} from '../../support/modules/duties/duties.ts'
import {postDisclosureLink, publishReadyDisclosures} from '../../support/modules/duties/openness.ts'
import {setUpPmqaYear} from '../../support/modules/duties/pmqa.ts'
import {createHrRecordDisposalActions} from '../../support/modules/privacy/destroying.ts'
import {findReferencingTables, findRowsContaining, findTablesContaining} from '../../support/modules/privacy/remains.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'
import {listBrokenPages} from '../../support/pages/page-faults.ts'
import {signedInClient} from '../../support/people.ts'
import {sampleFileBytes} from '../../support/services/files.ts'
import {setRecordsBeginDate} from '../../support/services/live.ts'

const word = 'ควายเผือก'
const other = 'ช้างเผือก'
const runOut = '2037-10-01'

async function withLists<Office extends Omit<Awaited<ReturnType<typeof setUpYearlyDutiesOffice>>, 'year'>>(
  t: ExecutionContext,
  office: Office,
) {
  const {deps, as, bySystem} = office
  const lister = await as('hr-head')
  const chief = await as('head-of-office')
  const governor = await as('governor')
  const close = (id: string, reason = word) =>
    bySystem(async (tx) => {
      for (const item of await listDutyItems(tx.db, id))
        if (item.state === 'open') await waiveDutyItem(tx, item.id, null, reason)
      await closeDutyYear(tx, deps, id)
    })
  return {...office, ...createHrRecordDisposalActions(t, deps, {head: lister, chief, governor}), lister, chief, close}
}

async function ethicsOffice(t: ExecutionContext) {
  const office = await withLists(t, await setUpYearlyDutiesOffice(t))
  const {deps, hr, bySystem} = office
  async function filled(fiscalYear: number, keyPrefix: string) {
    office.list('ethics', fiscalYear, [{code: 'E1', title: keyPrefix, demands: [keyPrefix], due: '09-30'}])
    const year = await office.year('ethics', fiscalYear)
    const at = `/duties/ethics/years/${year.id}`
    const item = await year.item('E1')
    const held = {kind: 'training', title: keyPrefix, heldOn: `9/3/${fiscalYear}`, staff: '4', citizens: '0'}
    const file = {field: 'files', name: `${keyPrefix}.png`, bytes: sampleFileBytes.png}
    const answers = [
      await hr.post(`${at}/responsible`, {responsible: keyPrefix}),
      await hr.post(`${at}/activity`, held),
      await hr.post(`${at}/sending`, {sentOn: `30/10/${fiscalYear}`, letter: keyPrefix}),
      await hr.upload(`${item.address}/file`, {title: keyPrefix, onDay: '1/1/2570'}, file),
    ]
    t.deepEqual(new Set(answers.map(({status}) => status)), new Set([303]))
    await bySystem((tx) => addDutyEvidence(tx, deps, item.id, {form: 'page', page: 'ethics-report', fiscalYear}))
    return {...year, at, item}
  }
  return {...office, filled}
}

test('destroying a closed duty year deletes all its content, marks it as destroyed and prevents reopening', async (t) => {
  const {deps, province, hr, head, nobody, filled, close, on, offered, destroyed, bySystem} = await ethicsOffice(t)
  const year = await filled(2568, word)
  const next = await filled(2569, other)
  await close(year.id)
  await runComplianceCheck(deps, {full: true})
  await runComplianceCheck(deps, {asOf: '2026-12-01'})
  const neighbour = await findRowsContaining(deps, other)
  const period = dutyPeriodId(province, '2024-10-01')
  t.true((await findTablesContaining(deps, period)).includes('rule_result_of_day'))
  on('2037-01-15')
  t.deepEqual(await offered('duty'), [])
  on('2037-01-16')
  t.deepEqual(await destroyed('duty'), [year.address])

  t.deepEqual(await findTablesContaining(deps, word), [])
  t.deepEqual(await findTablesContaining(deps, year.id), ['disposal_line', 'duty', 'event'])
  t.deepEqual(await findTablesContaining(deps, period), [])
  t.deepEqual(await findRowsContaining(deps, other), neighbour)
  t.is((await deps.db.selectFrom('fileChunk').select('fileId').execute()).length, 1)
  const {text} = await head.get(year.address)
  t.regex(text, /จริยธรรม ปีงบประมาณ 2568[\s\S]*ถูกทำลายตามบัญชี.*16 ม.ค. 2580[\s\S]*ทำลายข้อมูลตามบัญชีขอทำลายที่ได้รับอนุมัติ/)
  t.deepEqual(await listHtmlValidationErrors(text), [])
  t.not((await nobody.get(year.address)).status, 200)
  for (const page of [`${year.address}/print`, `${year.address}/reopening`, `${year.at}/report`, year.item.address])
    t.is((await hr.get(page)).status, 404, page)
  t.like((await hr.getJson('/duties?year=2568')).json().kinds, [{counts: null, badge: {label: 'ทำลายแล้ว'}}])
  await t.throwsAsync(bySystem((tx) => reopenDutyYear(tx, year.id, null, 'อีกครั้ง')))
  t.is((await hr.postJson('/duties/years/new', {kind: 'ethics', fiscalYear: 2568})).status, 422)
  t.deepEqual([await offered('duty'), (await hr.get(next.address)).status], [[], 200])
})

test('a duty year is not destroyed while it is under a legal hold, reopened, or used as evidence in an open year', async (t) => {
  const office = await ethicsOffice(t)
  const {deps, lister, filled, close, on, offered, listed, hold, bySystem} = office
  const year = await filled(2568, 'นางบัว ที่ก')
  const next = await filled(2569, other)
  await close(year.id)
  await bySystem((tx) => addDutyEvidence(tx, deps, next.item.id, {form: 'page', page: 'ethics-code', fiscalYear: 2568}))
  on(runOut)
  t.deepEqual(await offered('duty'), [])
  await close(next.id)
  for (const [who, scope, fields] of [
    [lister, 'record', {kind: 'duty', reference: 'จริยธรรม / ๒๕๖๘'}],
    [await office.as('privacy-officer'), 'person', {person: 'บัว ที่ก'}],
  ] as const) {
    t.deepEqual(await offered('duty'), [year.id])
    const held = await hold(who, scope, fields)
    t.deepEqual(await offered('duty'), [])
    await held.release()
  }
  const list = await listed('duty')
  await list.approve()
  await bySystem((tx) => reopenDutyYear(tx, year.id, null, 'แก้ไข'))
  t.deepEqual(await list.destroy(), ['changed'])
})

test('destroying a year’s public disclosure checklist removes its public pages, and does not change the data that the ethics rules check', async (t) => {
  const {deps, hr, nobody, list, year, close, on, offered, destroyed} = await withLists(
    t,
    await setUpYearlyDutiesOffice(t),
  )
  const params = {title: word, demands: [word], due: '04-30'}
  list('openness', 2570, [
    {...params, code: 'O1', page: 'gift-report'},
    {...params, code: 'O2'},
  ])
  const open = await year('openness')
  await year('ethics')
  await setRecordsBeginDate(deps, 'records.gifts', '2026-10-01')
  await publishReadyDisclosures(hr, open.address)
  const {address: path} = await open.item('O2')
  await postDisclosureLink(hr, path, `https://www.example.org/${word}`)
  t.is((await hr.postJson(`${path}/disclosure/score`, {score: '50', remark: word, version: 0})).status, 200)
  await close(open.id)
  const facts = await yearlyDutyRuleSubjects[0]!.facts(deps, {after: null, limit: 1})
  t.like(facts, [{facts: {giftReportPublishedOn: '2027-01-15'}}])
  on('2037-09-30')
  t.deepEqual([await offered('duty'), (await nobody.get('/open/2570/O1')).status], [[], 200])
  on(runOut)
  await destroyed('duty')
  t.deepEqual(await findTablesContaining(deps, word), [])
  t.deepEqual(await yearlyDutyRuleSubjects[0]!.facts(deps, {after: null, limit: 1}), facts)
  for (const page of ['/open/2570', '/open/2570/O1']) t.is((await nobody.get(page)).status, 404)
})

test('destroying a self-assessment also deletes its approval request and the improvement actions not copied to the next year', async (t) => {
  const office = await setUpPmqaYear(t, 2569)
  const {deps, hr, year, province, step, answer, decide, bySystem} = office
  await step('profile', {mission: word})
  await answer('1.1', [0], {approach: word})
  await step('review', {note: word})
  await decide('approve', {words: word})
  await step('submission', {submittedOn: '15/1/2570'})
  const {id} = await year.item('1.1')
  const gap = {opportunity: other, action: other, dueOn: '2027-03-01'}
  await bySystem((tx) => planPmqaImprovement(tx, id, {...gap, ownerId: hr.accountId}))
  const {close, on, destroyed} = await withLists(t, office)
  await close(year.id)
  const next = await office.open('pmqa', 2570, true)
  const copies = await findRowsContaining(deps, next.id)
  on(runOut)
  await destroyed('duty')

  t.deepEqual(await findTablesContaining(deps, other), [])
  t.deepEqual(await findTablesContaining(deps, year.id), ['disposal_line', 'duty', 'event'])
  // The drafts copied to the next year belong to that year, so they remain.
  t.deepEqual(await findTablesContaining(deps, word), ['event_payload', 'pmqa_answer', 'pmqa_assessment'])
  const own = (rows: string[]) => rows.filter((row) => /^(duty|pmqa)/.test(row))
  t.deepEqual(own(await findRowsContaining(deps, next.id)), own(copies))
  for (const page of [next.address, (await next.item('1.1')).address]) t.is((await hr.get(page)).status, 200)
  t.is(await generateLivePage(deps, deps.db, province, {page: 'pmqa-score', fiscalYear: 2569}), null)
})

test('a yearly checklist starts empty if it is copied from a year whose records have been destroyed', async (t) => {
  const {deps, filled, year, close, on, destroyed} = await ethicsOffice(t)
  await close((await filled(2568, other)).id)
  on(runOut)
  await destroyed('duty')
  await year('ethics', 2569, true)
  t.deepEqual(await deps.db.selectFrom('ethicsYear').selectAll().execute(), [])
})

onceOf(test)('disposal covers every table that references a duty year or its content', async (t) => {
  const tables = dutyYearTables.map((name) => name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`))
  t.deepEqual(await findReferencingTables(await testDeps(t), ['duty', ...tables]), tables.toSorted())
})

onceOf(test)(
  'the example province’s pages still open after its duty years, gifts, advice and plans are destroyed',
  async (t) => {
    t.timeout(240_000)
    const deps = await createSeededTestDeps(t, exampleProvince)
    const nobody = await serve(t, deps)
    const as = (account: string) => signedInClient(deps, nobody, account)
    const head = await as('hr-head')
    const chief = await as('head-of-office')
    const governor = await as('governor')
    const {on, destroyed} = createHrRecordDisposalActions(t, deps, {head, chief, governor})
    on(runOut)
    for (const kind of ['duty', 'gift', 'advice', 'development-plan'])
      for (const path of await destroyed(kind)) t.is((await head.getJson(path)).json().destroyedOn, runOut, path)
    t.deepEqual((await verifyTrail(deps, {modules: deps.modules})).problems, [])
    const years = await deps.db.selectFrom('duty').select('id').execute()
    const pages = [
      ...['/', '/trail', '/decisions', '/compliance', '/open', '/integrity/gifts', '/duties/ethics'],
      ...['', '/calendar', '/measures', '/control', '/development', '/development/plans'].flatMap((page) =>
        [2569, 2570].map((year) => `/duties${page}?year=${year}`),
      ),
      ...years.map(({id}) => `/duties/years/${id}`),
    ]
    t.deepEqual(await listBrokenPages([head, governor, await as('official')], pages), [])
  },
)
