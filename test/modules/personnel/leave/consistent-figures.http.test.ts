import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import {newId} from '#lib'
import {loadHalfYearLeave} from '#modules/personnel'
import {
  leavePath,
  leavesPath,
  leaveTotalsPath,
  leaveYearPath,
  officialLeavePath,
  officialLeaveTotalPath,
} from '#modules/personnel/leave/leave.ts'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {testRecordedByColumns} from '../../../support/modules/compliance/rule-subjects.ts'
import {moveOfficialToUnit, runJobsOrFail} from '../../../support/modules/performance/appraisals.ts'
import {insertTestLeave, setUpOfficeForLeaveTests} from '../../../support/modules/personnel/leave.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {readPageModel, setUpSalaryRoundOffice, submitWithOverrides} from '../../../support/modules/salary/salary.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {createTestPerson} from '../../../support/people.ts'

const winter = '2026-10-01'
const lastSummer = '2026-04-01'
const signed = {decidedOn: '30/10/2569', decidedByName: 'นางคลัง จังหวัด'}
const ask = `${leavesPath}/new`
const approve = {outcome: 'approve', version: '1'}

async function office(t: ExecutionContext, own?: Parameters<typeof setUpOfficeForLeaveTests>[1]) {
  const all = await setUpOfficeForLeaveTests(t, own)
  const {id} = all
  const hr = await all.as({roles: ['hr-head'], unitId: all.province})
  return {
    ...all,
    hr,
    paper: (kind: string, from: string, to: string, more = {}, who = id) =>
      hr.post(`${officialLeavePath(who)}/paper`, {kind, from, to, ...signed, ...more}),
    total: async (half: string, figures: Record<string, string>, who = id) =>
      t.is((await submitWithOverrides(hr, officialLeaveTotalPath(half, who), figures)).status, 303),
    year: (year = 2570, who = id) => readPageModel(hr, `${officialLeavePath(who)}?year=${year}`),
    merge: (kept: string, other: string) =>
      submitWithOverrides(hr, `/personnel/officials/${kept}/merger/${other}`, {reason: 'แฟ้มซ้ำ'}),
    typing: async (query: string) => (await hr.get(`${leavesPath}/count?official=${id}&kind=${query}`)).text,
  }
}

test('an official’s pay rise is blocked while their recorded leave exceeds the half-year total that their agency reported', async (t) => {
  const {deps, hr, people, answered, save} = await setUpSalaryRoundOffice(t)
  const {id} = people.เอก
  const total = officialLeaveTotalPath(winter, id)
  const {round, row} = await answered(() => save(total, {leaveDays: '5'}))
  t.like(await row('เอก'), {verdict: 'eligible'})
  await insertTestLeave(deps, id, ['sick', '2026-11-02', '2026-11-30'])
  await save(`${round}/changes`)
  const {verdict, href} = await row('เอก')
  t.is(verdict, 'unanswered')
  for (const path of [href, officialLeavePath(id), total]) {
    const {text} = await hr.get(path)
    t.regex(text, /วันลาที่นับ 1 ต.ค.[^<]*ส่งยอด 5 แต่ใบลารวมได้ 21/)
    t.deepEqual(await listHtmlValidationErrors(text), [])
  }
  t.like((await readPageModel(hr, leaveTotalsPath(winter))).notice.items, [{href: total}])
  await submitWithOverrides(hr, `${href}/answers`, {leaveDays: '5'})
  t.like(await row('เอก'), {verdict: 'unanswered'})
  await save(total, {leaveDays: '26'})
  await save(`${round}/changes`)
  t.like(await row('เอก'), {verdict: 'not-eligible'})
})

test('leave that is recorded later does not silently replace the 30 leave days that HR entered for an official’s pay rise', async (t) => {
  const {deps, people, answered, save} = await setUpSalaryRoundOffice(t)
  const {round, row} = await answered(() => deps.db.deleteFrom('leaveStatement').execute())
  const answers = `${(await row('เอก')).href}/answers`
  await save(answers, {leaveDays: '30', unexcusedAbsenceDays: '0'})
  await insertTestLeave(deps, people.เอก.id, ['sick', '2026-11-02', '2026-11-02'])
  await save(`${round}/changes`)
  t.like(await row('เอก'), {verdict: 'unanswered'})
  await save(answers, {leaveDays: ''})
  t.like(await row('เอก'), {verdict: 'eligible'})
})

