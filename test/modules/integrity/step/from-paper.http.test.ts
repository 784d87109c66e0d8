import test from 'ava'
import {translator} from '#core'
import {runJobs} from '#services/jobs'
import {listInvalidFields, setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'
import {setUpDisciplinaryInquiryOffice} from '../../../support/modules/integrity/inquiries.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {
  offenceInput,
  salaryDeductionInput,
  salaryReductionInput,
  setUpDisciplinaryDecisionOffice,
  suspensionInput,
} from '../../../support/services/disciplinary-decisions.ts'
import {enterExistingCase, signedScanUpload, testSignerName} from '../../../support/services/moving-in/case.ts'
import {setUpEmptyInstallation} from '../../../support/services/new-office.ts'

const dated = {onDay: '5/11/2569', letter: '2101/2569'}

test('a head of HR working alone can enter in January a case handled on paper since September, without causing a compliance breach', async (t) => {
  const {deps, as, start, addUnits} = await setUpEmptyInstallation(t, {today: '2027-01-25'})
  await start()
  const {named} = await addUnits()
  const official = async (firstName: string) => {
    await insertTestOfficial(deps, named('สำนักงานคลังจังหวัดยโสธร').id, {firstName})
    return `${firstName} ใจดี`
  }
  const hr = await as('hr-head', named('จังหวัดยโสธร').id)
  const {path, statuses, mend} = await enterExistingCase(hr, {
    accused: await official('ก้อง'),
    chair: await official('ขจร'),
    member: await official('คมสัน'),
    secretary: await official('จรัญ'),
  })
  t.deepEqual(statuses, [303, 303, 303, 303, 303])
  t.is((await mend()).status, 303)
  await runJobs(deps)
  const page = (await hr.getJson(path)).json()
  t.like(page, {state: 'inquiry', steps: [{onDay: '2026-09-21', paper: null, fromPaper: {signer: testSignerName}}]})
  t.notRegex(JSON.stringify([page.panels[0].model.lines, page.sections]), /"(breached|overdue|late)"/)
  t.regex((await hr.get(path)).text, /บันทึกจากเอกสารกระดาษเมื่อ/)
})

test('deadlines and the register use the date on the paper document, whose scan is encrypted', async (t) => {
  const {caseOf, order, deps, accused, officer, colleague} = await setUpDisciplinaryInquiryOffice(t)
  const {fromPaper, accusedIds, page, latest, take, reference} = await caseOf()
  t.is((await fromPaper('inquiry-ordered', {...order, ...dated, accused: accusedIds})).status, 303)
  const clock = async (list: string) =>
    (await page()).sections.main[0].model[list].find(({name}: {name: string}) => name === 'tellNacc')
  t.like(await clock('open'), {lastDay: '2026-12-05', state: 'overdue'})
  await take('order-served', {way: 'hand', onDay: '10/12/2569'})
  await fromPaper('nacc-told', {onDay: '20/11/2569', to: 'ป.ป.ช.'})
  t.like(await clock('past'), {state: 'met'})
  t.like(await deps.db.selectFrom('registerOutside').selectAll().execute(), [{year: 2569, takenOn: '2026-11-05'}])
  const [file] = (await latest('inquiry-ordered')).files
  t.truthy(file.sealed)
  t.deepEqual([(await officer.get(file.href)).status, (await accused.get(file.href)).status], [200, 404])
  t.like((await accused.getJson('/integrity/own')).json().matters[0].items, [{letter: '2101/2569', href: null}])
  const signed = deps.db.selectFrom('signature').select('doneOn').where('source', '<>', 'original')
  const entries = await signed.unionAll(deps.db.selectFrom('lateEntry').select('doneOn')).orderBy('doneOn').execute()
  t.deepEqual(
    entries.map(({doneOn}) => doneOn),
    ['2026-11-05', '2026-11-20', '2026-12-10'],
  )
  const list = await (await colleague('ตรวจ ภายใน', ['auditor'])).get('/recorded-later')
  t.notRegex(list.text, new RegExp(`${reference}|2101/|/integrity/steps`))
})

test('auditors see only how late a backdated step was recorded, and nothing if the docket concerns them', async (t) => {
  const {caseOf, order, colleague, deps} = await setUpDisciplinaryInquiryOffice(t)
  const auditor = await colleague('ตรวจ ภายใน', ['auditor'])
  const concerned = await colleague('ญาติ สนิท', ['auditor'])
  const {fromPaper, accusedIds} = await caseOf()
  await fromPaper('inquiry-ordered', {...order, ...dated, accused: accusedIds})
  await deps.db.updateTable('docketBar').set({officialId: concerned.officialId}).execute()
  const [{name, href, cells}] = (await auditor.getJson('/recorded-later')).json().items
  t.deepEqual([name, href, cells[3].text, cells[4].text], ['เรื่องลับ', null, '71', translator('th')('list.hiddenValue')])
  t.deepEqual((await concerned.getJson('/recorded-later')).json().items, [])
})

