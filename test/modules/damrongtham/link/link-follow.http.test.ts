import test from 'ava'
import * as fc from 'fast-check'
import {calculateReminderDueDate} from '#modules/damrongtham/link/rule-subject.ts'
import {closeUnit, mergeUnit} from '#modules/personnel/unit/unit.actions.ts'
import {runJobs} from '#services/jobs'
import {calculateOfficialReceiptDate} from '#services/portal/office-hours.ts'
import {addDays, buildHolidayCalendar, daysBetween} from '#thai'
import {referralLetterInput, setUpReferralOffice} from '../../../support/modules/damrongtham/links.ts'

const labels = {words: 'เป็นที่สาธารณประโยชน์'}

test('an agency’s answer is due 15 days after receipt, including holidays', async (t) => {
  const {contact, on, sorted} = await setUpReferralOffice(t)
  const saturdayNight = calculateOfficialReceiptDate('2027-01-09', '20:00', '16:30', buildHolidayCalendar([], [2027]))
  for (const [receivedOn, dueOn] of [
    ['2026-12-22', '2027-01-06'],
    [saturdayNight, '2027-01-26'],
    ['2027-03-01', '2027-03-16'],
  ] as const) {
    on(receivedOn)
    const link = await (await sorted({receivedOn})).sent()
    await link.act(contact, 'receipt')
    t.is((await link.row()).dueOn, dueOn)
  }
})

test('an unacknowledged referral counts as received after 7 days, and only a receipt recorded from paper sets a later date', async (t) => {
  const {deps, officer, contact, on, sorted} = await setUpReferralOffice(t)
  const one = await (await sorted()).sent()
  const other = await (await sorted()).sent()
  const overdue = async () => (await officer.getJson('/damrongtham/links?show=overdue')).json().items.length
  on('2027-02-06')
  t.is(await overdue(), 0)
  on('2027-02-07')
  t.is(await overdue(), 2)
  t.regex((await officer.get('/')).text, /id="overdue".*ติดตามเรื่องส่งต่อที่เกินกำหนด/s)
  await one.act(contact, 'receipt')
  await other.act(officer, 'receipt', {onDay: '1/2/2570'})
  t.deepEqual([(await one.row()).dueOn, (await other.row()).dueOn], ['2027-02-06', '2027-02-16'])
  await runJobs(deps)
  t.regex((await officer.get(one.address)).text, /ไม่ได้รายงานผลภายใน/)
  t.regex((await officer.get('/damrongtham/links')).text, /เกินกำหนด/)
})

test('an agency that does not answer a referral gets exactly one reminder on each of the three scheduled dates', async (t) => {
  const {contact, on, night, sorted} = await setUpReferralOffice(t)
  on('2027-01-11')
  const link = await (await sorted()).sent()
  for (const day of ['02-09', '02-10', '02-10', '02-24', '02-25', '03-03', '03-04', '06-01']) await night(`2027-${day}`)
  const {entries} = await link.page(contact)
  t.like(entries, [{onDay: '2027-03-04'}, {onDay: '2027-02-25'}, {onDay: '2027-02-10'}])
  t.is(entries.length, 3)
  t.regex((await contact.get(entries[0].letter)).text, /เร่งรัดการรายงานผล \(ครั้งที่ 3\)/)
  t.regex((await contact.get('/')).text, /ศูนย์ดำรงธรรมเตือน/)
  t.is((await contact.get(`${link.address}/reminders/4`)).status, 404)
})

test('reminders missed while the server was down are issued afterwards, and an agency’s progress report restarts the reminder schedule', async (t) => {
  const {contact, night, sorted} = await setUpReferralOffice(t)
  const link = await (await sorted()).sent()
  const answered = await (await sorted()).sent()
  await answered.act(contact, 'answer', labels)
  await night('2027-03-02')
  t.deepEqual([(await link.row()).reminders, (await answered.row()).reminders], [2, 0])
  await link.act(contact, 'progress', labels)
  await night('2027-03-31')
  t.is((await link.row()).reminders, 0)
  await night('2027-04-01')
  t.is((await link.page()).entries[0].what, 'เตือนครั้งที่ 3')
})

