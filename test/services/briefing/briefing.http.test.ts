import test from 'ava'
import * as fc from 'fast-check'
import {translator} from '#core'
import {orderApprovalKindName} from '#modules/personnel/order/order.ts'
import {briefingSections, fitBriefingToPage} from '#services/briefing/briefing.ts'
import {runJobs, scheduleJob} from '#services/jobs'
import {serve} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {insertTestCommittee} from '../../support/modules/committee/committees.ts'
import {postAcceptedForm, seatTestMember, setUpCommitteeWithMembers} from '../../support/modules/committee/meetings.ts'
import {setUpSubcommitteeOffice} from '../../support/modules/committee/subcommittee.ts'
import {setUpReferralOffice} from '../../support/modules/damrongtham/links.ts'
import {clientForAccountId, createTestPerson, signedInClient} from '../../support/people.ts'
import {buildBriefingContribution, fullBriefingContributions} from '../../support/services/briefing.ts'
import {setConfirmedEmail, startTestMailServer} from '../../support/services/smtp.ts'

onceOf(test)(
  'every briefing item is either shown or counted among the items that did not fit, and each non-empty section shows at least one item',
  async (t) => {
    const texts = fc.array(fc.string({maxLength: 200, size: 'max'}), {maxLength: 30, size: 'max'})
    const property = fc.property(fc.tuple(texts, texts, texts, texts), (all) =>
      fitBriefingToPage(
        briefingSections.map((part, at) => buildBriefingContribution(part, all[at] ?? [])),
        translator('en'),
      ).every(({items, rest}, at) => {
        const {length = 0} = all[at] ?? []
        return items.length + Number(/\d+/.exec(rest ?? '') ?? 0) === length && items.length >= Math.min(length, 1)
      }),
    )
    await t.notThrowsAsync(fc.assert(property, {seed: 1, numRuns: 30}))
  },
)

onceOf(test)('a briefing section whose items all fit has no line about further items', (t) => {
  t.deepEqual(
    fitBriefingToPage(fullBriefingContributions, translator('th')).map(({rest}) => rest),
    [null, null, null, null],
  )
})

type Part = {count: number; items: {label: string; href: string}[]}

test('the briefings of the governor and the deputy list only records that they may open, and omit the title of a secret order', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const counts: number[][] = []
  for (const name of ['governor', 'deputy-governor']) {
    const client = await signedInClient(deps, nobody, name)
    const page: Part[] = (await client.getJson('/monday')).json().parts
    for (const {href} of page.flatMap(({items}) => items)) t.is((await client.get(href)).status, 200, `${name} ${href}`)
    t.is(page[0]?.count, (await client.getJson('/decisions')).json().total)
    counts.push(page.map(({count}) => count))
  }
  t.true(counts[0]?.slice(0, 3).every((count) => count > 0))
  const governor = await signedInClient(deps, nobody, 'governor')
  const [first] = (await governor.getJson('/decisions')).json().items
  const order = await deps.db.selectFrom('personnelOrder').select('id').executeTakeFirstOrThrow()
  const paper = {matter: orderApprovalKindName, subjectId: order.id, title: 'ไล่ออก'}
  await deps.db.updateTable('decision').set(paper).where('id', '=', first.id).execute()
  for (const secret of [0, 1]) {
    await deps.db.updateTable('personnelOrder').set({secret}).where('id', '=', order.id).execute()
    t.is((await governor.get('/monday/print')).text.includes('ไล่ออก'), secret === 0)
  }
})

test('the briefing lists the meetings to which the governor is invited this week, and hides the name of an inquiry committee', async (t) => {
  const {deps, secretary, nobody, unitId} = await setUpCommitteeWithMembers(t, {members: 0})
  const {accountId, cookie} = await createTestPerson(deps, {roles: ['governor'], unitId})
  async function committee(kind: string, name: string, sits = true) {
    const committeeId = await insertTestCommittee(deps, unitId, {kind, name})
    const chair = {committeeId, name: 'นายประธาน ที่ประชุม', capacity: 'chair', unitId}
    await seatTestMember(deps, nobody, chair, sits ? {accountId, cookie} : undefined)
    return async (day: number, startsAt: string, called = true) => {
      const meeting = await postAcceptedForm(t, secretary, '/meetings', {
        committeeId,
        heldOn: `${day}/1/2570`,
        startsAt,
        place: 'ห้อง',
      })
      if (called)
        await postAcceptedForm(t, secretary, `${meeting}/notice`, {letter: 'ว 1', sentOn: '5/1/2570', version: '1'})
      return meeting
    }
  }
  const ethics = await committee('ethics', 'จริยธรรม & $t(monday.none) {{time}}')
  await ethics(21, '13:30')
  await ethics(22, '09:00')
  await ethics(19, '09:00', false)
  await postAcceptedForm(t, secretary, `${await ethics(20, '09:00')}/cancellation`, {reason: 'ไม่มีเรื่อง', version: '2'})
  await (await committee('fact-finding', 'สืบสวนนายจำเลย'))(15, '09:30')
  await (await committee('audit', 'ของผู้อื่น', false))(18, '09:30')
  const governor = nobody.as(cookie)
  t.like((await governor.getJson('/monday')).json().parts[3], {
    count: 2,
    items: [
      {label: '09.30 น. การประชุม', note: '15 ม.ค. 2570'},
      {label: '13.30 น. ประชุม จริยธรรม & $t(monday.none) {{time}} ครั้งที่ 1/2570', note: '21 ม.ค. 2570'},
    ],
  })
  t.notRegex((await governor.get('/monday/print')).text, /จำเลย/)
})

