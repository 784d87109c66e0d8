import test from 'ava'
import {newId} from '#lib'
import type {TestPersonWithClient} from '../../../../support/modules/audit/audit-office.ts'
import {
  idFromPath,
  planItemInput,
  postAndAssertAccepted,
  readPageJson,
} from '../../../../support/modules/audit/audit-plans.ts'
import {
  commonFinding,
  districtOffice,
  districts,
  districtsIn,
  planDistrictRound,
  setUpDistrictRound,
} from '../../../../support/modules/audit/district-round.ts'
import {writeFixtureInTransaction} from '../../../../support/modules/audit/findings.ts'
import {open, wrongFields} from '../../../../support/modules/audit/stage-forms.ts'
import {fetchPrintedDocumentText} from '../../../../support/services/wording.ts'

const print = async ({client}: TestPersonWithClient, path: string) =>
  (await fetchPrintedDocumentText(client, path)).replace(/\s+/g, ' ')
const count = (text: string, phrase: string) => text.split(phrase).length - 1

/** Reads an agency's page of the audit, and every letter that the page offers. */
async function readAsAgency(head: TestPersonWithClient) {
  const [{href}] = (await readPageJson(head, '/audits')).items
  const page = await readPageJson(head, href)
  const letters: string[] = await Array.fromAsync(page.letters, ({href}: {href: string}) => print(head, href))
  return {page, letters, all: [JSON.stringify(page), ...letters].join(' ')}
}

test('a round of five districts is reported once, and each district receives only its own letters, findings and amounts', async (t) => {
  const {chief, engagement, heads, forms, submit, findings, areas} = await setUpDistrictRound(t, 'decided')
  // Six forms up to the draft letters, two of the three replies, the report with the last reply, and its signature.
  t.is(forms.length, 10)
  const rows = await findings()
  t.deepEqual(
    rows.map(({number, commonId, toReturn, state}) => [number, commonId, toReturn, state]),
    [100_000, 200_000, 300_000].map((amount) => [1, rows[0]?.id, amount, 'in-progress']),
  )

  const report = await print(chief, `${engagement}/report/print`)
  t.deepEqual(districtsIn(report), districts)
  t.deepEqual(
    [commonFinding.cause, commonFinding.recommendation, 'ล่าช้า 12 ครั้ง'].map((text) => count(report, text)),
    [1, 2, 1],
  )
  t.regex(report, /ตรวจการนำส่งเงิน( ?ข้อตรวจพบที่ 1){3}( ?ผ่าน){2} ?2 ?ตรวจนับเงินสด( ?ผ่าน){5}/)
  t.regex(report, /รวม ?6,000/)
  t.notRegex(report, /ข้อ 2/)

  t.deepEqual(districtsIn(await print(chief, `${engagement}/report/letter?all`)), districts)
  await submit(chief, `${engagement}/closing`, () => ({letter: 'มห 0017/301'}))
  for (const [at, head] of heads.entries()) {
    const {page, letters, all} = await readAsAgency(head)
    t.deepEqual(districtsIn(all), [districts[at]])
    t.deepEqual(
      page.letters.map(({letter}: {letter: string}) => letter),
      [101, 201, 301].map((first) => `มห 0017/${first + at}`),
    )
    t.true(letters[0]?.includes(`วันที่ ${[1, 3, 5, 9, 11][at]} พฤศจิกายน`))
    t.true(letters[2]?.includes(`0017/${101 + at}`))
    t.deepEqual(
      [0, 1, 2].filter((other) => all.includes(`ล่าช้า ${other + 11} ครั้ง`) || all.includes(`${other + 1},000`)),
      at < 3 ? [at] : [],
    )
    t.is(page.orders.length, at < 3 ? 1 : 0)
    t.is(letters[2]?.includes('รายงานผลพร้อมหลักฐาน'), at < 3)
  }

  const history = await Array.fromAsync(areas, async (area) => JSON.stringify(await readPageJson(chief, area)))
  t.deepEqual(
    history.map((page) => page.includes(`"${engagement}"`)),
    [true, true, false],
  )
})

