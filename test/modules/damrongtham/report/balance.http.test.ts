import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import {formatCellAsText, readSheets} from '#lib/sheets'
import {damrongtham} from '#modules/damrongtham'
import {referralRuleSubject} from '#modules/damrongtham/link/rule-subject.ts'
import {runJobs} from '#services/jobs'
import {addDays} from '#thai'
import {
  type CentreFormFields,
  listRejectedCorrectionFields,
  postCorrectionJson,
  submitAndConfirm,
} from '../../../support/modules/damrongtham/centre-corrections.ts'
import {setUpConsumerDispute} from '../../../support/modules/damrongtham/duties.ts'
import {setUpReferralOffice} from '../../../support/modules/damrongtham/links.ts'
import {readPreviewHash} from '../../../support/pages/html.ts'

const reportPath = (month: string, end = '') => `/damrongtham/reports${end}?month=${month}`
const handover = {category: 'duty', against: 'เจ้าหน้าที่'}
const triage = {end: 'ours', nature: 'complaint', topic: 'หนี้สิน', named: 'nobody'}

async function setUpCentre(t: ExecutionContext) {
  const office = await setUpReferralOffice(t)
  const {head} = office
  return {
    ...office,
    act: ({address}: {address: string}, name: string, fields: CentreFormFields = {}) =>
      submitAndConfirm(t, head, `${address}/${name}`, fields),
    send: (month: string, fields: CentreFormFields = {}) =>
      submitAndConfirm(t, head, reportPath(month, '/sending'), fields),
    read: async (month: string) => (await head.getJson(reportPath(month))).json(),
    receive: () => office.sorted({receivedOn: '2026-09-01'}),
  }
}

test('monthly reports place an agency’s answer, its correction and its rejection in the months when they happened, not when they were entered', async (t) => {
  const {deps, on, receive, act, read} = await setUpCentre(t)
  const reported = () =>
    Promise.all(['2027-01', '2027-02', '2027-03'].map(async (month) => (await read(month)).counts.total.reported))
  const link = await (await receive()).sent()
  on('2027-04-05')
  await act(link, 'answer', {onDay: '2027-01-28', words: 'ซ่อมแล้ว'})
  t.deepEqual(await reported(), [1, 1, 1])
  const answer = await deps.db.selectFrom('linkEntry').select('id').executeTakeFirstOrThrow()
  await act(link, `entries/${answer.id}/correction`, {onDay: '2027-02-02', words: 'ซ่อมแล้ว'})
  t.deepEqual(await reported(), [0, 1, 1])
  await act(link, 'more', {onDay: '2027-03-01', words: 'ขอภาพถ่าย'})
  t.deepEqual(await reported(), [0, 1, 0])
  t.is((await link.row()).dueOn, '2027-03-16')
  await act(link, `entries/${answer.id}/withdrawal`)
  t.deepEqual(await reported(), [0, 0, 0])
})

test('monthly reports place a consumer settlement and its breach in the months when they happened, not when they were entered', async (t) => {
  const {on, take, head} = await setUpConsumerDispute(t, 'agreed')
  on('2027-03-05')
  await take('agreement', {settledOn: '2027-01-07', terms: 'คืนเงิน'})
  await take('unsettled', {unsettledKnownOn: '2027-02-07', unsettledWhy: 'broken'})
  t.like((await head.getJson(reportPath('2027-01'))).json().counts.total, {working: 0, reported: 1})
  t.like((await head.getJson(reportPath('2027-02'))).json().counts.total, {working: 1, reported: 0})
})

test('a mediation invitation and a further referral are stored with their actual dates', async (t) => {
  const {deps, on, take, matter, land} = await setUpConsumerDispute(t, 'again')
  await take('invitation', {invitedOn: '2027-01-08', plannedOn: '2027-01-20', beginsAt: '9.30', venue: 'ศูนย์'})
  t.like(await deps.db.selectFrom('mediation').select('invitedOn').where('round', '=', 2).execute(), [
    {invitedOn: '2027-01-08'},
  ])
  await matter.sent()
  on('2027-02-10')
  const further = await matter.proposed({agencyId: land, proposedOn: '2027-01-20'})
  t.is((await further.row()).readyOn, '2027-01-20')
})