test('the briefing lists a disciplinary case’s approval request without its title, on screen and in print', async (t) => {
  const {reported, chief, governor, deps} = await setUpSubcommitteeOffice(t)
  const docket = await reported()
  await docket.send('sent-to-committee', {to: 'province', words: 'เห็นควรไล่ออก'})
  const {id, version} =
    (await deps.db.selectFrom('decision').selectAll().where('state', '=', 'open').execute())[0] ?? {}
  await chief.postJson(`/decisions/${id}/signature`, {outcome: 'agree', version})
  t.regex((await governor.get('/decisions')).text, new RegExp(docket.reference))
  for (const page of ['/monday', '/monday/print']) {
    const {text} = await governor.get(page)
    t.deepEqual([text.includes('เรื่องลับ'), text.includes(docket.reference)], [true, false], page)
  }
})

test('on Monday morning each subscriber gets one email with the briefing’s counts and a link', async (t) => {
  const {deps, sorted, on, officer} = await setUpReferralOffice(t)
  const smtp = await startTestMailServer(t, deps)
  const {unitId} = await (await (await sorted()).sent()).row()
  const asks = await createTestPerson(deps, {roles: ['governor'], unitId})
  const other = await createTestPerson(deps, {roles: ['deputy-governor'], unitId})
  for (const [at, {accountId, cookie}] of [asks, other].entries()) {
    await setConfirmedEmail(deps, accountId, `g${at}@example.go.th`)
    t.is((await officer.as(cookie).post('/monday/mail', {monday: 'on'})).status, 303)
  }
  await officer.as(other.cookie).post('/monday/mail', {monday: 'off'})
  t.is((await officer.post('/monday/mail', {monday: 'on'})).status, 404)
  on('2027-03-01')
  t.regex((await officer.as(asks.cookie).get('/monday/print')).text, /เรื่องของศูนย์ดำรงธรรม: .*ดอนตาล/)
  async function at(day: string, instant: string, plans = true) {
    Object.assign(on(day), {now: () => instant})
    if (plans) await scheduleJob(deps.db, {kind: 'monday.mail', runAt: instant})
    await runJobs(deps)
    return (await smtp.deliver()).filter(({subject}) => subject?.startsWith('สรุปงาน'))
  }
  t.deepEqual(await at('2027-02-28', '2027-02-28T03:00:00.000Z'), [], 'Sunday')
  t.deepEqual(await at('2027-03-01', '2027-02-28T18:00:00.000Z'), [], 'at night')
  const got = await at('2027-03-01', '2027-03-01T00:00:01.000Z', false)
  t.deepEqual(
    got.map(({rcpt, links}) => [rcpt, links]),
    [['g0@example.go.th', ['https://mukda.example.go.th/monday']]],
  )
  const {parts} = (await (await clientForAccountId(deps, officer, asks.accountId)).getJson('/monday')).json()
  const {count} = parts.find(({part}: {part: string}) => part === 'late')
  t.true(count > 0 && got[0]?.text?.includes(`เกินกำหนด (${count})`))
  t.notRegex(got[0]?.text ?? '', /ดอนตาล|ถนน/)
  t.deepEqual(await at('2027-03-01', '2027-03-01T02:00:00.000Z'), [])
})

onceOf(test)('a kind of overdue work that does not fit lists its own records, not a page that has others too', (t) => {
  const text = {key: 'monday.title'}
  const lines = Array.from({length: 30}, (_, at) => ({text, note: text, href: `/findings/${at}`}))
  const named = {part: 'late', count: 30, list: 'monday.title', href: '/findings', lines} as const
  const counted = {...named, count: 2, href: '/cases', lines: [{text, note: text, href: '/cases', count: 2}]}
  const late = fitBriefingToPage([named, counted], translator('en')).find(({part}) => part === 'late')
  t.deepEqual(
    late?.lists.map(({count, records}) => [count, records.length]),
    [
      [30, 30],
      [2, 0],
    ],
  )
})
