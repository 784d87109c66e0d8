import test, {type ExecutionContext} from 'ava'
import {leavePath, leaveTotalsPath, officialLeavePath, officialLeaveTotalPath} from '#modules/personnel/leave/leave.ts'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {moveOfficialToUnit} from '../../../support/modules/performance/appraisals.ts'
import {insertTestLeave, setUpOfficeForLeaveTests} from '../../../support/modules/personnel/leave.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {
  energyOfficeName,
  readPageModel,
  setUpSalaryRoundOffice,
  submitWithOverrides,
} from '../../../support/modules/salary/salary.ts'
import {uploadAndPreview} from '../../../support/services/sent-tables.ts'

const winter = '2026-10-01'
const lastSummer = '2026-04-01'
const importOf = (half = winter) => `${leaveTotalsPath(half)}/import`
const statementOf = (half = winter) => `${leaveTotalsPath(half)}/statement`

async function office(t: ExecutionContext) {
  const all = await setUpOfficeForLeaveTests(t, {enteredOn: '2020-10-01'})
  const {id, clerk} = all
  const year = () => readPageModel(clerk, officialLeavePath(id))
  const signed = {decidedOn: '30/10/2569', decidedByName: 'นางคลัง จังหวัด'}
  return {
    ...all,
    year,
    figures: async () => (await year()).halfYears[0].figures,
    total: async (typed: Record<string, string>, half = winter) =>
      t.is((await submitWithOverrides(clerk, officialLeaveTotalPath(half, id), typed)).status, 303),
    paper: (kind: string, from: string) =>
      postAcceptedForm(t, clerk, `${officialLeavePath(id)}/paper`, {kind, from, ...signed}),
  }
}

test('a clerk’s declaration that leave records are complete applies to the clerk’s own leave only after a second person also declares it', async (t) => {
  const {deps, as, clerk, treasury: unitId} = await office(t)
  const id = await insertTestOfficial(deps, unitId, {firstName: 'อารี'})
  const figures = async () => (await readPageModel(clerk, officialLeavePath(id))).halfYears[0].figures
  for (const who of [{officialId: id}, {name: 'นายอารี ใจดี'}]) {
    const maker = await as({roles: ['agency-hr-clerk'], ...who})
    await postAcceptedForm(t, maker, statementOf(), {unitId})
    t.is((await maker.post(statementOf(), {unitId})).status, 422)
    t.like(await figures(), {leaveDays: null, unexcusedDays: null})
    t.regex((await readPageModel(maker, leaveTotalsPath(winter))).complete, /ยกเว้น.*อารี/)
    await postAcceptedForm(t, clerk, statementOf(), {unitId})
    t.like(await figures(), {leaveDays: 0, unexcusedDays: 0})
    await postAcceptedForm(t, clerk, statementOf(), {unitId, withdraw: 'yes'})
  }
})

test('a clerk who declared the agency’s leave records complete must still have their own leave days entered for a pay rise', async (t) => {
  const {as, id, answered, save} = await setUpSalaryRoundOffice(t)
  const unitId = id(energyOfficeName)
  const maker = await as({roles: ['agency-hr-clerk'], unitId, name: 'เอก ทดสอบ'})
  const {row} = await answered(async () => {
    await postAcceptedForm(t, maker, statementOf(), {unitId, withdraw: 'yes'})
    await postAcceptedForm(t, maker, statementOf(), {unitId})
  })
  t.like([await row('เอก'), await row('โท')], [{verdict: 'unanswered'}, {verdict: 'eligible'}])
  await save(`${(await row('เอก')).href}/answers`, {leaveDays: '30'})
  t.like(await row('เอก'), {verdict: 'not-eligible'})
})

test('in a leave totals import, an empty cell keeps the stored figure, and the preview shows the old and new value of each replaced figure', async (t) => {
  const {clerk, total, figures} = await office(t)
  await total({leaveDays: '26', lateTimes: '1'})
  const preview = await uploadAndPreview(clerk, importOf(), ['ชื่อ-สกุล,ลาป่วย,ลากิจ,มาสาย', 'สมชาย ใจดี,,,2'])
  await preview.confirm()
  t.like(await figures(), {leaveDays: 26, lateTimes: 2})
  t.regex(preview.html, /มาสาย 1 → 2/)
})

test('the totals preview states the half-year, the effect on omitted officials, and any implausible totals', async (t) => {
  const {clerk, paper} = await office(t)
  await paper('sick', '2/11/2569')
  const html = async (days: number) =>
    (await uploadAndPreview(clerk, importOf(), ['ชื่อ-สกุล,ลาป่วยและลากิจ', `สมชาย ใจดี,${days}`])).html
  t.regex(await html(1), /1 ต.ค. 2569 – 31 มี.ค. 2570.*จะมียอดเป็น 0/)
  t.notRegex(await html(1), /แต่ใบลารวมได้|มากกว่าวันทำการ/)
  t.regex(await html(0), /ส่งยอด 0 แต่ใบลารวมได้ 1/)
  t.regex(await html(180), /180 วัน ซึ่งมากกว่าวันทำการ/)
})

