import test, {type ExecutionContext} from 'ava'
import {modules} from '#app/modules.ts'
import {evaluateRule} from '#core/rules/engine/evaluate.ts'
import {newId} from '#lib'
import {runComplianceCheck} from '#modules/compliance'
import {loadBuiltInRuleCatalogue} from '#modules/compliance/catalogue.ts'
import type {DocketStepDetails, InquiryMember} from '#modules/integrity/docket/details.ts'
import {assignPersonToDocket} from '#modules/integrity/docket/guard.ts'
import {lockDocket} from '#modules/integrity/docket/lock.ts'
import {calculateDeemedServiceDate} from '#modules/integrity/step/serving.ts'
import {collectTasks, summariseAsOneLine, summariseOverdueDeadlines} from '#services/tasks'
import {buildDefaultHolidayCalendar} from '#thai'
import type {Client} from '../../../support/app.ts'
import {countQueries} from '../../../support/databases/queries.ts'
import {setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'
import {listTodayRows, loadCallerOfClient} from '../../../support/services/tasks.ts'

type Shown = {name: string; lastDay: string; state: string; reference: string; way: {href: string} | null}

const members = (['chair', 'member', 'secretary'] as const).map(
  (capacity): InquiryMember => ({
    key: capacity,
    officialId: null,
    name: capacity,
    post: '-',
    positionType: null,
    positionLevel: null,
    capacity,
    qualified: true,
  }),
)

const dismissal: DocketStepDetails['penalty-ordered'] = {
  penalty: 'ไล่ออก',
  serious: true,
  section: '85(1)',
  salary: null,
  cutPercent: null,
  cutMonths: null,
  cutAMonth: null,
  replacesStepId: null,
  orderId: null,
}

async function office(t: ExecutionContext) {
  const made = await setUpComplaintCaseOffice(t)
  const setDay = (day: string) => void Object.assign(made.deps.clock, {today: () => day})

  /** Creates a case whose complaint reached the disciplinary authority on 2 November 2026. */
  async function taken(...args: Parameters<typeof made.docket>) {
    const docket = await made.docket({receivedOn: '2026-10-30', ...args[0]}, args[1])
    const {put, accusedIds} = docket
    await put('told', {what: 'receipt'}, '2026-10-30')
    await put('screened', {end: 'ours', proposedOn: '2026-11-02'}, '2026-11-04')
    async function clocks(who?: Client): Promise<Shown[]> {
      const {main} = (await docket.page(who)).sections
      const {open, past} = main.find(({view}: {view: string}) => view === 'integrity/clock/_section').model
      return [...open, ...past]
    }
    async function inquired(serious: boolean, informedOn: string) {
      for (const id of accusedIds)
        await put('grounds-decided', {grounds: serious ? 'serious' : 'minor', corruption: false}, '2026-12-10', id)
      await put('inquiry-ordered', {accusedIds, serious, members, chairBelowAccused: false}, '2026-12-28')
      await put('chair-informed', {}, informedOn)
    }
    const clock = async (name: string) => (await clocks()).find((each) => each.name === name)
    return {...docket, him: accusedIds[0] as string, clocks, clock, inquired}
  }
  const listed = async (who: Client, query = ''): Promise<Shown[]> =>
    (await who.getJson(`/integrity/clocks${query}`)).json().days.flatMap(({clocks}: {clocks: Shown[]}) => clocks)
  return {...made, setDay, taken, listed}
}

test('fact-finding is due 45 days after the complaint reaches the disciplinary authority, and a minor inquiry has 60 days', async (t) => {
  const {taken} = await office(t)
  const {clock, inquired} = await taken()
  t.like(await clock('findFacts'), {from: '2026-11-02', lastDay: '2026-12-17', state: 'overdue', holiday: null})
  await inquired(false, '2027-01-04')
  t.like(await clock('findFacts'), {state: 'met', metOn: '2026-12-10', way: null})
  t.like(await clock('minorInquiry'), {whose: 'committee', lastDay: '2027-03-05', state: 'running'})
})

test('an inquiry’s deadlines do not move when they fall on a Saturday or a holiday', async (t) => {
  const {taken, setDay} = await office(t)
  const {clock, inquired, put, him} = await taken()
  setDay('2027-06-04')
  await inquired(true, '2027-02-01')
  t.like(await clock('firstMeeting'), {lastDay: '2027-02-08'})
  await put('meeting', {purpose: 'first', present: []}, '2027-02-05')
  t.like(await clock('inquiry'), {lastDay: '2027-06-05', holiday: 'stays', state: 'running'})
  await put('extended', {of: 'inquiry', days: 60}, '2027-06-01')
  t.like(await clock('inquiry'), {lastDay: '2027-08-04'})
  t.like(await clock('reportDelay'), {missedFrom: '2027-08-05'})
  const opinions = [{accusedId: him, guilt: 'serious', section: '85(1)', penalty: 'ไล่ออก'} as const]
  await put('inquiry-reported', {accusedIds: [him], opinions}, '2027-06-04')
  t.like(await clock('sendToCommittee'), {lastDay: '2027-07-19', holiday: 'stays', whose: 'office'})
  t.is(await clock('reportDelay'), undefined)
})

test('the period for objecting to an inquiry member starts when the mailed order is deemed received, and the period for deciding the objection lapses after 15 days', async (t) => {
  const {taken, setDay, listed, head} = await office(t)
  const {clock, inquired, put, him} = await taken()
  setDay('2027-04-06')
  await inquired(true, '2027-02-01')
  await put(
    'order-served',
    {way: 'post', knownOn: calculateDeemedServiceDate('order', 'post', '2027-03-10')},
    '2027-03-10',
    him,
  )
  t.like(await clock('object'), {whose: 'person', from: '2027-03-17', lastDay: '2027-03-24', state: 'lapsed'})
  await put('objection', {memberKey: 'member', ground: 'kin', decideBy: '2027-04-06'}, '2027-03-22', him)
  t.like(await clock('decideObjection'), {
    lastDay: '2027-04-06',
    holiday: 'stays',
    missedFrom: '2027-04-07',
    state: 'running',
  })
  t.true((await listed(head)).some(({name}) => name === 'decideObjection'))
  setDay('2027-04-07')
  t.like(await clock('decideObjection'), {state: 'lapsed'})
  t.false((await listed(head)).some(({name}) => name === 'decideObjection'))
})

test('the time to answer a charge served by post runs from the date of deemed service', async (t) => {
  const {taken} = await office(t)
  const {clock, put, him} = await taken()
  await put('grounds-decided', {grounds: 'minor', corruption: false}, '2026-12-10', him)
  await put('charged', {section: '82(2)', answerDays: 15}, '2026-12-17', him)
  await put(
    'charge-served',
    {way: 'post', knownOn: calculateDeemedServiceDate('charge', 'post', '2026-12-17')},
    '2026-12-17',
    him,
  )
  t.like(await clock('answerCharge'), {from: '2027-01-01', lastDay: '2027-01-18', holiday: 'rolls', source: null})
})

test('the deadline to act on an anti-corruption commission’s finding is 30 days, or 60 days for a finding of unusual wealth', async (t) => {
  const {taken, setDay} = await office(t)
  setDay('2027-06-15')
  for (const [finder, lastDay] of [
    ['nacc', '2027-07-15'],
    ['nacc-unusual-wealth', '2027-08-14'],
  ] as const) {
    const {clock, put, him} = await taken()
    await put('finding-received', {finder, serious: true, corruption: true, section: null}, '2027-06-15', him)
    t.like(await clock('actOnFinding'), {lastDay})
  }
})

test('an accused official’s deadline that falls on the Songkran holiday moves to the next working day, but the office’s deadline does not', async (t) => {
  const {taken, setDay, head} = await office(t)
  const {clock, put, him, address: path} = await taken()
  setDay('2027-04-16')
  await put('penalty-ordered', dismissal, '2027-03-14', him)
  await put('penalty-served', {way: 'hand', knownOn: '2027-03-14'}, '2027-03-14', him)
  t.like(await clock('appeal'), {lastDay: '2027-04-16', holiday: 'rolls', state: 'running'})
  t.like(await clock('reportUp'), {lastDay: '2027-04-13', holiday: 'stays', state: 'overdue'})
  t.regex((await head.get(path)).text, /ครบกำหนด 13 เม.ย. 2570 ซึ่งตรงกับวันสงกรานต์ จึงเลื่อน/)
  setDay('2027-04-17')
  t.like(await clock('appeal'), {state: 'lapsed'})
})

test('without a holiday table, an official’s deadline moves past the weekend and is marked as uncertain', async (t) => {
  const {docket, setDay} = await office(t)
  const {put, page} = await docket({kind: 'grievance', receivedOn: '2031-01-06'}, [])
  setDay('2031-01-06')
  await put('grievance-filed', {causeKnownOn: '2030-12-05'})
  const {model} = (await page()).sections.main.find(({view}: {view: string}) => view === 'integrity/clock/_section')
  t.like(model.past, [{name: 'fileGrievance', lastDay: '2031-01-06', holiday: 'unknown', state: 'met'}])
})

test('an unexcused absence that began on 4 January breaches the 15-day rule on 19 January, but not on 18 January', async (t) => {
  const facts = {absentSince: '2027-01-04', absenceExcused: false, disciplinaryCaseOpenedOn: null}
  const on = (asOf: string) =>
    evaluateRule(loadBuiltInRuleCatalogue({modules}), 'civil-service/absence-over-15-days', {
      asOf,
      facts,
      calendar: buildDefaultHolidayCalendar(),
    })
  t.like(await Promise.all([on('2027-01-18'), on('2027-01-19')]), [{outcome: 'not-applicable'}, {outcome: 'breached'}])
})

test('an inquiry into a retired official is due within a year of their leaving, and the death of one accused removes only that person’s deadlines', async (t) => {
  const {taken, accused, colleague} = await office(t)
  const {clocks, put, him, accusedIds} = await taken({}, [accused, await colleague('ร่วม กระทำ')])
  const afterLeaving = async () =>
    (await clocks()).flatMap(({name, lastDay}) => (name.endsWith('AfterLeaving') ? lastDay : []))
  await put('accused-left', {how: 'retired'}, '2026-10-01', him)
  await put('accused-left', {how: 'resigned'}, '2026-12-01', accusedIds[1])
  t.deepEqual(await afterLeaving(), ['2027-10-01', '2029-10-01', '2029-12-01'])
  await put('accused-died', {}, '2027-01-10', him)
  t.deepEqual(await afterLeaving(), ['2029-12-01'])
})

test('the deadlines page lists only readable dockets, reflects new steps and parameter changes, and names no one', async (t) => {
  const {docket, taken, listed, head, chief, governor, accused, deps} = await office(t)
  const old = await taken()
  const fresh = await docket({receivedOn: '2027-01-15'})
  const hidden = await docket({}, [head])
  const lines = async (who: Client, query = '') =>
    (await listed(who, query)).map(({reference, name, lastDay}) => `${reference} ${name} ${lastDay}`)
  t.deepEqual(await lines(head), [
    `${old.reference} findFacts 2026-12-17`,
    `${fresh.reference} screen 2027-01-22`,
    `${fresh.reference} tellComplainant 2027-01-30`,
  ])
  t.deepEqual(await lines(chief), [
    `${hidden.reference} screen 2026-10-08`,
    `${hidden.reference} tellComplainant 2026-10-16`,
  ])
  t.like(await listed(governor), [{name: 'findFacts', way: null}])
  t.regex((await listed(head))[0]?.way?.href ?? '', /steps\/new\/(fact-finding-ordered|grounds-decided)/)
  t.is((await accused.get('/integrity/clocks')).status, 404)
  const {text} = await head.get('/integrity/clocks')
  t.true(text.includes(old.reference))
  t.notRegex(text, /จำเลย|เรียกรับเงิน/)

  await old.inquired(false, '2027-01-04')
  t.deepEqual(await lines(head, '?whose=committee'), [`${old.reference} minorInquiry 2027-03-05`])
  const number = (await head.getJson('/integrity/clocks')).json().days[0].clocks[0].source.href
  t.true((await head.postJson(number, {value: '3', reason: 'คำสั่งสำนักงาน', version: '0'})).status < 300)
  t.is((await lines(head))[0], `${fresh.reference} screen 2027-01-18`)
  t.deepEqual(await lines(head, '?page=x'), await lines(head))

  const queries = countQueries(deps)
  async function askedWith(count: number) {
    for (let left = count; left > 0; left--) await taken()
    await head.get('/integrity/complaints')
    queries.reset()
    await head.get('/integrity/clocks')
    return queries.count()
  }
  t.is(await askedWith(1), await askedWith(4))
})

test('My work lists the user’s own case deadlines, identified only by reference and step', async (t) => {
  const {docket, taken, colleague, bySystem, head, officer, governor, accused} = await office(t)
  const investigator = await colleague('สืบ สอบสวน')
  const inquiry = await taken()
  const fresh = await docket({receivedOn: '2027-01-14'})
  await bySystem(async (tx) => assignPersonToDocket(tx, await lockDocket(tx, inquiry.id), investigator, 'investigator'))
  const work = async (who: Client): Promise<string[]> =>
    (await listTodayRows(who)).flatMap(({label, href}) =>
      href.startsWith('/integrity') ? `${label} ${href.replace(/\/steps\/.*/, '')}` : [],
    )
  t.like(await work(investigator), {length: 1})
  t.true((await work(investigator))[0]?.endsWith(inquiry.address))
  await inquiry.inquired(true, '2027-01-11')
  t.deepEqual(await work(investigator), [`ประชุมคณะกรรมการครั้งแรก ${inquiry.address}`])
  const owed = [`กลั่นกรองเรื่อง ${fresh.address}`, `ตอบผู้ร้องหรือแจ้งความคืบหน้า ${fresh.address}`]
  t.deepEqual(await work(head), owed)
  t.deepEqual(
    (await work(officer)).filter((row) => row.endsWith(fresh.address)),
    owed,
  )
  t.deepEqual([...(await work(governor)), ...(await work(accused))], [])
  t.notRegex((await head.get('/')).text, /จำเลย|เรียกรับเงิน/)
})

test('the briefing counts a docket’s overdue deadlines without naming it, and only for those who may read the docket', async (t) => {
  const {deps, docket, colleague, head, governor, accused} = await office(t)
  await docket({receivedOn: '2026-12-01'})
  const counted = async (who: Client) =>
    (await summariseOverdueDeadlines(deps, await loadCallerOfClient(deps, who))).filter(({href}) =>
      href.startsWith('/integrity'),
    )
  const [list, href] = ['deadline.tile.overdue', '/integrity/clocks']
  t.deepEqual(await counted(head), summariseAsOneLine(list, href, 2))
  for (const other of [governor, accused, await colleague('อื่น ไกลเรื่อง', ['hr-officer'])])
    t.deepEqual(await counted(other), [])
})

test('a time limit set by the office applies from its start date, and only limits that come from the law are labelled as legal', async (t) => {
  const {head} = await setUpComplaintCaseOffice(t)
  const path = '/compliance/rules/prime-minister/complaint-answered-in-15-days/parameters/days'
  t.is((await head.post(path, {value: '10', reason: 'นโยบายของจังหวัด', version: '0'})).status, 303)
  const letter = {title: 'ร้องเรียน', category: 'corruption', channel: 'letter', against: 'เจ้าหน้าที่'}
  const writer = {signed: 'yes', name: 'นางกล้า พูดจริง', phone: '081-234-5678'}
  for (const receivedOn of ['14/1/2570', '15/1/2570'])
    t.is(
      (await head.post('/integrity/complaints/new', {...letter, ...writer, what: receivedOn, receivedOn})).status,
      303,
    )
  const days: {clocks: {lastDay: string; source: {href: string; words: string}}[]}[] = (
    await head.getJson('/integrity/clocks')
  ).json().days
  const clocks = days.flatMap(({clocks}) => clocks).filter(({source}) => source.href === path)
  t.deepEqual(
    clocks.map(({lastDay, source}) => [lastDay, source.words.includes('สำนักงานกำหนดเอง')]),
    [
      ['2027-01-25', true],
      ['2027-01-29', true],
    ],
  )
})

/** Sets up a complaint of 1 December 2026 whose complainant has had no answer. */
async function unansweredComplaint(t: ExecutionContext) {
  const made = await office(t)
  const {deps, head} = made
  const {id, put} = await made.docket({receivedOn: '2026-12-01'})
  const isOnToday = async () => {
    await runComplianceCheck(deps, {full: true})
    const tasks = await collectTasks(deps, await loadCallerOfClient(deps, head))
    return tasks.some(
      ({label, dueOn}) => label.key === 'deadline.tellComplainant.name' && (dueOn ?? '') < deps.clock.today(),
    )
  }
  return {...made, id, put, isOnToday}
}

test('an unanswered complaint stays on Today after its case has closed, until the complainant is answered', async (t) => {
  const {deps, id, put, setDay, isOnToday} = await unansweredComplaint(t)
  await deps.db
    .updateTable('docket')
    .set({state: 'closed-no-accusation', closedOn: '2026-12-10'})
    .where('id', '=', id)
    .execute()
  setDay('2027-03-01')
  t.true(await isOnToday())
  await put('told', {what: 'receipt'}, '2027-03-01')
  t.false(await isOnToday())
})

test('a docket’s deadline is not overdue while an approved exception covers it', async (t) => {
  const {deps, id, province: unitId, setDay, isOnToday} = await unansweredComplaint(t)
  t.true(await isOnToday())
  const key = {
    subject: 'complaint',
    subjectId: id,
    ruleId: 'prime-minister/complaint-answered-in-15-days',
    occurrence: '',
  }
  const followUpId = newId()
  await deps.db
    .insertInto('resultFollowUp')
    .values({...key, id: followUpId, unitId, fact: 'receivedOn', version: 1})
    .execute()
  const texts = {ruleTitle: '-', recordLabel: '-', justification: '-', evidence: '-', recordedByName: '-'}
  const approval = {state: 'approved', approvedOn: '2027-01-15', untilOn: '2027-01-31'} as const
  await deps.db
    .insertInto('resultException')
    .values({...texts, ...approval, id: newId(), followUpId, unitId, recordedAt: deps.clock.now()})
    .execute()
  t.false(await isOnToday())
  setDay('2027-02-01')
  t.true(await isOnToday())
})