test('an agency cannot open another agency’s page of the audit, and sees nothing until its own notice is recorded', async (t) => {
  const {chief, auditor, engagement, heads, rows, submit, agencyIds} = await setUpDistrictRound(t, 'opened')
  const [first, second, third] = await rows()
  t.deepEqual(districtsIn(await print(chief, `${engagement}/notice/print?all`)), districts)
  const form = await open(chief, `${engagement}/preparation`)
  t.false(`later-${first?.id}` in form.shown)
  t.regex(
    (await form.post({scope: 'เงินของอำเภอดงหลวง', notify: '', confirmed: 'none'})).text,
    /กล่าวถึงที่ทำการปกครองอำเภอดงหลวง/,
  )
  t.deepEqual(wrongFields(await form.post({letter: 'ที่ว่าง'})).slice(0, 1), ['ownNumber'])
  t.deepEqual(
    wrongFields(await form.post({letter: 'มห 1', [`later-${second?.id}`]: 'yes', [`ownNumber-${second?.id}`]: 'มห 9'})),
    ['ownNumber'],
  )
  await form.post({letter: 'มห ว 7', [`later-${second?.id}`]: 'yes'})
  const status = async (at: number, id = '') => (await heads[at]?.client.get(`/audits/${id}`))?.status
  t.deepEqual(
    [await status(2, third?.id), await status(0, third?.id), await status(1, second?.id), await status(1, first?.id)],
    [200, 404, 404, 404],
  )
  t.regex(JSON.stringify((await readPageJson(chief, engagement)).warnings), /ยังไม่ได้แจ้ง.*ดงหลวง/)

  await submit(auditor, `${engagement}/requests/new`, () => ({
    what: 'สมุดเงินสด',
    dueOn: '29/10/2570',
    agencyIds: [agencyIds[1] ?? '', agencyIds[2] ?? ''],
  }))
  const requests = await Array.fromAsync(heads, async (head) => (await readPageJson(head, '/audits')).requests.length)
  t.deepEqual(requests, [0, 0, 1, 0, 0])

  await submit(chief, `${engagement}/notice`, () => ({letter: 'มห 8'}))
  await submit(chief, `${engagement}/agencies/${second?.id}/notice-correction`, () => ({
    letter: 'มห 9',
    reason: 'พิมพ์ผิด',
  }))
  const [notice] = (await readAsAgency(heads[1] as TestPersonWithClient)).letters
  t.regex(notice ?? '', /มห 9/)
  t.notRegex(notice ?? '', /สมุดเงินสด/)
})

test('new dates are sent only to the agency whose visit moved, and it sees them only after that letter', async (t) => {
  const {chief, engagement, heads, submit, agencyIds} = await setUpDistrictRound(t, 'notified')
  const head = heads[3] as TestPersonWithClient
  const form = await open(chief, `${engagement}/agencies`)
  const [from, to] = ['visitFrom', 'visitTo'].map((name) => `${name}-${agencyIds[3]}`) as [string, string]
  t.deepEqual(wrongFields(await form.post({[to]: '1/11/2570'})), ['visitTo'])
  await submit(chief, `${engagement}/agencies`, () => ({[from]: '2/11/2570', [to]: ''}))
  t.regex(JSON.stringify((await readAsAgency(head)).page.facts), /วันที่ 9 พฤศจิกายน/)
  t.deepEqual(districtsIn(await print(chief, `${engagement}/notice/new-days/print?all`)), ['หว้านใหญ่'])
  await submit(chief, `${engagement}/notice/new-days`, () => ({letter: 'มห 150'}))
  t.regex((await readAsAgency(head)).letters[1] ?? '', /0017\/104.*เป็นวันที่ 2 พฤศจิกายน/)
  t.deepEqual((await readPageJson(chief, engagement)).warnings, [])
})