test('a step recorded from paper requires a valid date, number, signer and scan', async (t) => {
  const {caseOf, order, officer} = await setUpDisciplinaryInquiryOffice(t)
  const {address, accusedIds} = await caseOf()
  const form = `${address}/steps/new/inquiry-ordered`
  const {href} = (await officer.getJson(form)).json().otherForm
  const refused = async (fields: object) =>
    listInvalidFields(await officer.postJson(href, {...order, accused: accusedIds, ...fields})).sort()
  t.deepEqual(await refused({}), ['letter', 'onDay', 'scans', 'signer'])
  for (const onDay of ['1/11/2569', '1/1/2500', '1/1/2571'])
    t.deepEqual(await refused({...dated, signer: testSignerName, onDay}), ['onDay', 'scans'], onDay)
  t.deepEqual(await refused({...dated, signer: testSignerName, letter: '2101/2570'}), ['letter', 'scans'])
})

test('a decision in a case about the governor cannot be recorded from paper', async (t) => {
  const {caseOf, governor} = await setUpDisciplinaryInquiryOffice(t)
  const {fromPaper} = await caseOf(null, {against: governor.name})
  t.is((await fromPaper('grounds-decided', {...dated, grounds: 'none', words: 'ไม่มีมูล'})).status, 409)
})

test('an inquiry member stays on the committee if an objection was rejected on paper before the deadline but entered later', async (t) => {
  const {officer, caseOf, order, lawyer, night} = await setUpDisciplinaryInquiryOffice(t)
  const {fromPaper, accusedIds, take, keysOf, latest, opens, possible} = await caseOf()
  await fromPaper('inquiry-ordered', {...order, ...dated, accused: accusedIds})
  await take('order-served', {way: 'hand', onDay: '6/11/2569'})
  const [member = ''] = await keysOf(lawyer)
  await take('objection', {onDay: '9/11/2569', member, ground: 'quarrel', words: 'เคยวิวาท'})
  t.regex((await officer.get((await latest('objection')).paper)).text, /วันที่ได้รับแจ้ง.*ผู้ว่าราชการ.*ผู้ถูกคัดค้าน รับทราบ/s)
  t.true((await possible()).includes('objection-decided'))
  const decision = {objection: (await latest('objection')).id, outcome: 'refused', words: 'ฟังไม่ขึ้น', letter: '2200/2569'}
  t.is((await fromPaper('objection-decided', {...decision, onDay: '16/11/2569'})).status, 303)
  await night()
  t.deepEqual(await opens(lawyer), [true])
})

test('a penalty recorded from paper enters the personnel file with its own number, date and signer', async (t) => {
  const {minor, orders, notes, deps} = await setUpDisciplinaryDecisionOffice(t)
  await (await minor()).fromPaper('penalty-ordered', {...salaryDeductionInput, ...dated, onDay: '15/12/2569'})
  t.like(await orders(), [
    {
      number: '2101',
      numberYear: 2569,
      orderedOn: '2026-12-15',
      effectiveOn: '2026-12-01',
      signedByName: testSignerName,
    },
  ])
  t.is((await notes()).length, 1)
  t.deepEqual(await deps.db.selectFrom('registerNumber').select('id').execute(), [])
})

test('an official who was already suspended when registered can be dismissed on a resolution recorded from paper', async (t) => {
  const {begun, colleague, officer, file} = await setUpDisciplinaryDecisionOffice(t)
  const accused = await colleague('พัก อยู่ก่อน', [], {status: 'พักราชการ'})
  const {fromPaper, address} = await begun('serious', accused)
  const resolution = {onDay: '1/12/2569', letter: 'ครั้งที่ 4/2569', guilt: 'serious', penalty: 'ปลดออก'}
  const answers = [
    await fromPaper('suspended', {...suspensionInput, ...dated}),
    await fromPaper('manifest', {onDay: '9/11/2569', ground: 'confession', proof: 'หนังสือ', words: 'รับสารภาพ'}),
    await fromPaper('sent-to-committee', {onDay: '12/11/2569', to: 'province', decidedOutside: 'yes', words: 'ส่ง'}),
    await officer.upload(`${address}/steps/new/resolved`, resolution, {...signedScanUpload, field: 'files'}),
    await fromPaper('penalty-ordered', {...offenceInput, penalty: 'ปลดออก', onDay: '8/12/2569', letter: '2300/2569'}),
  ]
  t.deepEqual(
    answers.map(({status}) => status),
    [303, 303, 303, 303, 303],
  )
  t.not((await file(accused)).status, 'พักราชการ')
})