test('a corrected topic replaces the wrong topic in reports from the date on which the wrong topic was assigned', async (t) => {
  const {receive, act, read} = await setUpCentre(t)
  const matter = await receive()
  await act(matter, 'sorting', {...triage, sortedOn: '2026-10-02'})
  await act(matter, 'correction', {
    what: 'ที่ดิน',
    channel: 'จดหมาย',
    nature: 'complaint',
    receivedOn: '2026-09-01',
    topic: 'ที่ทำกิน',
  })
  t.like((await read('2026-09')).counts.rows[0], {topic: 'ที่ทำกิน', all: 0})
  t.like((await read('2026-10')).counts.rows[0], {topic: 'ที่ทำกิน', all: 1})
})

test('when an agency’s answer is entered late, reminders issued after the answer’s actual date are dropped from the compliance data', async (t) => {
  const {deps, receive, act, night} = await setUpCentre(t)
  const link = await (await receive()).sent()
  await night('2027-02-14')
  const listReminders = async () =>
    (await referralRuleSubject.facts(deps, {ids: [link.id]}))[0]?.occurrences?.['interior/silent-agency-reminded']
  t.like(await listReminders(), [{facts: {doneOn: '2027-02-14'}}])
  await act(link, 'answer', {onDay: '2027-01-28', words: 'ซ่อมแล้ว'})
  t.deepEqual(await listReminders(), [])
})

test('giving advice at triage closes the petition, and is reported as notifying the petitioner on the date of the advice', async (t) => {
  const {deps, matter, act, read} = await setUpCentre(t)
  const advice = {...triage, end: 'advised', words: 'แนะนำแล้ว', way: 'phone', sortedOn: '2026-09-02'}
  await act(await matter({receivedOn: '2026-09-01'}), 'sorting', advice)
  t.like((await read('2026-09')).counts.rows[1], {topic: 'หนี้สิน', closed: 1})
  t.deepEqual(await deps.db.selectFrom('matter').select('toldOn').execute(), [{toldOn: '2026-09-02'}])
})

test('petitions that are merged or handed over to HR stay in the opening balance and are reported as outgoing, without a topic if handed over', async (t) => {
  const {deps, head, sorted, receive, act, send, read} = await setUpCentre(t)
  const [leading, joined] = [await receive(), await receive()]
  const secret = await sorted({receivedOn: '2026-09-01', topic: 'ป่าไม้', nature: 'relief'})
  await act(leading, 'joining', {ids: joined.id, joinedOn: '2026-10-05'})
  await act(secret, 'handover', {...handover, handedOn: '2026-10-06'})
  await send('2026-09')
  const {counts, openingDifference} = await read('2026-10')
  t.like(counts, {total: {carried: 3, left: 2, working: 1}, movements: {joined: 1, handedOver: 1}})
  t.is(openingDifference, null)
  t.like(counts.rows.at(-1), {topic: null, carried: 1, left: 1})
  t.like((await read('2026-09')).counts, {total: {received: 3, relief: 0}, handedOver: 0})
  t.deepEqual(await deps.db.selectFrom('docket').select('receivedOn').execute(), [{receivedOn: '2026-10-06'}])
  t.regex((await head.get(reportPath('2026-10', '/letter'))).text, /ยกมา 3 เรื่อง.*จำหน่ายออก 2 เรื่อง.*คงเหลือยกไป 1 เรื่อง/)
})

test('a petition whose closing date is corrected is reported as closed in only one month', async (t) => {
  const {receive, act, read} = await setUpCentre(t)
  const matter = await receive()
  await act(matter, 'closing', {outcome: 'withdrawn', closedOn: '2026-09-28'})
  await act(matter, 'reopening', {words: 'วันที่ผิด'})
  await act(matter, 'closing', {outcome: 'withdrawn', closedOn: '2026-10-28'})
  t.like((await read('2026-09')).counts.total, {working: 1, closed: 0})
  t.like((await read('2026-10')).counts.total, {carried: 1, closed: 1})
})

test('an action cannot be dated in the future or before the matter’s last status change', async (t) => {
  const {head, receive, act} = await setUpCentre(t)
  const [leading, matter] = [await receive(), await receive()]
  async function check(
    target: {address: string},
    name: string,
    field: string,
    earliest: string,
    fields: CentreFormFields,
  ) {
    for (const day of [addDays(earliest, -1), '2027-01-16'])
      t.deepEqual(await listRejectedCorrectionFields(head, `${target.address}/${name}`, {...fields, [field]: day}), [
        field,
      ])
    await act(target, name, {...fields, [field]: addDays(earliest, 1)})
  }
  await check(matter, 'sorting', 'sortedOn', '2026-09-01', triage)
  await check(leading, 'joining', 'joinedOn', '2026-09-01', {ids: matter.id})
  await check(matter, 'parting', 'partedOn', '2026-09-02', {})
  await act(matter, 'closing', {outcome: 'withdrawn', closedOn: '2026-09-10'})
  await check(matter, 'reopening', 'reopenedOn', '2026-09-10', {words: 'ร้องอีก'})
  await check(matter, 'handover', 'handedOn', '2026-09-11', handover)
})