test('merging personnel files counts identical leave once, keeps all totals, and is rejected while their leave data conflict', async (t) => {
  const {deps, treasury, id, hr, paper, total, year, merge} = await office(t)
  const other = await insertTestOfficial(deps, treasury)
  await paper('sick', '2/11/2569', '18/11/2569')
  const {location} = await paper('sick', '2/11/2569', '19/11/2569', {}, other)
  t.regex((await merge(id, other)).text, /ซ้อนกับใบลาในอีกแฟ้ม/)
  await submitWithOverrides(hr, `${location}/correction`, {to: '18/11/2569', why: 'พิมพ์ผิด'})
  await total(lastSummer, {lateTimes: '1'})
  await total(lastSummer, {lateTimes: '2', vacationLeft: '7'}, other)
  t.is((await merge(id, other)).status, 409)
  await total(lastSummer, {lateTimes: ''}, other)
  t.is((await merge(id, other)).status, 303)
  const {carried, balances, items} = await year()
  t.deepEqual([carried, balances[1].used, items.length], [7, 13, 2])
})

test('recording vacation leaves the sick days unknown, and an agency’s reported total is shown apart from days on leave forms', async (t) => {
  const {hr, paper, year, total, typing} = await office(t)
  await paper('vacation', '2/11/2569', '3/11/2569')
  t.like((await readPageModel(hr, leaveYearPath)).items[0], {vacation: 2, sick: null})
  t.like((await readPageModel(hr, leaveTotalsPath(winter))).items[0], {leaveDays: null})
  t.regex((await year()).tiles[1].note, /ยังไม่บันทึก/)
  await total(winter, {leaveDays: '58'})
  t.like((await readPageModel(hr, leaveYearPath)).items[0], {withoutForms: 58})
  t.regex(await typing('sick&from=2027-06-07'), /อีก 58 วัน/)
  const {location} = await paper('sick', '7/6/2570', '11/6/2570')
  t.like((await readPageModel(hr, location ?? '')).law[0], {outcome: 'undecided'})
})

test('unused vacation carries over from a year without leave once the agency declares that year’s records complete, even after a transfer', async (t) => {
  const {deps, id, named, hr, treasury, year} = await office(t, {enteredOn: '2020-10-01'})
  const senior = await insertTestOfficial(deps, treasury)
  for (const half of ['2025-10-01', lastSummer]) {
    t.like(await year(), {carried: null})
    await postAcceptedForm(t, hr, `${leaveTotalsPath(half)}/statement`, {unitId: treasury})
  }
  await moveOfficialToUnit(deps, id, named('กลุ่มงานปกครอง').id, '2027-01-04')
  t.like(await year(), {carried: 10})
  t.like((await year(2570, senior)).balances[0], {days: 20, isWhole: false})
})

test('taking vacation days that next year’s leave needs as carry-over requires confirmation, and rechecks next year’s leave for compliance', async (t) => {
  const {deps, hr, paper, total, typing} = await office(t)
  await total(lastSummer, {vacationLeft: '0'})
  await paper('vacation', '2/11/2569', '2/11/2569')
  const next = (await paper('vacation', '1/11/2570', '25/11/2570')).location ?? ''
  async function breaches() {
    await runJobsOrFail(t, deps)
    const rows = await deps.db
      .selectFrom('ruleResult')
      .select('subjectId')
      .where('subject', '=', 'leave')
      .where('outcome', '=', 'breached')
      .execute()
    return rows.map(({subjectId}) => leavePath(subjectId))
  }
  t.deepEqual(await breaches(), [])
  t.regex(await typing('vacation&from=2027-02-01&to=2027-02-11'), /2571 เหลือสิทธิลาพักผ่อน 10 วัน.*19 วัน/)
  t.regex((await paper('vacation', '1/2/2570', '11/2/2570', {confirmed: 'no'})).text, /วันลาพักผ่อนสะสมลดลง/)
  const {location} = await paper('vacation', '1/2/2570', '11/2/2570')
  t.deepEqual(await breaches(), [next])
  t.regex((await hr.get(next)).text, /เกินสิทธิ 10.*<details class="law-folded">.*law-met/s)
  await postAcceptedForm(t, hr, `${location}/mistake`, {wrong: 'leave', why: 'ผิดคน', version: '1'})
  t.deepEqual(await breaches(), [])
})

test('a reported vacation balance is overridden when the leave forms give a lower balance', async (t) => {
  const {paper, total, year} = await office(t, {enteredOn: '2025-10-01'})
  await total(lastSummer, {vacationLeft: '9'})
  await paper('vacation', '7/9/2569', '11/9/2569')
  const {carried, notice} = await year()
  t.is(carried, 5)
  t.regex(notice.items[0].text, /9 วัน.*5 วัน/)
})