for (const stage of ['opened', 'fieldwork'] as const)
  test(`the first agency can be taken out of a round that is at the stage '${stage}', and the report says so`, async (t) => {
    const {chief, engagement, heads, rows, submit, steps, areas, cellNamer, inRow, auditor} = await setUpDistrictRound(
      t,
      stage,
    )
    await submit(chief, `${engagement}/agencies/${(await rows())[0]?.id}/withdrawal`, () => ({reason: 'น้ำท่วม'}))
    if (stage === 'opened') for (const step of [steps.notified, steps.fieldwork]) await step()
    const failed = {[(await cellNamer())('outcome', 0, 1)]: 'failed', ...(await inRow(0, commonFinding))}
    await submit(auditor, `${engagement}/grid`, ({fillRows}) => ({
      ...fillRows({source: 'ทะเบียน'}),
      ...failed,
      othersPassed: 'yes',
      sign: 'yes',
    }))
    for (const step of [steps.drafts, steps.responses, steps.decided]) await step()
    await submit(chief, `${engagement}/closing`, () => ({letter: 'มห 301'}))
    t.regex(await print(chief, `${engagement}/report/print`), /งดตรวจที่ทำการปกครองอำเภอดอนตาล:? ?น้ำท่วม/)
    const second = await readAsAgency(heads[1] as TestPersonWithClient)
    t.deepEqual([second.letters.length, districtsIn(second.all), second.page.findings.length], [3, ['ดงหลวง'], 1])
    const {items} = await readPageJson(heads[0] as TestPersonWithClient, '/audits')
    t.deepEqual(
      items.map(({badge}: {badge: {label: string}}) => badge.label),
      stage === 'opened' ? [] : ['ยกเลิกการตรวจ'],
    )
    const history = await Array.fromAsync(areas.slice(0, 2), async (area) =>
      JSON.stringify(await readPageJson(chief, area)),
    )
    t.deepEqual(
      history.map((page) => page.includes(`"${engagement}"`)),
      [false, true],
    )
  })

test('the grid can be saved in parts, and a common finding follows its failed cells', async (t) => {
  const {chief, auditor, engagement, cellNamer, inRow, submit, findings} = await setUpDistrictRound(t, 'fieldwork')
  const cell = await cellNamer()
  const grid = `${engagement}/grid`
  t.is((await auditor.client.get(`${engagement}/results`)).location, grid)
  const finding = await inRow(0, commonFinding)
  const empty = await open(auditor, grid)
  t.deepEqual(wrongFields(await empty.post(finding)), ['title'])
  t.deepEqual(wrongFields(await empty.post({[cell('note', 1, 0)]: 'ครบถ้วน'})), ['outcome'])
  await submit(auditor, grid, () => ({...finding, [cell('outcome', 0, 0)]: 'failed', [cell('note', 0, 0)]: 'หนึ่ง'}))
  t.is((await empty.post({[cell('outcome', 1, 0)]: 'passed'})).status, 409)
  t.regex(JSON.stringify((await readPageJson(chief, engagement)).gate.blocks), /ว่างอยู่ 4 ช่อง/)

  await submit(auditor, grid, () => ({
    [cell('outcome', 0, 1)]: 'failed',
    [cell('toReturn', 0, 1)]: '50',
    [cell('note', 0, 0)]: 'แก้แล้ว',
  }))
  const read = async () => (await findings()).map((it) => [it.number, it.state, it.ownCondition, it.toReturn, it.owner])
  t.deepEqual(await read(), [
    [1, 'draft', 'แก้แล้ว', null, districtOffice('ดอนตาล')],
    [1, 'draft', null, 5000, districtOffice('ดงหลวง')],
  ])
  const form = await open(auditor, grid)
  t.regex((await form.post({[cell('outcome', 0, 0)]: 'passed', confirmed: 'none'})).text, /จะถอนร่างข้อตรวจพบ/)
  await form.post({[cell('outcome', 0, 0)]: 'passed'})
  t.deepEqual(
    (await read()).map(([, state]) => state),
    ['withdrawn', 'draft'],
  )
})

test('a change to a common draft reaches the other agencies’ drafts, except their own details, unless it is meant for one', async (t) => {
  const {auditor, engagement, submit, findings, agencyIds} = await setUpDistrictRound(t, 'results')
  const [first, second] = await findings()
  await submit(auditor, `/audit/findings/${second?.id}/edit`, () => ({effect: 'เฉพาะหน่วย', onlyThis: 'yes'}))
  await submit(auditor, `/audit/findings/${first?.id}/edit`, () => ({
    cause: 'เหตุใหม่',
    effect: 'ผลใหม่',
    toReturn: '7',
    ownCondition: 'ใหม่',
  }))
  await submit(auditor, `${engagement}/findings/common?from=${first?.id}`, () => ({
    from: first?.id ?? '',
    [`ticked-${agencyIds[4]}`]: 'yes',
  }))
  t.deepEqual(
    (await findings()).map((it) => [it.number, it.cause, it.effect, it.toReturn, it.ownCondition]),
    [
      [1, 'เหตุใหม่', 'ผลใหม่', 700, 'ใหม่'],
      [1, 'เหตุใหม่', 'เฉพาะหน่วย', 200_000, 'ล่าช้า 12 ครั้ง'],
      [1, 'เหตุใหม่', 'ผลใหม่', 300_000, 'ล่าช้า 13 ครั้ง'],
      [1, 'เหตุใหม่', 'ผลใหม่', null, null],
    ],
  )
  const edit = await open(auditor, `/audit/findings/${first?.id}/edit`)
  t.deepEqual(wrongFields(await edit.post({agencyId: agencyIds[1] ?? ''})), ['agencyId'])
  t.regex(
    (await edit.post({conditionFound: 'เช่นที่อำเภอดอนตาล', confirmed: 'none'})).text,
    /กล่าวถึงที่ทำการปกครองอำเภอดอนตาล/,
  )

  const another = await open(auditor, `${engagement}/findings/common`)
  t.deepEqual(wrongFields(await another.post({...commonFinding, [`toReturn-${agencyIds[0]}`]: '5'})), ['ticked'])
  await another.post({...commonFinding, ...another.fillRows({ticked: 'yes'})})
  t.deepEqual(
    (await findings()).slice(4).map(({number}) => number),
    [2, 2, 2, 2, 2],
  )
})