test('an opening balance that differs from the last reported closing balance gets an explanation that the office can edit', async (t) => {
  const {head, receive, act, send, read} = await setUpCentre(t)
  const [closed, mistaken] = [await receive(), await receive(), await receive()]
  await send('2026-09')
  await act(closed, 'closing', {outcome: 'withdrawn', closedOn: '2026-09-28'})
  await act(mistaken, 'mistake')
  const proposal =
    /ยอดยกมา 1 เรื่อง ต่างจากยอดคงเหลือ 3 เรื่อง.*ตัวเลขของงวดนั้นเปลี่ยนไป คือ รับใหม่ จาก 3 เป็น 2 เรื่อง ยุติเรื่อง จาก 0 เป็น 1 เรื่อง/
  for (const path of [reportPath('2026-10'), reportPath('2026-10', '/letter'), '/damrongtham/reports?year=2570'])
    t.regex((await head.get(path)).text, proposal)
  t.regex((await head.get(reportPath('2026-10', '/sending'))).text, /รับใหม่ จาก 3 เป็น 2/)
  await send('2026-10', {openingDifference: 'พิมพ์ผด'})
  await send('2026-10', {openingDifference: 'ถอนรายการซ้ำ'})
  const seen = readPreviewHash(await head.get(reportPath('2026-10', '/sending')))
  t.is((await postCorrectionJson(head, reportPath('2026-10', '/sending'), {seen})).status, 409)
  const wording = /ต่างจากยอดคงเหลือ 3 เรื่อง.*เนื่องจากถอนรายการซ้ำ/
  for (const end of ['', '/print', '/memo', '/letter'])
    t.regex((await head.get(reportPath('2026-10', end))).text, wording)
  const file = await fetch(head.url + reportPath('2026-10', '/export.xlsx'), {headers: {cookie: head.cookie ?? ''}})
  const [sheet] = await readSheets(await file.bytes())
  t.regex(sheet?.rows.flatMap(({cells}) => cells.map(formatCellAsText)).join('\n') ?? '', wording)
  t.is((await read('2026-11')).openingDifference, null)
})

test('a report’s opening balance is compared with the last report sent, even if a month was skipped or that report was made on paper', async (t) => {
  const {head, matter, receive, send, read} = await setUpCentre(t)
  await receive()
  await send('2026-09')
  await matter({receivedOn: '2026-10-05'})
  t.regex((await read('2026-11')).openingDifference.explanation, /^มีความเคลื่อนไหว.*จาก 1 เป็น 2 เรื่อง$/)
  const paper = {sentOn: '2026-11-05', letterNumber: 'มห 1'}
  await submitAndConfirm(t, head, reportPath('2026-10', '/from-paper'), paper)
  t.is((await read('2026-11')).openingDifference, null)
  await submitAndConfirm(t, head, reportPath('2026-10', '/from-paper'), {...paper, closingBalance: '5'})
  t.like((await read('2026-11')).openingDifference, {closingBalance: 5, letterNumber: 'มห 1'})
})