test('leave recorded after an agency reported its total blocks the pay rise if the sum could exceed the limit, until the total is saved again', async (t) => {
  const {deps, hr, people, answered, save} = await setUpSalaryRoundOffice(t)
  const {id} = people.เอก
  const total = officialLeaveTotalPath(winter, id)
  await insertTestLeave(deps, id, ['sick', '2026-11-02', '2026-11-06'])
  const {round, row} = await answered(() => save(total, {leaveDays: '20'}))
  async function verdict() {
    await submitWithOverrides(hr, `${round}/changes`)
    return (await row('เอก')).verdict
  }
  await insertTestLeave(deps, id, ['sick', '2026-11-09', '2026-11-11'])
  t.is(await verdict(), 'eligible')
  await insertTestLeave(deps, id, ['sick', '2026-11-16', '2026-11-16'])
  await (await uploadAndPreview(hr, importOf(), ['ชื่อ-สกุล,มาสาย', 'เอก ทดสอบ,1'])).confirm()
  t.is(await verdict(), 'unanswered')
  for (const path of [total, (await row('เอก')).href])
    t.regex((await hr.get(path)).text, /ยอด 20 แล้ว มียอดตามใบลาเพิ่มอีก 4/)
  t.regex((await uploadAndPreview(hr, importOf(), ['ชื่อ-สกุล,ลาป่วยและลากิจ', 'เอก ทดสอบ,20'])).html, /บันทึกภายหลัง \(4\)/)
  await save(total)
  t.is(await verdict(), 'eligible')
})

test('a reported leave total with only the number of days or of absences leaves the other number unknown, even if records are declared complete', async (t) => {
  const {clerk, treasury, total, figures} = await office(t)
  await postAcceptedForm(t, clerk, statementOf(), {unitId: treasury})
  await total({leaveDays: '0'})
  t.like(await figures(), {leaveTimes: 0})
  await total({leaveDays: '12'})
  t.like(await figures(), {leaveTimes: null})
  await total({leaveDays: '', leaveTimes: '3'})
  t.like(await figures(), {leaveDays: null})
})

test('vacation days in an agency’s half-year report reduce the days carried over, and a report that omits them makes the carry-over unknown', async (t) => {
  const {clerk, treasury, total, year} = await office(t)
  for (const half of ['2025-10-01', lastSummer]) await postAcceptedForm(t, clerk, statementOf(half), {unitId: treasury})
  await total({vacationLeft: '0'}, '2025-04-01')
  await total({leaveDays: '0'}, lastSummer)
  t.like(await year(), {carried: 10})
  await total({leaveDays: '2'}, lastSummer)
  t.like(await year(), {carried: null})
  await (
    await uploadAndPreview(clerk, importOf(lastSummer), ['ชื่อ-สกุล,ลาป่วย,ลากิจ,ลาพักผ่อน', 'สมชาย ใจดี,0,0,7'])
  ).confirm()
  t.like(await year(), {carried: 3})
  await total({vacationDays: '4'})
  t.like((await year()).balances[0], {used: 4, left: 9})
})

test('the printout of a decided leave request does not change when earlier leave or carried-over days are recorded afterwards', async (t) => {
  const {deps, id, clerk, head, paper, total} = await office(t)
  const sick = leavePath(await insertTestLeave(deps, id, ['sick', '2026-12-02', '2026-12-02'], {state: 'waiting'}))
  await postAcceptedForm(t, head, `${sick}/decision`, {outcome: 'approve', version: '1'})
  const ofEarlierRelease = await insertTestLeave(deps, id, ['sick', '2026-12-15', '2026-12-15'], {
    decidedOn: '2026-10-30',
  })
  const forms = [sick, await paper('vacation', '1/12/2569'), leavePath(ofEarlierRelease)]
  const prints = () => Array.fromAsync(forms, (at) => readPageModel(clerk, `${at}/print`))
  const before = await prints()
  await paper('sick', '2/11/2569')
  await paper('vacation', '3/11/2569')
  await total({vacationLeft: '5'}, lastSummer)
  await deps.db
    .updateTable('officialLeave')
    .set({recordedAt: '2027-01-15T02:00:00.000Z'})
    .where('toDay', '<', '2026-12-01')
    .execute()
  t.deepEqual(await prints(), before)
  await submitWithOverrides(clerk, `${sick}/correction`, {to: '3/12/2569', why: 'พิมพ์ผิด'})
  t.like((await prints())[0].rows[0], {was: 0, now: 2})
  t.like(await readPageModel(clerk, `${await paper('vacation', '8/12/2569')}/print`), {
    vacation: {carried: '5'},
    rows: [{was: 2}],
  })
})

test('an agency can send totals for an official who has since moved, but only for a half-year spent in that agency', async (t) => {
  const {deps, id, clerk, named} = await office(t)
  const other = named('กลุ่มงานปกครอง').id
  await insertTestOfficial(deps, other, {firstName: 'อารี'})
  await moveOfficialToUnit(deps, id, other, '2026-10-05')
  const lines = ['ชื่อ-สกุล,มาสาย', 'สมชาย ใจดี,2', 'อารี ใจดี,2']
  t.like(await uploadAndPreview(clerk, importOf(lastSummer), lines), {taken: 1, rows: {unmatched: [3]}})
  t.like(await uploadAndPreview(clerk, importOf(), lines), {taken: 0})
})
