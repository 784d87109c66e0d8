import test from 'ava'
import {extractErrorText, postAcceptedForm} from '../../support/modules/committee/meetings.ts'
import {runJobsOrFail, treasuryOfficeName} from '../../support/modules/performance/appraisals.ts'
import {recordedOrderInput} from '../../support/modules/personnel/hr-desk.ts'
import {salaryAmendmentsUrl, setUpSalaryAmendmentOffice} from '../../support/modules/salary/late-papers.ts'
import {
  energyOfficeName,
  readPageModel,
  setUpSalaryRoundOffice,
  submitWithOverrides,
} from '../../support/modules/salary/salary.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'

const approve = {outcome: 'approve', version: '1'}

test('changed source data blocks submitting, signing and issuing a round’s order, until one button updates the order', async (t) => {
  const {hr, governor, people, draft, ordered, sick, takeOver, ordersOf, save, text, salaryOf, deps} =
    await setUpSalaryAmendmentOffice(t)
  const {round, order, ofTreasury} = await draft('04')
  await sick(people.ตรี.id, '11/1/2570', '12/1/2570')
  t.is((await readPageModel(hr, order)).differences, null, 'two days change nothing that is printed')
  await ordered(people.เอก.id, 'salary', '1/2/2570', {toSalary: '28500'})
  t.regex(await text(`${order}/print`), /นายเอก ทดสอบ.* 28,000 .* 28,490 /)
  const refused = await submitWithOverrides(hr, `${order}/proposal`)
  t.is(refused.status, 409)
  t.regex(refused.text, /28,000 → 28,500.*28,490 → 28,990/)
  t.deepEqual(await listHtmlValidationErrors(refused.text), [])
  const first = await save(`${await takeOver(order)}/proposal`)
  t.is((await ordersOf(round))[0], ofTreasury, 'the other department keeps its draft')

  await sick(people.โท.id, '4/1/2570', '19/2/2570')
  t.is((await governor.post(`${first}/signature`, approve)).status, 409)
  t.regex(await text(first, governor), /นายโท ทดสอบ: วันลาที่นับ.? 0 → 3\d/)
  const second = await takeOver(first)
  t.regex(await text(second), /จำนวนเงินเปลี่ยนไปหลังจากบันทึกความเห็น/)
  await postAcceptedForm(t, governor, `${second}/signature`, approve)

  await ordered(people.เอก.id, 'salary', '1/3/2570', {toSalary: '28600'})
  t.is((await submitWithOverrides(hr, `${ofTreasury}/issue`)).status, 409)
  await postAcceptedForm(t, governor, `${await takeOver(ofTreasury)}/signature`, approve)
  await save(`${ofTreasury}/issue`)
  await runJobsOrFail(t, deps)
  t.deepEqual([await salaryOf(people.เอก.id), await salaryOf(people.โท.id)], [2_909_000, 2_934_000])
  t.deepEqual((await readPageModel(hr, salaryAmendmentsUrl)).items, [])
})

test('an order signed on paper is applied as signed, and a task asks for its amendment with arrears by month', async (t) => {
  const office = await setUpSalaryAmendmentOffice(t)
  const {deps, hr, people, draft, ordered, signOnPaper, save, text, salaryOf, amend, payerList} = office
  const {round, order, row} = await draft('04')
  const request = await save(`${order}/proposal`)
  await ordered(people.เอก.id, 'salary', '15/2/2570', {toSalary: '28500'})
  await signOnPaper(request)
  t.is((await hr.post(`${order}/update`, {})).status, 409, 'ink is not thrown away')
  await save(`${order}/issue`)
  await runJobsOrFail(t, deps)
  t.regex(await text(`${order}/print`), /นายเอก ทดสอบ.* 28,000 .* 28,490 /)
  t.is(await salaryOf(people.เอก.id), 2_849_000)
  t.regex(await text('/'), /ผลที่ต้องแก้ไข 1 รายการ/)
  t.deepEqual(await listHtmlValidationErrors((await hr.get(salaryAmendmentsUrl)).text), [])
  t.is((await hr.post(salaryAmendmentsUrl, {remark: 'ไม่เลือกใคร'})).status, 422)
  const amending = await amend()
  t.is(await salaryOf(people.เอก.id), 2_899_000)
  for (const path of [`${amending}/print`, `${(await row('เอก')).href}/print`]) {
    t.regex(await text(path), /ตกเบิก 4,000 บาท/)
    t.regex(await text(path), /ก\.พ\. \d+ ตกเบิก 250 บาท, มี\.ค\. \d+ ตกเบิก 500 บาท/)
  }
  const paid = (await payerList(`${round}/payer.xlsx`)).find((each) => each.ชื่อและนามสกุล === 'นายเอก ทดสอบ')
  t.like(paid, {เงินเดือนใหม่: 28_990, ตกเบิกตามคำสั่งเลื่อน: (28_490 - 28_500) * 8, ตกเบิกหรือเรียกคืนจากการแก้ไข: 4000})
  t.notRegex(await text('/'), /ผลที่ต้องแก้ไข/)
  t.notRegex(await text(`${amending}/print`, await office.as({roles: ['deputy-governor']})), /\d บาท|28,990/)
})