test('maternity and paternity limits apply per birth, however many leave forms cover it', async (t) => {
  const {paper} = await office(t)
  t.is((await paper('paternity', '16/11/2569', '27/11/2569', {birthOn: '1/11/2569', signedAs: 'head'})).status, 303)
  for (const birthOn of ['1/11/2569', '31/10/2569'])
    t.regex(
      (await paper('paternity', '2/11/2569', '13/11/2569', {birthOn, confirmed: 'no', signedAs: 'head'})).text,
      /20 วันทำการ เกิน 15/,
    )
  t.is((await paper('paternity', '2/11/2569', '6/11/2569', {birthOn: '1/11/2569', signedAs: 'head'})).status, 303)
  t.is((await paper('paternity', '1/11/2570', '12/11/2570', {birthOn: '1/11/2570', signedAs: 'head'})).status, 303)
  await paper('maternity', '1/1/2570', '1/3/2570')
  t.regex((await paper('maternity', '1/5/2570', '31/5/2570', {confirmed: 'no'})).text, /91 วัน เกิน 90/)
  t.is((await paper('maternity', '1/5/2570', '30/5/2570')).status, 303)
})

test('leave after leaving the service or retiring is neither recorded nor approved', async (t) => {
  const {deps, id, head, paper} = await office(t, {birthDate: '1967-05-01'})
  t.regex((await paper('sick', '30/9/2570', '1/10/2570')).text, /พ้นจากราชการตั้งแต่ 1 ต.ค./)
  const waiting = leavePath(
    await insertTestLeave(deps, id, ['vacation', '2027-03-01', '2027-03-02'], {state: 'waiting'}),
  )
  const left = {officialId: id, status: 'พ้นจากราชการ', validFrom: '2027-02-02', pending: 1} as const
  await deps.db
    .insertInto('officialStatus')
    .values({id: newId(), ...left, recordedAt: deps.clock.now(), supersededAt: null})
    .execute()
  t.is((await paper('sick', '1/2/2570', '2/2/2570')).status, 422)
  t.is((await paper('sick', '1/2/2570', '1/2/2570')).status, 303)
  t.is((await head.post(`${waiting}/decision`, approve)).status, 422)
  await postAcceptedForm(t, head, `${waiting}/decision`, {...approve, outcome: 'refuse', remark: 'ลาออกแล้ว'})
})

test('after a transfer, a leave form still prints as signed, and earlier leave signed by the former head can be recorded', async (t) => {
  const {deps, id, hr, named, paper} = await office(t)
  const {location} = await paper('vacation', '1/12/2569', '2/12/2569')
  const before = await readPageModel(hr, `${location}/print`)
  t.deepEqual(before.deciderPost, [before.to])
  await moveOfficialToUnit(deps, id, named('กลุ่มงานปกครอง').id, '2027-01-04')
  t.deepEqual(await readPageModel(hr, `${location}/print`), before)
  t.is((await paper('sick', '28/10/2569', '29/10/2569')).status, 303)
})

test('an official acting for the head in all matters can decide leave, only within that office and the acting period', async (t) => {
  const {deps, self, treasury, province, named} = await office(t)
  const at = await postAcceptedForm(t, self, ask, {kind: 'vacation', from: '1/2/2570'})
  async function acting(unitId: string, more = {}) {
    const {cookie, accountId} = await createTestPerson(deps, {})
    const order = {orderNumber: '1/2570', orderedOn: '2027-01-04', fromDay: '2027-01-04', position: 'นักวิชาการคลัง'}
    const place = {accountId, unitId, agencies: JSON.stringify([unitId]), awaitsSecond: 0, version: 1}
    await deps.db
      .insertInto('mandate')
      .values({
        id: newId(),
        kind: 'acting-for',
        office: 'unit-head',
        ...order,
        ...place,
        ...testRecordedByColumns,
        ...more,
      })
      .execute()
    return self.as(cookie)
  }
  for (const other of [
    await acting(treasury, {toDay: '2027-01-08'}),
    await acting(treasury, {matters: '["annual-audit-plan"]'}),
    await acting(named('กลุ่มงานปกครอง').id),
    await acting(province),
  ])
    t.is((await other.post(`${at}/decision`, approve)).status, 404)
  const client = await acting(treasury)
  t.regex((await client.get('/')).text, /พิจารณาใบลาหรือบันทึกผลการพิจารณา/)
  await postAcceptedForm(t, client, `${at}/decision`, approve)
  t.regex((await self.get(`${at}/print`)).text, /นักวิชาการคลัง รักษาราชการแทน<br>หัวหน้า/)
})