test('each reminder follows the previous one by its configured interval', async (t) => {
  const pauses = fc.array(fc.integer({min: 1, max: 90}), {minLength: 3, maxLength: 3})
  const holds = fc.property(fc.nat(3000), pauses, (offset, pauses) => {
    const from = addDays('2024-01-01', offset)
    const days = [from, ...pauses.map((_, input) => calculateReminderDueDate(from, input, pauses))]
    t.deepEqual(
      days.slice(1).map((day, at) => daysBetween(days[at] ?? '', day)),
      pauses,
    )
  })
  await fc.assert(holds, {numRuns: 30, seed: 30})
})

test('an agency that returns a referral can name the right agency, and the centre forwards it in one step', async (t) => {
  const {officer, contact, district, land, linkAt, sorted} = await setUpReferralOffice(t)
  const matter = await sorted({mayShare: 1})
  const link = await matter.sent()
  t.is((await link.send(contact, 'not-ours', {...labels, agencyId: district})).status, 422)
  await link.act(contact, 'not-ours', {...labels, agencyId: land})
  t.deepEqual(await matter.stands(), ['ours', null])
  t.notRegex((await contact.get(`${link.address}/print`)).text, /บัวลา/)
  t.true((await matter.page()).next.some(({name}: {name: string}) => name === 'on'))
  t.regex((await officer.get(`${link.address}/on`)).text, new RegExp(`value="${land}" selected`))
  const next = linkAt((await link.act(officer, 'on', {...referralLetterInput, agencyId: land})).location ?? '')
  t.is((await link.send(officer, 'on', {...referralLetterInput, outside: 'เทศบาล'})).status, 409)
  await next.sign()
  t.deepEqual(await matter.stands(), ['sent', land])
  t.is((await contact.get(next.address)).status, 404)
})

test('a petition referred to two agencies gets the status "checked" only when each referral has an accepted answer or has been ended', async (t) => {
  const {officer, district, land, sorted} = await setUpReferralOffice(t)
  const matter = await sorted()
  const one = await matter.sent()
  const other = await matter.sent({agencyId: land})
  await other.act(officer, 'answer', labels)
  t.is((await matter.stands())[0], 'answered')
  await other.act(officer, 'accepted')
  t.deepEqual(await matter.stands(), ['sent', district])
  await one.act(officer, 'ended', labels)
  t.deepEqual(await matter.stands(), ['checked', land])
})

test('withdrawing a petition ends its sent referrals and recalls its unsigned ones, and a reopened petition is handled by the centre again', async (t) => {
  const {officer, contact, district, land, night, sorted} = await setUpReferralOffice(t)
  const matter = await sorted()
  const sent = await matter.sent()
  const proposed = await matter.proposed({agencyId: land})
  await matter.put({state: 'closed', outcome: 'withdrawn'})
  await night('2027-06-01')
  t.like(await sent.page(contact), {
    state: 'ended',
    next: {length: 0},
    entries: {length: 1, 0: {kind: 'matter-withdrawn'}},
  })
  t.is((await proposed.paper()).state, 'recalled')
  t.deepEqual(await matter.stands(), ['closed', district])
  await matter.put({state: 'ours', outcome: null})
  await (await matter.proposed()).act(officer, 'ended', labels)
  t.is((await matter.stands())[0], 'ours')
})

test('merging a petition moves its referrals to the main petition, and ends a referral that would go to the same agency twice', async (t) => {
  const {district, land, sorted} = await setUpReferralOffice(t)
  const leading = await sorted()
  const joined = await sorted()
  await leading.sent()
  const twice = await joined.sent()
  const other = await joined.sent({agencyId: land})
  await joined.put({state: 'joined', joinedToId: leading.id})
  t.like([await twice.row(), await other.row()], [{state: 'ended'}, {state: 'sent', matterId: leading.id}])
  t.deepEqual([await leading.stands(), (await joined.stands())[0]], [['sent', land], 'joined'])
  await joined.put({state: 'ours', joinedToId: null})
  t.deepEqual(
    [await leading.stands(), await joined.stands()],
    [
      ['sent', district],
      ['sent', land],
    ],
  )
})