test('an auditor with a relative at any agency of a round is not independent of it', async (t) => {
  const {chief, auditor, deps, engagement, agencyIds} = await setUpDistrictRound(t, 'opened')
  const barred = async () => JSON.stringify((await readPageJson(chief, engagement)).gate.blocks)
  t.is(await barred(), '[]')
  const kin = {
    officialId: auditor.caller.actor.officialId ?? '',
    relation: 'spouse',
    name: 'คู่สมรส',
    agencyId: agencyIds[4] ?? '',
  }
  await writeFixtureInTransaction(deps, (db) =>
    db
      .insertInto('auditorKin')
      .values({...kin, id: newId(), version: 1, recordedAt: deps.clock.now(), recordedByName: 'ผู้ทดสอบ'})
      .execute(),
  )
  t.regex(await barred(), /\/team/)
})

test('the plan names every agency of a round, and asks about an agency that has its own item for the same audit', async (t) => {
  const {chief, plan, agencyIds, auditors, deps} = await planDistrictRound(t)
  t.deepEqual(districtsIn(await print(chief, `${plan}/print`)), districts)
  const item = planItemInput({agency: agencyIds[0] ?? '', auditors}, {what: 'ตรวจพัสดุ'})
  await postAndAssertAccepted(t, chief, `${plan}/items`, {...item, otherAgencyIds: agencyIds})
  t.deepEqual((await deps.db.selectFrom('planItem').select('otherAgencyIds').orderBy('position').execute()).at(-1), {
    otherAgencyIds: null,
  })
  const round = {...item, agencyId: agencyIds[1] ?? '', isRound: 'yes', otherAgencyIds: agencyIds}
  t.regex((await chief.client.post(`${plan}/items`, {...round, confirmed: 'none'})).text, /แยกไว้อยู่แล้ว/)
  t.deepEqual(wrongFields(await chief.client.post(`${plan}/items`, {...round, kind: 'consulting'})), ['otherAgencyIds'])
})

test('an agency that was added by hand can be removed until it is notified, and no agency joins after the draft report', async (t) => {
  const {chief, engagement, submit, rows, id, agencyIds, steps} = await setUpDistrictRound(t, 'results')
  const added = id(districtOffice('นิคมคำสร้อย'))
  await submit(chief, `${engagement}/agencies`, () => ({agencyIds: [added]}))
  t.deepEqual(
    (await rows()).map(({agencyId}) => agencyId),
    [...agencyIds, added],
  )
  t.regex(JSON.stringify((await readPageJson(chief, engagement)).gate.blocks), /ว่างอยู่ 2 ช่อง/)
  await submit(chief, `${engagement}/agencies`, () => ({agencyIds: []}))
  t.is((await rows()).length, 5)
  t.is(
    (await chief.client.post(`${engagement}/agencies/${idFromPath(engagement)}/withdrawal`, {reason: 'มีข้อตรวจพบ'}))
      .status,
    409,
  )
  await steps.drafts()
  t.is((await (await open(chief, `${engagement}/agencies`)).post({agencyIds: [added]})).status, 409)
})