test('a rejected leave request stays on the official’s Today page until they open it', async (t) => {
  const {self, head} = await office(t)
  const at = await postAcceptedForm(t, self, ask, {kind: 'vacation', from: '1/2/2570'})
  await postAcceptedForm(t, head, `${at}/decision`, {...approve, outcome: 'refuse', remark: 'งานเร่ง'})
  await head.get(at)
  t.regex((await self.get('/')).text, /ใบลาของท่านไม่ได้รับอนุญาต/)
  t.regex((await self.get(at)).text, /งานเร่ง/)
  t.notRegex((await self.get('/')).text, /ใบลาของท่านไม่ได้รับอนุญาต/)
})

test('approved sick leave splits a vacation, and withdrawing the sick leave restores the vacation', async (t) => {
  const {self, head, hr, paper, year} = await office(t)
  const vacation = (await paper('vacation', '11/1/2570', '22/1/2570')).location ?? ''
  const used = async () => (await year()).balances[0].used
  const days = {from: '14/1/2570', startsAtNoon: 'yes', to: '18/1/2570', reason: 'ไข้'}
  t.is((await self.post(ask, {kind: 'personal', ...days})).status, 422)
  const sick = await postAcceptedForm(t, self, ask, {kind: 'sick', ...days})
  t.is(await used(), 10)
  await postAcceptedForm(t, head, `${sick}/decision`, approve)
  t.is(await used(), 7.5)
  t.regex((await readPageModel(self, vacation)).lead, /11 ม.ค. 2570 – เช้า 14 ม.ค. 2570, 19 ม.ค. 2570 – 22 .* 7.5 วัน/)
  t.like((await readPageModel(head, leavesPath)).others.away, [{href: sick}])
  await postAcceptedForm(t, hr, `${sick}/mistake`, {wrong: 'leave', why: 'ผิดคน', version: '2'})
  t.is(await used(), 10)
})

test('the live day count on the leave form warns of unpaid days', async (t) => {
  const {typing} = await office(t, {personnelType: 'พนักงานราชการ'})
  t.regex(await typing('paternity&from=2027-02-01&to=2027-02-05&birthOn=2027-01-04'), /ระหว่างลา 2 วัน ตั้งแต่ 4 ก.พ./)
  t.regex(await typing('personal&from=2027-02-01&to=2027-02-16'), /ไม่ได้รับเงินระหว่างลา 2 วันทำการ/)
  t.notRegex(await typing('personal&from=2027-02-01&to=2027-02-12'), /ไม่ได้รับเงิน/)
})

test('balances and carry-over do not depend on the order of recording, or on whether two files were merged', async (t) => {
  const {deps, treasury, paper, total, year, merge} = await office(t)
  const weekday = fc.integer({min: 2, max: 6})
  const span = fc.tuple(weekday, weekday).map((days) => ({from: Math.min(...days), to: Math.max(...days)}))
  const cases = fc.record({
    ...{vacation: span, sick: span, sent: fc.nat(6), left: fc.nat(24)},
    order: fc.shuffledSubarray([0, 1, 2, 3, 4], {minLength: 5}),
    files: fc.array(fc.subarray([0, 1], {minLength: 1}), {minLength: 4, maxLength: 4}),
  })
  const property = fc.property(cases, async ({vacation, sick, sent, left, order, files}) => {
    const id = await insertTestOfficial(deps, treasury)
    let other = await insertTestOfficial(deps, treasury)
    const form =
      (kind: string, {from, to}: typeof sick) =>
      (who: string) =>
        paper(kind, `${from}/11/2569`, `${to}/11/2569`, {}, who)
    const papers = [
      form('vacation', vacation),
      form('sick', sick),
      (who: string) => total(winter, {leaveDays: `${sent}`}, who),
      (who: string) => total(lastSummer, {vacationLeft: `${left}`}, who),
    ]
    for (const step of order) {
      for (const file of files[step] ?? []) await papers[step]?.(file ? other : id)
      if (step < papers.length) continue
      t.is((await merge(id, other)).status, 303)
      other = id
    }
    const ill = sick.to - sick.from + 1
    const used = [2, 3, 4, 5, 6].filter(
      (day) => vacation.from <= day && day <= vacation.to && (day < sick.from || day > sick.to),
    ).length
    const days = 10 + Math.min(left, 20)
    const page = await year(2570, id)
    t.like(page, {balances: [{days, used}, {used: ill}], halfYears: [{figures: {leaveDays: sent < ill ? null : sent}}]})
    t.is((await year(2571, id)).carried, Math.min(days - used, 20))
    const forRound = await loadHalfYearLeave(deps.db, [{id, unitId: treasury}], {from: winter, to: '2027-03-31'})
    t.deepEqual(forRound.get(id), page.halfYears[0].figures)
  })
  await fc.assert(property, {seed: 2570, numRuns: 12, endOnFailure: true})
})
