import test, {type ExecutionContext} from 'ava'
import type {Client} from '../../support/app.ts'
import {postAcceptedForm} from '../../support/modules/committee/meetings.ts'
import {openTestAppraisalRound, setUpAppraisalOffice} from '../../support/modules/performance/appraisals.ts'
import {recordedOrderInput} from '../../support/modules/personnel/hr-desk.ts'
import {postOfficialCorrection} from '../../support/modules/personnel/official-form.ts'
import {salaryAmendmentsUrl, setUpSalaryAmendmentOffice} from '../../support/modules/salary/late-papers.ts'
import {energyOfficeName, readPageModel, setUpSalaryRoundOffice} from '../../support/modules/salary/salary.ts'

const move = async (hr: Client, {id}: {id: string}, statusSince: string, status = 'รับราชการที่อื่น') =>
  (await postOfficialCorrection(hr, id, {status, statusManner: 'change', statusSince})).status

test('an official who moves out on the increase date still gets the increase, and the paying office’s list notes the move', async (t) => {
  const {people, ordered, draft, issue, payerList} = await setUpSalaryAmendmentOffice(t)
  await ordered(people.เอก.id, 'move-out', '1/4/2570', {otherOffice: 'สำนักงานพลังงานจังหวัดนครพนม'})
  const {round, order} = await draft('04')
  await issue(order)
  const row = (await payerList(`${round}/payer.xlsx`)).find((each) => each.ชื่อและนามสกุล.includes('เอก'))
  t.like(row, {เงินเดือนใหม่: 28_490})
  t.falsy(row.ตกเบิกตามคำสั่งเลื่อน)
  t.regex(row.หมายเหตุ, /ย้ายหรือโอนออกตั้งแต่/)
})

test('for a transferred official, the payroll date decides which budget pool applies, months served elsewhere count towards eligibility, and leave taken elsewhere is unknown', async (t) => {
  const {hr, deps, people, answered} = await setUpSalaryRoundOffice(t)
  await move(hr, people.เอก, '1/3/2570')
  await move(hr, people.โท, '1/10/2568')
  await move(hr, people.โท, '1/2/2570', 'ปฏิบัติราชการ')
  const {row} = await answered()
  t.is(await row('เอก'), undefined)
  const line = deps.db.selectFrom('salaryLine').select('recorded').where('officialId', '=', people.โท.id)
  const {recorded} = await line.executeTakeFirstOrThrow()
  t.like(JSON.parse(recorded), {monthsServed: 6, monthsSuspended: 0, leaveDays: null})
})

test('appraisal forms created after a move include officials who served in the province in the round’s last month', async (t) => {
  const office = await setUpAppraisalOffice(t, {today: '2027-04-05'})
  const {hr, deps, official, colleague} = office
  t.deepEqual([await move(hr, official, '1/4/2570'), await move(hr, colleague, '1/3/2570')], [303, 303])
  await openTestAppraisalRound(t, office)
  const forms = deps.db
    .selectFrom('appraisal')
    .select('officialId')
    .where('officialId', 'in', [official.id, colleague.id])
  t.deepEqual(await forms.execute(), [{officialId: official.id}])
})

test('when a move out of the province is entered after the salary round, the amending order describes a move and not an end of service', async (t) => {
  const {people, ordered, draft, issue, amend, text, salaryOf} = await setUpSalaryAmendmentOffice(t)
  await issue((await draft('10')).order)
  await ordered(people.เอก.id, 'move-out', '16/8/2570', {otherOffice: 'สำนักงานพลังงานจังหวัดนครพนม'})
  const pages = [await text(salaryAmendmentsUrl), await text(`${await amend()}/print`)]
  for (const page of pages) {
    t.regex(page, /ย้ายหรือโอน/)
    t.notRegex(page, /พ้นจากราชการ/)
  }
  t.is(await salaryOf(people.เอก.id), 2_800_000)
})

test('the Today page links to the form that submits a salary round’s orders, and to the next form once the orders are issued', async (t) => {
  const {hr, draft, issue} = await setUpSalaryAmendmentOffice(t)
  const {order} = await draft('10')
  t.regex((await hr.get('/')).text, /href="\/personnel\/orders\/\w+\/proposal"/)
  await issue(order)
  t.regex((await hr.get('/')).text, /href="\/personnel\/salary-rounds\/\w+\/notification"/)
})

test('a newcomer recorded after the salary round creates a task on the Today page until the move is cancelled', async (t) => {
  const {hr, id, people, ordered, cancel, draft, issue, text} = await setUpSalaryAmendmentOffice(t)
  await ordered(people.เอก.id, 'move-out', '1/1/2570', {otherOffice: 'นครพนม'})
  await issue((await draft('10')).order)
  const move = await ordered(people.เอก.id, 'move-in', '16/8/2570', {
    toUnitId: id(energyOfficeName),
    toPositionNumber: '55',
  })
  t.regex((await hr.get('/')).text, new RegExp(salaryAmendmentsUrl))
  t.regex(await text(salaryAmendmentsUrl), /เอก ทดสอบ.*ยังไม่มีชื่อในคำสั่ง/)
  await cancel(move)
  t.deepEqual((await readPageModel(hr, salaryAmendmentsUrl)).items, [])
  t.notRegex((await hr.get('/')).text, new RegExp(salaryAmendmentsUrl))
})