test('the last agency of a round gets only its part of the report, which names the agencies that were taken out', async (t) => {
  const {chief, auditor, engagement, heads, rows, submit, steps, cellNamer, inRow} = await setUpDistrictRound(
    t,
    'fieldwork',
  )
  for (const {id} of (await rows()).slice(1))
    await submit(chief, `${engagement}/agencies/${id}/withdrawal`, () => ({reason: 'อยู่ระหว่างสอบสวน'}))
  const failed = {[(await cellNamer())('outcome', 0, 0)]: 'failed', ...(await inRow(0, commonFinding))}
  await submit(auditor, `${engagement}/grid`, ({fillRows}) => ({
    ...fillRows({source: 'ทะเบียน'}),
    ...failed,
    othersPassed: 'yes',
    sign: 'yes',
  }))
  for (const step of [steps.drafts, steps.responses, steps.decided]) await step()
  await submit(chief, `${engagement}/closing`, () => ({letter: 'มห 301'}))
  t.regex(await print(chief, `${engagement}/report/print`), /อยู่ระหว่างสอบสวน/)
  const {letters, all} = await readAsAgency(heads[0] as TestPersonWithClient)
  t.regex(letters[2] ?? '', /ผลเฉพาะส่วนที่เกี่ยวข้อง.*นำส่งเงินล่าช้า/)
  t.notRegex(all, /สิ่งที่ส่งมาด้วย ?รายงาน|อยู่ระหว่างสอบสวน/)
})

test('a round without dates of its own schedules the team from its first visit to its last', async (t) => {
  const {chief, approve, deps, agencyIds} = await planDistrictRound(t)
  await approve()
  deps.clock.today = () => '2027-10-25'
  const form = await open(chief, (await readPageJson(chief, '/audit/engagements?year=2571')).unopened[0].prepare)
  const visits = {[`visitFrom-${agencyIds[1]}`]: '2/11/2570', [`visitFrom-${agencyIds[3]}`]: '12/11/2570'}
  const {location = ''} = await form.post({fromDay: '', toDay: '', ...visits})
  t.deepEqual(
    (await readPageJson(chief, location ?? '')).agencies.rows.map(({note}: {note: string}) => note.split(' ')[0]),
    ['3–4', '2', '5–8', '12', '9–11'],
  )
  t.deepEqual(await deps.db.selectFrom('engagementSlot').select(['fromDay', 'toDay']).distinct().execute(), [
    {fromDay: '2027-11-02', toDay: '2027-11-12'},
  ])
})

test('a failed test without a finding is questioned and reported, and a note goes when its test passes', async (t) => {
  const {chief, auditor, engagement, cellNamer, submit, steps, deps} = await setUpDistrictRound(t, 'results')
  const cell = await cellNamer()
  await submit(auditor, `${engagement}/grid`, () => ({
    [cell('outcome', 0, 2)]: 'passed',
    [cell('outcome', 1, 3)]: 'failed',
    [cell('note', 1, 3)]: 'เงินเกิน 5 บาท',
    sign: 'yes',
  }))
  const paper = await deps.db.selectFrom('workingPaper').select('id').orderBy('referenceKey').executeTakeFirstOrThrow()
  const printed = await print(chief, `${engagement}/papers/${paper.id}/print`)
  t.notRegex(printed, /อื่นอีก/)
  t.regex(printed, /คำชะอี: ผ่าน(?! ล่าช้า)/)
  t.regex(printed, /นำส่งเงินล่าช้า \(ที่ทำการปกครองอำเภอคำชะอี\) · ถอนแล้ว/)
  const form = await open(chief, `${engagement}/wrap-up`)
  const {text} = await form.post({...form.fillRows({reviewed: 'yes'}), letter: 'มห 1', confirmed: 'none'})
  t.deepEqual([...new Set(text.match(/การทดสอบที่ \d ของ\S+/g))], ['การทดสอบที่ 2 ของที่ทำการปกครองอำเภอหว้านใหญ่'])
  t.is(count(await print(chief, `${engagement}/report/draft-letter?all`), 'ไม่ผ่าน'), 1)
  for (const step of [steps.drafts, steps.responses, steps.decided]) await step()
  t.regex(await print(chief, `${engagement}/report/print`), /การทดสอบที่ 2 ที่ทำการปกครองอำเภอหว้านใหญ่:? ?เงินเกิน 5 บาท/)
  t.is(count(await print(chief, `${engagement}/report/letter?all`), 'เงินเกิน 5 บาท'), 1)
})