test('a manually drafted order whose source salary changed after signing needs confirmation to issue, and prints the signed salary', async (t) => {
  const {hr, governor, people, ordered, save, text} = await setUpSalaryAmendmentOffice(t)
  const head = {kind: 'salary', subject: 'ปรับเงินเดือน', effectiveOn: '1/6/2570'}
  const order = (await postAcceptedForm(t, hr, '/personnel/orders', head)).replace(/\?.*/, '')
  for (const {id} of [people.เอก, people.โท])
    await postAcceptedForm(t, hr, `${order}/lines`, {officialId: id, toSalary: '30000', unusualConfirmed: 'yes'})
  const request = await save(`${order}/proposal`)
  await postAcceptedForm(t, governor, `${request}/signature`, approve)
  await ordered(people.เอก.id, 'salary', '1/2/2570', {toSalary: '28500'})
  const refused = await submitWithOverrides(hr, `${order}/issue`)
  t.is(refused.status, 409)
  t.regex(refused.text, /name="asSigned"/)
  await save(`${order}/issue`, {asSigned: 'yes'})
  t.regex(await text(`${order}/print`), /28,000/)
  t.true((await hr.get('/')).text.includes(request))
})

test('a grievance upheld after October amends the April and October salary rounds in one approval request, and needs a funding source if it exceeds the budget', async (t) => {
  const {hr, official, draft, issue, save, text, salaryOf, takeOver, ordered} = await setUpSalaryAmendmentOffice(t)
  const april = await draft('04')
  await issue(april.order)
  await issue((await draft('10')).order)
  await ordered(official.id, 'salary', '1/2/2570', {toSalary: '29400'})
  const {items} = await readPageModel(hr, await april.poolOf(treasuryOfficeName))
  const path = `${items.find(({name}: {name: string}) => name.includes('วีระ')).href}/amendment`
  const ruling = {ownPercent: '6', remark: 'ร้องทุกข์ฟังขึ้น'}
  t.regex(extractErrorText((await submitWithOverrides(hr, path, ruling)).text), /เกินวงเงิน 543.90 บาท/)
  const drafted = await save(path, {...ruling, funding: 'กรมจัดสรรเพิ่ม'})
  await ordered(official.id, 'salary', '15/3/2570', {toSalary: '29500'})
  const order = await takeOver(drafted)
  await issue(order)
  t.is(await salaryOf(official.id), (29_500 + 2190 + 730) * 100)
  const request = (await readPageModel(hr, order)).facts.find(({href}: {href: string}) =>
    href?.startsWith('/decisions'),
  ).href
  t.regex(await text(request), /รวม 2 ฉบับ.*เกินวงเงิน 543.90 บาท \(ที่มาของเงิน: กรมจัดสรรเพิ่ม/)
  t.deepEqual((await readPageModel(hr, salaryAmendmentsUrl)).items, [])
})

test('each department gets its own salary order and payment list with totals, and one short memorandum submits all the orders', async (t) => {
  const {deps, hr, draft, save, text, signOnPaper, payerList, as} = await setUpSalaryAmendmentOffice(t)
  const {round, order, ofTreasury, row} = await draft('04')
  const chief = await as({roles: ['deputy-governor']})
  const request = await save(`${order}/proposal`)
  const folder = await text(`${request}/print`)
  t.regex(folder, /ให้เลื่อนเงินเดือน 7 ราย และไม่เลื่อนเงินเดือน 1 ราย ใช้เงินเลื่อนเดือนละ 3,570 บาท/)
  t.regex(folder, /มีวงเงิน 7,895.40 บาท ใช้ทั้งสิ้น 4,416.60 บาท.*10 พฤศจิกายน.*เห็นชอบ/)
  t.is(folder.match(/นายเอก ทดสอบ/g)?.length, 1)
  t.notRegex(await text(request, chief), /3,570|28,490/)
  await signOnPaper(request)
  await save(`${order}/issue`)
  await runJobsOrFail(t, deps)
  const paper = await text(`${ofTreasury}/print`)
  t.regex(paper, new RegExp(`สังกัด${treasuryOfficeName}.*รวม 2 ราย 50,940 .* 51,430`))
  t.notRegex(paper, /นายเอก|พลังงาน/)
  const {pools} = await readPageModel(hr, round)
  const list = await payerList(pools.find(({name}: {name: string}) => name === energyOfficeName).payerList)
  t.like(list.at(-1), {ชื่อและนามสกุล: 'รวม 6 ราย', ได้เลื่อน: 3080, ค่าตอบแทนพิเศษ: 846.6})
  t.is((await hr.get(`${round}/payer.xlsx?pool=other`)).status, 404)
  t.regex(await text(`${(await row('เอก')).href}/print`), /20 พฤศจิกายน.*เรียน.*ภายใน 30 วัน.*ได้รับหนังสือนี้แล้ว/)
})

test('a special pay order cites the salary increase order and cannot be issued before it, covers one half-year, and gets its own amending order', async (t) => {
  const {deps, hr, top, draft, save, text, signOnPaper, payerList, ordered, amend, ordersOf} =
    await setUpSalaryAmendmentOffice(t)
  const {round, order, special, row} = await draft('04')
  const paid = async () => (await payerList(`${round}/payer.xlsx`)).find((each) => /เพดาน/.test(each.ชื่อและนามสกุล))
  await signOnPaper(await save(`${order}/proposal`))
  t.regex(extractErrorText((await submitWithOverrides(hr, `${special}/issue`, {together: ''})).text), /ต้องออกคำสั่งเรื่อง/)
  await save(`${order}/issue`, {together: ''})
  await runJobsOrFail(t, deps)
  t.like(await paid(), {ค่าตอบแทนพิเศษ: 0, คำสั่งค่าตอบแทนพิเศษที่: 'ยังไม่ออกคำสั่ง'})
  t.regex(await text(`${(await row('เพดาน')).href}/print`), /ยังรอคำสั่ง/)
  await save(`${special}/issue`, {together: ''})
  t.like(await paid(), {ค่าตอบแทนพิเศษ: 846.6, คำสั่งค่าตอบแทนพิเศษที่: '2/2570'})
  t.regex(await text(`${special}/print`), /ตามผลในคำสั่งจังหวัดมุกดาหาร ที่ 1\/2570.*ถึงวันที่ 30 กันยายน/)
  await ordered(top.id, 'salary', '1/2/2570', {toSalary: '69000'})
  await amend()
  t.regex(await text(`${(await ordersOf(round)).at(-1)}/print`), /แก้ไขคำสั่งจังหวัดมุกดาหาร ที่ 2\/2570.*ตกเบิก 600 บาท/)
  t.like(await paid(), {ค่าตอบแทนพิเศษ: 946.6, คำสั่งค่าตอบแทนพิเศษที่: '4/2570'})
})

test('issuing a round’s order before the previous round is issued needs confirmation', async (t) => {
  const {hr, draft, save, signOnPaper, issue, takeOver} = await setUpSalaryAmendmentOffice(t)
  const april = await draft('04')
  const {order} = await draft('10')
  await signOnPaper(await save(`${order}/proposal`))
  const asked = await submitWithOverrides(hr, `${order}/issue`, {confirmed: 'none'})
  t.is(asked.status, 409)
  t.regex(asked.text, /ยังออกคำสั่งในระบบไม่ครบ/)
  await issue(await takeOver(april.order))
  await save(`${order}/issue`, {confirmed: 'none'})
})

test('a question that was confirmed when a round’s orders were drafted is asked at the signature only if it has changed', async (t) => {
  const {deps, hr, draft, save, signOnPaper} = await setUpSalaryAmendmentOffice(t)
  await draft('04')
  const {round} = await draft('10')
  await save(`${round}/reopening`, {reason: 'ร่างใหม่'})
  const asked = await submitWithOverrides(hr, `${round}/orders`, {confirmed: 'none'})
  t.is(asked.status, 409)
  t.regex(asked.text, /ยังออกคำสั่งในระบบไม่ครบ/)
  await save(`${round}/orders`, {confirmed: /name="confirmed" value="(\w+)"/.exec(asked.text)?.[1] ?? ''})
  const drafts = deps.db.selectFrom('personnelOrder').select('id').where('salaryRoundId', '=', round.slice(-26))
  const [first, second] = (await drafts.where('state', '=', 'draft').orderBy('id').execute()).map(
    ({id}) => `/personnel/orders/${id}`,
  )
  await signOnPaper(await save(`${first}/proposal`))
  await save(`${first}/issue`, {confirmed: 'none', together: ''})
  // The earlier round's orders are now issued, but one of its results needs amending.
  const earlierId = deps.db.selectFrom('salaryRound').select('id').where('effectiveOn', '=', '2027-04-01')
  await deps.db.updateTable('salaryRound').set({state: 'ordered'}).where('effectiveOn', '=', '2027-04-01').execute()
  await deps.db
    .updateTable('personnelOrder')
    .set({state: 'applied', issued: 1})
    .where('salaryRoundId', 'in', earlierId)
    .execute()
  await deps.db
    .updateTable('salaryLine')
    .set({toAmend: 1, state: 'ordered'})
    .where('roundId', 'in', earlierId)
    .execute()
  const changed = await submitWithOverrides(hr, `${second}/issue`, {confirmed: 'none'})
  t.is(changed.status, 409)
  t.regex(changed.text, /ยังมีผลการเลื่อนที่ต้องแก้ไข/)
})

test('a promotion entered after a transfer with a later date sets the official’s level both before and after the transfer, until the promotion is cancelled', async (t) => {
  const {deps, hr, id, people, ordered} = await setUpSalaryAmendmentOffice(t)
  const {id: officialId} = people.เอก
  const file = () => deps.db.selectFrom('official').selectAll().where('id', '=', officialId).executeTakeFirst()
  await ordered(officialId, 'relocate', '1/6/2570', {toUnitId: id(treasuryOfficeName), toSalary: '29000'})
  const order = await ordered(officialId, 'promote', '1/2/2570', {toPositionLevel: 'ชำนาญการพิเศษ', toSalary: '28000'})
  t.like(await file(), {unitId: id(treasuryOfficeName), positionLevel: 'ชำนาญการพิเศษ', salary: 2_900_000})
  const then = deps.db.selectFrom('officialPosting').selectAll().where('validFrom', '=', '2027-02-01')
  t.like(await then.execute(), [{unitId: id(energyOfficeName), positionLevel: 'ชำนาญการพิเศษ'}])
  const undo = {...recordedOrderInput, kind: 'cancel', correctsOrderId: order.split('/').at(-1) ?? ''}
  const cancelling = (await postAcceptedForm(t, hr, '/personnel/orders/recorded', undo)).replace(/\?.*/, '')
  await postAcceptedForm(t, hr, `${cancelling}/enforcement`, {version: '1'})
  await runJobsOrFail(t, deps)
  t.like(await file(), {unitId: id(treasuryOfficeName), positionLevel: 'ชำนาญการ', salary: 2_900_000})
})

test('an increase issued late does not override the salary of a promotion that was cancelled and reissued', async (t) => {
  const {people, ordered, cancel, draft, issue, salaryOf} = await setUpSalaryAmendmentOffice(t)
  const promotion = {toPositionLevel: 'ชำนาญการพิเศษ', toSalary: '32000'}
  await cancel(await ordered(people.เอก.id, 'promote', '1/5/2570', promotion))
  await ordered(people.เอก.id, 'promote', '1/6/2570', promotion)
  await issue((await draft('04')).order)
  t.is(await salaryOf(people.เอก.id), 3_200_000)
})

test('a backdated salary can be inserted before later salaries, but cannot replace one that an order set', async (t) => {
  const {deps, hr, people, draft, issue, salaryOf} = await setUpSalaryAmendmentOffice(t)
  await issue((await draft('04')).order)
  await issue((await draft('10')).order)
  const path = `/personnel/officials/${people.เอก.id}/correction`
  const change = (salarySince: string) =>
    submitWithOverrides(hr, path, {salary: '28500', salaryManner: 'change', salarySince, reason: 'คำสั่งมาช้า'})
  t.regex(extractErrorText((await change('1/4/2570')).text), /2\/2570/)
  t.is((await change('1/2/2570')).status, 303)
  await runJobsOrFail(t, deps)
  t.is(await salaryOf(people.เอก.id), 2_898_000)
  t.like((await readPageModel(hr, salaryAmendmentsUrl)).items, [
    {arrears: 'ตกเบิก 3,000 บาท'},
    {arrears: 'ตกเบิก 1,000 บาท'},
  ])
})

test('a draft salary order from an older release, which stored no snapshot of its figures, prints the amounts that it applies and detects changed source data', async (t) => {
  const {deps, hr, people, draft, ordered, text, takeOver, issue, salaryOf} = await setUpSalaryAmendmentOffice(t)
  const {order, ofTreasury} = await draft('04')
  await deps.db.updateTable('personnelOrder').set({terms: null}).execute()
  await deps.db.updateTable('personnelOrderLine').set({eve: null}).execute()
  await issue(ofTreasury)
  await ordered(people.เอก.id, 'salary', '1/2/2570', {toSalary: '28500'})
  t.regex(await text(`${order}/print`), /นายเอก ทดสอบ.* 28,000 .* 28,490 /)
  t.is((await submitWithOverrides(hr, `${order}/proposal`)).status, 409)
  await issue(await takeOver(order))
  t.is(await salaryOf(people.เอก.id), 2_899_000)
  t.deepEqual((await readPageModel(hr, salaryAmendmentsUrl)).items, [])
})

test('a promotion recorded late that quotes the pre-increase salary is amended without arrears', async (t) => {
  const {hr, people, draft, issue, ordered, amend, salaryOf} = await setUpSalaryAmendmentOffice(t)
  await issue((await draft('04')).order)
  await ordered(people.เอก.id, 'promote', '1/4/2570', {toPositionLevel: 'ชำนาญการพิเศษ', toSalary: '28000'})
  const what = ['แก้อัตราตั้งแต่ 1 เม.ย. 2570 จาก 28,000 เป็น 28,490 บาท']
  t.like((await readPageModel(hr, salaryAmendmentsUrl)).items, [{arrears: 'ตกเบิก 0 บาท', what}])
  await amend()
  t.is(await salaryOf(people.เอก.id), 2_849_000)
})

test('the paying office’s list states each amount once, counts arrears through the order’s month, and notes officials who have left', async (t) => {
  const {deps, people, draft, issue, ordered, amend, save, payerList} = await setUpSalaryAmendmentOffice(t)
  const {round, order} = await draft('04')
  const paid = async () => (await payerList(`${round}/payer.xlsx`)).find((each) => /เอก/.test(each.ชื่อและนามสกุล))
  await issue(order)
  await ordered(people.เอก.id, 'salary', '1/2/2570', {toSalary: '28500'})
  t.regex((await paid()).หมายเหตุ, /ต้องแก้ไข/)
  await amend()
  t.like(await paid(), {ตกเบิกหรือเรียกคืนจากการแก้ไข: 4000})
  await save(`${round}/payer`)
  await ordered(people.เอก.id, 'salary', '1/3/2570', {toSalary: '28600'})
  const id = (await amend())?.split('/').at(-1) ?? ''
  t.like(await paid(), {ตกเบิกตามคำสั่งเลื่อน: 0, ตกเบิกหรือเรียกคืนจากการแก้ไข: 800})
  await deps.db.updateTable('personnelOrder').set({orderedOn: '2028-01-10'}).where('id', '=', id).execute()
  t.like(await paid(), {ตกเบิกหรือเรียกคืนจากการแก้ไข: 1000})
  await ordered(people.เอก.id, 'resign', '16/9/2570', {})
  t.like(await paid(), {ตกเบิกหรือเรียกคืนจากการแก้ไข: 550})
  t.regex((await paid()).หมายเหตุ, /พ้นจากราชการตั้งแต่ 16 ก\.ย\./)
})

test('the arrears of an official who has since retired include their last day of service', async (t) => {
  const {deps, hr, people, draft, issue, ordered} = await setUpSalaryAmendmentOffice(t)
  await deps.db.updateTable('official').set({retiresOn: '2027-10-01'}).where('id', '=', people.เอก.id).execute()
  await issue((await draft('04')).order)
  await issue((await draft('10')).order)
  await ordered(people.เอก.id, 'salary', '1/2/2570', {toSalary: '28500'})
  t.like((await readPageModel(hr, salaryAmendmentsUrl)).items, [{arrears: 'ตกเบิก 3,000 บาท'}, {arrears: 'ตกเบิก 0 บาท'}])
})

test('an official omitted from an issued round gets the same percentage as their peers, in a separate order', async (t) => {
  const {hr, answered, settle, issue, somebody, score, save, salaryOf} = await setUpSalaryRoundOffice(t)
  const {round} = await answered()
  await issue((await settle(round))[0] ?? '')
  const {id} = await somebody(treasuryOfficeName, {firstName: 'ตกหล่น'})
  await score(['ตกหล่น ใจดี,90'])
  t.is((await readPageModel(hr, `${round}/changes`)).addedNames, 'นายตกหล่น ใจดี')
  await save(`${round}/reopening`, {reason: 'ตกหล่น'})
  await save(`${round}/changes`)
  t.regex(extractErrorText((await submitWithOverrides(hr, `${round}/orders`)).text), /โปรดระบุที่มาของเงิน/)
  await save(`${round}/orders`, {funding: 'กรมจัดสรรเพิ่ม'})
  await issue((await readPageModel(hr, round)).orders.at(-1).href)
  t.is(await salaryOf(id), 2_694_000)
})