test('a receipt or step dated a year ago requires confirmation', async (t) => {
  const {docket, officer} = await setUpComplaintCaseOffice(t)
  const {address} = await docket({receivedOn: '2025-12-01'})
  const forms: Record<string, Record<string, string>> = {
    '/integrity/complaints/new': {
      channel: 'letter',
      receivedOn: '12/1/2569',
      title: 'ก',
      category: 'duty',
      what: 'ข',
      signed: 'no',
    },
    [`${address}/steps/new/note`]: {onDay: '12/1/2569', words: 'โทรนัด'},
  }
  for (const [path, fields] of Object.entries(forms)) {
    const send = ({text}: {text: string}) =>
      officer.post(path, {...fields, confirmed: /name="confirmed" value="(\w+)"/.exec(text)?.[1] ?? ''})
    const first = await send(await officer.get(path))
    t.deepEqual([first.status, (await send(first)).status], [409, 303], path)
  }
})

test('a case that is older than every compliance rule can be entered and displayed', async (t) => {
  const {docket, order, officer} = await setUpDisciplinaryInquiryOffice(t)
  const {fromPaper, accusedIds, address} = await docket({receivedOn: '1977-01-03'})
  const paper = {onDay: '4/1/2520', letter: '1/2520', words: 'ตามเอกสาร'}
  await fromPaper('screened', {...paper, marks: ['signed', 'identified', 'enough'], end: 'ours'})
  await fromPaper('grounds-decided', {...paper, grounds: 'serious'})
  t.is((await fromPaper('inquiry-ordered', {...order, ...paper, accused: accusedIds})).status, 303)
  t.is((await officer.get(address)).status, 200)
})

test('a salary reduction recorded from paper asks whether the personnel register already reflects it', async (t) => {
  const {minor, file, officer} = await setUpDisciplinaryDecisionOffice(t)
  const {fromPaper, page} = await minor()
  const record = async (fields: object) =>
    (await fromPaper('penalty-ordered', {...salaryReductionInput, ...dated, onDay: '15/12/2569', ...fields})).status
  for (const unclear of [{}, {inRegister: 'reduced'}, {inRegister: 'unreduced', salary: '29635'}])
    t.is(await record(unclear), 422)
  t.is(await record({inRegister: 'reduced', salary: '29635'}), 303)
  t.is((await file()).salary, 2_845_500)
  const [step] = (await page()).steps
  t.regex(JSON.stringify(step.facts), /1,180/)
  await officer.post(step.withdraw, {reason: 'ตอบผิด'})
  t.is((await file()).salary, 2_845_500)
  t.is(await record({inRegister: 'unreduced'}), 303)
  t.is((await file()).salary, 2_732_500)
})

for (const outcome of ['refused', 'upheld'])
  test(`an objection that was ${outcome} before the deadline can be entered even after the nightly job removed the inquiry member for lack of a decision`, async (t) => {
    const {caseOf, order, lawyer, night} = await setUpDisciplinaryInquiryOffice(t)
    const {fromPaper, accusedIds, take, keysOf, latest, opens, page} = await caseOf()
    await fromPaper('inquiry-ordered', {...order, ...dated, accused: accusedIds})
    await take('order-served', {way: 'hand', onDay: '6/11/2569'})
    const [member = ''] = await keysOf(lawyer)
    await take('objection', {onDay: '9/11/2569', member, ground: 'quarrel', words: 'เคยวิวาท'})
    await fromPaper('nacc-told', {onDay: '1/12/2569', to: 'ป.ป.ช.'})
    await night()
    const objection = (await latest('objection')).id
    await take('objection-answered', {objection, onDay: '12/11/2569', words: 'ไม่เคย'})
    const decision = {objection, outcome, words: 'ตามเอกสาร', letter: '2200/2569'}
    t.is((await fromPaper('objection-decided', {...decision, onDay: '16/11/2569'})).status, 303)
    await night()
    const steps: {kind: string; state: string}[] = (await page()).steps
    t.deepEqual(
      steps.flatMap(({kind, state}) => (kind === 'member-out' ? state : [])),
      ['withdrawn'],
    )
    t.deepEqual(await opens(lawyer), [outcome === 'refused'])
  })