test('for random actions recorded late, opening balance + in − out = closing balance = next opening balance', async (t) => {
  const {head, sorted, receive, act, read} = await setUpCentre(t)
  const leading = await receive()
  const step = fc.record({after: fc.nat(35), choice: fc.nat(5)})
  const lives = await fc.sample(fc.tuple(fc.nat(60), fc.array(step, {minLength: 2, maxLength: 5})), {
    seed: 91,
    numRuns: 30,
  })
  const changes = [{day: '2026-09-01', by: 1}]
  for (const [start, steps] of lives) {
    let day = addDays('2026-09-01', start)
    const matter = await sorted({receivedOn: day})
    const acts = {
      close: () => act(matter, 'closing', {outcome: 'withdrawn', closedOn: day}),
      reopen: () => act(matter, 'reopening', {words: 'ร้องอีก', reopenedOn: day}),
      join: () => act(leading, 'joining', {ids: matter.id, joinedOn: day}),
      part: () => act(matter, 'parting', {partedOn: day}),
      sort: () => act(matter, 'sorting', {...triage, sortedOn: day}),
      handOver: () => act(matter, 'handover', {...handover, handedOn: day}),
    }
    type Act = keyof typeof acts
    const isOpenAfter = (name: Act) => ['reopen', 'part', 'sort'].includes(name)
    const followers: Partial<Record<Act, Act[]>> = {close: ['reopen'], join: ['part', 'part', 'close'], handOver: []}
    let last: Act = 'sort'
    changes.push({day, by: 1})
    for (const {after, choice} of steps) {
      const options: Act[] = followers[last] ?? ['close', 'join', 'sort', 'close', 'join', 'handOver']
      const next: Act | undefined = options[choice % options.length]
      day = addDays(day, after)
      if (!next || day > '2027-01-15') break
      await acts[next]()
      changes.push({day, by: Number(isOpenAfter(next)) - Number(isOpenAfter(last))})
      last = next
    }
  }
  const openOn = (until: string) => changes.reduce((sum, {day, by}) => sum + (day <= until ? by : 0), 0)
  const reports = await Promise.all(['2026-09', '2026-10', '2026-11', '2026-12', '2027-01'].map(read))
  for (const year of [2569, 2570]) reports.push((await head.getJson(`/damrongtham/reports?year=${year}`)).json())
  for (const {period, counts} of reports) {
    const {total, rows, movements} = counts
    for (const row of [total, ...rows])
      t.is(row.carried + row.received + row.returned - row.closed - row.left, row.working + row.reported)
    t.is(total.carried, openOn(addDays(period.from, -1)))
    t.is(total.working + total.reported, openOn(period.until))
    t.is(total.returned, movements.reopened + movements.separated)
    t.is(total.left, movements.joined + movements.handedOver)
  }
  for (const name of ['reopened', 'separated', 'joined', 'handedOver'])
    t.true(
      reports.some(({counts}) => counts.movements[name] > 0),
      name,
    )
})

for (const corrected of ['month=2026-09', 'year=2569'])
  test(`opening balances are compared only between reports of the same kind, annual or monthly, after correcting only ${corrected}`, async (t) => {
    const {head, on, receive, act, read} = await setUpCentre(t)
    const send = (query: string, letterNumber: string) =>
      submitAndConfirm(t, head, `/damrongtham/reports/sending?${query}`, {letterNumber})
    const [matter] = [await receive(), await receive()]
    await send('month=2026-09', 'มห 1')
    await send('year=2569', 'มห 2')
    await act(matter, 'closing', {outcome: 'withdrawn', closedOn: '2026-09-27'})
    on('2027-01-18')
    await send(corrected, 'มห 3')
    const reports = [await read('2026-10'), (await head.getJson('/damrongtham/reports?year=2570')).json()]
    const isYear = corrected === 'year=2569'
    t.deepEqual(
      reports.map(({openingDifference}) => openingDifference?.letterNumber ?? null),
      isYear ? ['มห 1', null] : [null, 'มห 2'],
    )
    const {text} = await head.get(`/damrongtham/reports/letter?${corrected}`)
    t.regex(text, new RegExp(`แทนรายงานฉบับก่อน ตามหนังสือที่ มห ${isYear ? 2 : 1} ลงวันที่ 15 มกราคม 2570`))
  })

test('the first startup after an upgrade moves answers from their entry date to their actual date', async (t) => {
  const {deps, on, receive, act, read} = await setUpCentre(t)
  const link = await (await receive()).sent()
  await (await receive()).sent()
  on('2027-02-05')
  await act(link, 'answer', {onDay: '2027-01-28', words: 'ซ่อมแล้ว'})
  const standings = deps.db.updateTable('matterStanding')
  await standings.set({toDay: '2027-02-04'}).where('toDay', '=', '2027-01-27').execute()
  await standings.set({fromDay: '2027-02-05'}).where('fromDay', '=', '2027-01-28').execute()
  async function startAndRecount() {
    await damrongtham.start?.(deps)
    return (await runJobs(deps)).some(({kind}) => kind === 'damrongtham.recount')
  }
  t.like((await read('2027-01')).counts.total, {working: 2, reported: 0})
  t.true(await startAndRecount())
  t.like((await read('2027-01')).counts.total, {working: 1, reported: 1})
  t.false(await startAndRecount())
})