test('a referral letter’s content is hidden everywhere once its petition is handed over to HR', async (t) => {
  const {deps, officer, head, chief, governor, contact, land, sorted} = await setUpReferralOffice(t)
  const matter = await sorted()
  const link = await matter.sent()
  await link.act(contact, 'progress', labels)
  const draft = await matter.proposed({agencyId: land})
  await runJobs(deps)
  for (const path of [link.address, `${link.address}/print`, '/damrongtham/links?show=all'])
    t.regex((await contact.get(path)).text, /ถนน|สาธารณประโยชน์|ศดธ/, path)
  await matter.put({state: 'handed-over'})
  const papers = [(await link.paper()).id, (await draft.paper()).id].map((id) => `/decisions/${id}`)
  const lists = [
    '/',
    '/damrongtham/links?show=all',
    '/decisions/proposed',
    '/decisions/paper',
    '/decisions/signed',
    '/trail',
    '/compliance',
  ]
  for (const who of [officer, head, chief, governor, contact]) {
    for (const path of ['', '/print']) t.is((await who.get(link.address + path)).status, 404)
    for (const path of [...lists, ...papers]) t.notRegex((await who.get(path)).text, /ถนน|สาธารณประโยชน์|ศดธ/, path)
  }
})

test('open referrals move to a merged agency’s successor, and return to the centre if the agency is closed', async (t) => {
  const {as, named, bySystem, district, land, night, sorted} = await setUpReferralOffice(t)
  const heir = named('ที่ทำการปกครองอำเภอดงหลวง').id
  const one = await sorted()
  const other = await sorted()
  const moved = await one.sent()
  const back = await other.sent({agencyId: land})
  const {dueOn} = await moved.row()
  await bySystem((tx) => mergeUnit(tx, district, {intoId: heir, since: tx.today, version: 1}))
  await bySystem((tx) => closeUnit(tx, land, {since: tx.today, version: 1}))
  const successor = await as('centre-contact', heir)
  t.like(await moved.page(successor), {dueOn, entries: [{kind: 'moved'}]})
  t.deepEqual(
    [await one.stands(), await other.stands()],
    [
      ['sent', heir],
      ['ours', null],
    ],
  )
  t.like(await back.page(), {next: [{name: 'on'}]})
  await night('2027-02-14')
  t.regex((await successor.get(`${moved.address}/reminders/1`)).text, /นายอำเภอดงหลวง/)
  await moved.act(successor, 'answer', labels)
  t.is((await other.write()).status, 422)
})

test('redacting a third party in a matter also covers its referrals and answers', async (t) => {
  const {deps, head, contact, land, sorted} = await setUpReferralOffice(t)
  const matter = await sorted()
  const what = 'นายสมพร กั้นทาง <b>'
  const sent = await matter.sent({what})
  const draft = await matter.proposed({what, agencyId: land})
  await sent.act(contact, 'answer', {words: 'นายสมพร รื้อรั้วแล้ว'})
  t.is((await head.post(`${matter.address}/hiding`, {phrases: 'นายสมพร', reason: 'เจ้าตัวร้องขอ'})).status, 303)
  t.regex((await contact.get(`${sent.address}/print`)).text, /\[ปกปิด\] กั้นทาง &lt;b&gt;/)
  t.is((await draft.row()).state, 'returned')
  const tables = ['link', 'linkEntry', 'issuedPaper', 'decision', 'eventPayload'] as const
  const stored = await Promise.all(tables.map((table) => deps.db.selectFrom(table).selectAll().execute()))
  t.notRegex(JSON.stringify(stored), /สมพร/)
})