test('a resignation effective on 1 April excludes the official from the increase even before that date', async (t) => {
  const {hr, people, confirmTable, begin, save} = await setUpSalaryRoundOffice(t, '2027-03-20')
  async function resign({id}: {id: string}, effectiveOn: string, number: string) {
    const head = {...recordedOrderInput, kind: 'resign', effectiveOn, number}
    const order = (await postAcceptedForm(t, hr, '/personnel/orders/recorded', head)).replace(/\?.*/, '')
    await postAcceptedForm(t, hr, `${order}/lines`, {officialId: id})
    await postAcceptedForm(t, hr, `${order}/enforcement`, {version: '1'})
  }
  await resign(people.เอก, '1/4/2570', '1')
  await resign(people.โท, '2/4/2570', '2')
  await confirmTable()
  const {round, row} = await begin()
  await save(`${round}/conditions`, {postsDeclared: 'yes'})
  t.deepEqual([(await row('เอก')).verdict, (await row('โท')).verdict], ['left', 'unanswered'])
})

/**
 * Sets up an October salary order that has been sent to the paying office. Two backdated transfers are then recorded:
 * the official named เอก moves out of the province, and the official named โท moves in.
 */
async function lateMoves(t: ExecutionContext) {
  const office = await setUpSalaryAmendmentOffice(t)
  const {id, people, ordered, save} = office
  await ordered(people.โท.id, 'move-out', '1/1/2570', {otherOffice: 'นครพนม'})
  const {round, pool, order} = await office.draft('10')
  await office.issue(order)
  await save(`${round}/notification`, {sentToPayerOn: '20/11/2570'})
  await ordered(people.เอก.id, 'move-out', '16/8/2570', {otherOffice: 'นครพนม'})
  await ordered(people.โท.id, 'move-in', '16/8/2570', {toUnitId: id(energyOfficeName), toPositionNumber: '55'})
  const ofLeaver = await save(salaryAmendmentsUrl, {people: people.เอก.id})
  const {next} = (await readPageModel(office.hr, salaryAmendmentsUrl)).items.find(({name}: {name: string}) =>
    name.includes('โท'),
  )
  const ofNewcomer = await save(next.href, {score: '85', leaveDays: '0', unexcusedAbsenceDays: '0', remark: 'ย้ายมา'})
  const budgetIn = async (draft: string) =>
    (await office.text(`${draft}/print`)).match(/วงเงินของ\S+ (\S+) บาท ใช้ทั้งสิ้น (\S+) บาท/)?.slice(1)
  return {...office, round, pool, ofLeaver, ofNewcomer, budgetIn}
}

test('two draft salary amendments for one department each print the budget totals that result from both amendments', async (t) => {
  const {pool, ofLeaver, ofNewcomer, budgetIn, issue, text} = await lateMoves(t)
  const [budget, used] = (await budgetIn(ofNewcomer)) ?? []
  t.deepEqual(await budgetIn(ofLeaver), [budget, used])
  await issue(ofLeaver)
  t.regex(await text(pool), new RegExp(`วงเงิน${budget}ร้อยละ.*ใช้ไป${used}ร้อยละ`))
})

test('a draft amendment’s budget excludes another amendment once that one is discarded', async (t) => {
  const {ofLeaver, ofNewcomer, budgetIn, save} = await lateMoves(t)
  const before = await budgetIn(ofNewcomer)
  await save(`${ofLeaver}/discard`, {reason: 'รอหนังสือจากกรม'})
  t.notDeepEqual(await budgetIn(ofNewcomer), before)
})

test('the paying office’s list stops and reclaims the increase of an official who had moved out, and a newcomer’s first letter is not marked as a replacement', async (t) => {
  const {round, ofLeaver, issue, payerList, text} = await lateMoves(t)
  await issue(ofLeaver)
  const row = (await payerList(`${round}/payer.xlsx`)).find((each) => each.ชื่อและนามสกุล.includes('เอก'))
  t.regex(row.หมายเหตุ, /เดือนละ 490 บาท.*เรียกคืน/)
  t.notRegex(row.หมายเหตุ, /โปรดแจ้งเงินเดือนใหม่/)
  const letters = (await text(`${round}/letters/print`)).split('เรียน ')
  const isReplacement = (name: string) => letters.find((each) => each.startsWith(name))?.includes('ใช้แทนฉบับก่อน')
  t.deepEqual(['นายเอก', 'นายโท'].map(isReplacement), [true, false])
})
