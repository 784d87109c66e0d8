import test, {type ExecutionContext} from 'ava'
import {destroyDockets} from '#modules/integrity/disposal/disposable.store.ts'
import {runJobs} from '#services/jobs'
import type {Client} from '../../../support/app.ts'
import {setUpSubcommitteeOffice} from '../../../support/modules/committee/subcommittee.ts'
import {
  docketCorrectionReason,
  postDocketCorrection,
  previewDocketCorrection,
  readPrefilledFields,
} from '../../../support/modules/integrity/docket-corrections.ts'
import {listInvalidFields, setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'
import {chargeInput, setUpDisciplinaryInquiryOffice} from '../../../support/modules/integrity/inquiries.ts'
import {
  appealRulingInput,
  offenceInput,
  salaryDeductionInput,
  salaryReductionInput,
  setUpDisciplinaryDecisionOffice,
  suspensionInput,
} from '../../../support/services/disciplinary-decisions.ts'
import {signedScanUpload} from '../../../support/services/moving-in/case.ts'

const ownMatter = async (accused: Client) => (await accused.getJson('/integrity/own')).json().matters[0]
const dated = {onDay: '15/12/2569', letter: '2101/2569'}

/** An inquiry that was ordered on paper, up to its first meeting. */
async function underWay(t: ExecutionContext) {
  const office = await setUpDisciplinaryInquiryOffice(t)
  const docket = await office.caseOf()
  await docket.fromPaper('inquiry-ordered', {...office.order, ...dated, accused: docket.accusedIds})
  await docket.take('chair-informed', {onDay: '17/12/2569'})
  await docket.take('meeting', {...(await docket.meeting('first')), onDay: '21/12/2569'})
  return {...office, ...docket}
}

test('correcting a receipt date from 2569 to 2570 first previews the changed deadlines', async (t) => {
  const {docket, officer} = await setUpComplaintCaseOffice(t)
  const {address, take, page} = await docket({receivedOn: '2026-01-11'})
  await take('told', {what: 'receipt', onDay: '13/1/2570'})
  const path = `${address}/correction`
  for (const receivedOn of ['14/1/2570', '11/1/2571', 'เมื่อวาน'])
    t.deepEqual(listInvalidFields(await postDocketCorrection(officer, path, {receivedOn})), ['receivedOn'])
  const {questions, confirm} = await previewDocketCorrection(officer, path, {receivedOn: '11/1/2570'})
  t.regex(questions, /26 มกราคม[^<]*2569 \(เกินกำหนด\)[^<]*26 มกราคม[^<]*2570/)
  t.regex((await page()).facts[0].value, /2569/)
  await confirm()
  t.regex((await page()).facts[0].value, /2570/)
})

test('a grievance that was late because of a mistyped date is on time after the correction', async (t) => {
  const {officer, accused} = await setUpComplaintCaseOffice(t)
  const sides = {aggrieved: accused.name, cause: 'below', superior: 'นายอำเภอ', title: 'ก', what: 'ข'}
  const {location} = await officer.post('/integrity/grievances/new', {
    ...sides,
    causeKnownOn: '20/11/2569',
    receivedOn: '15/1/2570',
  })
  const path = `${location}/correction`
  t.deepEqual(listInvalidFields(await postDocketCorrection(officer, path, {originOn: '20/12/2570'})), ['originOn'])
  const page = (await postDocketCorrection(officer, path, {originOn: '20/12/2569', receivedOn: '14/1/2570'})).json()
  t.like(page.sections.main[0].model.past, [{state: 'met', metOn: '2027-01-14', from: '2026-12-20'}])
})

test('correcting the date of service updates the appeal deadline that the accused sees and whether the appeal is late', async (t) => {
  const {minor, officer, accused, deps} = await setUpDisciplinaryDecisionOffice(t)
  const {take, page} = await minor()
  await take('penalty-ordered', salaryDeductionInput)
  deps.clock.today = () => '2027-02-10'
  await take('penalty-served', {way: 'hand', onDay: '2/2/2570'})
  const path = (await page()).steps[0].correct
  await take('reported-up', {to: 'ministry-subcommittee'})
  t.like((await ownMatter(accused)).due, [{lastDay: '2027-03-04'}])
  const {questions, confirm} = await previewDocketCorrection(officer, path, {onDay: '5/2/2570'})
  t.regex(questions, /4 มีนาคม[^<]*8 มีนาคม/)
  t.is((await confirm()).status, 303)
  t.like((await ownMatter(accused)).due, [{lastDay: '2027-03-08'}])
  t.like((await page()).steps.at(-1), {
    state: 'corrected',
    onDay: '2027-02-02',
    withdrawnReason: docketCorrectionReason,
    correct: null,
  })

  deps.clock.today = () => '2027-03-08'
  await take('appealed')
  const appeal = deps.db.selectFrom('docketStep').select('details').where('kind', '=', 'appealed')
  t.regex((await appeal.executeTakeFirstOrThrow()).details, /"late":false/)
  await postDocketCorrection(officer, path, {onDay: '2/2/2570'})
  t.regex((await appeal.executeTakeFirstOrThrow()).details, /"late":true/)
})

test('a typing error in a signed order requires an amending order, and the accused can read both orders', async (t) => {
  const {minor, officer, accused, deps} = await setUpDisciplinaryDecisionOffice(t)
  const {take, send, page, address} = await minor()
  await take('penalty-ordered', {...salaryDeductionInput, words: 'มาสาย 9 ครั้ง'})
  const [order] = (await page()).steps
  await take('penalty-served', {way: 'hand'})
  for (const form of ['correction', 'withdrawal'])
    t.is(
      (
        await officer.postJson(`${address}/steps/${order.id}/${form}`, {
          ...salaryDeductionInput,
          reason: docketCorrectionReason,
          version: 1,
        })
      ).status,
      409,
    )
  const amendment = {
    ...(await readPrefilledFields(officer, order.amend)),
    was: '9 ครั้ง',
    reads: '6 ครั้ง',
    words: docketCorrectionReason,
  }
  t.deepEqual(listInvalidFields(await send('amended', {...amendment, was: '6 ครั้ง'})), ['was', 'reads'])
  await take('amended', amendment)
  const memo = await deps.db.selectFrom('decision').select('content').orderBy('id', 'desc').executeTakeFirstOrThrow()
  t.regex(memo.content, /ข้อพิจารณา.*9 ครั้ง.*6 ครั้ง.*ข้อเสนอ/)
  const [first, second] = (await ownMatter(accused)).items.slice(-2)
  for (const words of [/มาสาย 9 ครั้ง/, /แก้ไขโดยเอกสารที่/]) t.regex((await accused.get(first.href)).text, words)
  t.regex((await accused.get(second.href)).text, /ตามคำสั่งที่ 1\/2570.*9 ครั้ง.*6 ครั้ง/s)

  await take('reported-up', {to: 'ministry-subcommittee', words: '9 ครั้ง'})
  await take('amended', {...amendment, step: (await page()).steps[0].id})
  t.is((await accused.get(`/integrity/own/${(await page()).steps[0].id}`)).status, 404)
})

test('correcting a document number also updates the document number register', async (t) => {
  const {minor, officer, deps, orders} = await setUpDisciplinaryDecisionOffice(t)
  const signed = await minor()
  await signed.take('discharged', {way: 'warning', words: 'เล็กน้อย', letter: '71/2570'})
  const {renumber} = (await signed.page()).steps[0]
  t.deepEqual(listInvalidFields(await officer.postJson(renumber, {letter: '17/2570'})), ['reason'])
  await postDocketCorrection(officer, renumber, {letter: '17/2570'})
  t.regex(await signed.paper(), /ที่ 17\/2570/)
  const onPaper = await minor()
  await onPaper.fromPaper('penalty-ordered', {...salaryDeductionInput, ...dated})
  await postDocketCorrection(officer, (await onPaper.page()).steps[0].correct, {letter: '2110/2569'})
  t.is((await onPaper.page()).steps[0].files.length, 1)
  const numbers = await deps.db.selectFrom('registerOutside').select('number').orderBy('number').execute()
  t.deepEqual(numbers, [{number: '17'}, {number: '2110'}])
  await (await minor()).take('penalty-ordered', salaryDeductionInput)
  t.deepEqual(
    (await orders()).map(({number, state}) => `${number} ${state}`),
    ['2101 cancelled', '2110 applied', '18 applied'],
  )
})

test('removing a wrongly named accused withdraws their steps and ends the committee’s access', async (t) => {
  const {officer, address, accusedIds, page, opens, chair, accused, take, deps} = await underWay(t)
  await take('order-served', {way: 'hand'})
  async function breaches() {
    await runJobs(deps)
    const results = deps.db.selectFrom('ruleResult').select('ruleId').where('subject', '=', 'disciplinary-case')
    return (await results.where('outcome', '=', 'breached').execute()).length
  }
  t.not(await breaches(), 0)
  const {questions, confirm} = await previewDocketCorrection(officer, `${address}/accused/${accusedIds[0]}/removal`)
  t.regex(questions, /21 ธันวาคม/)
  await confirm()
  t.like(await page(), {state: 'investigating', accusedNames: ''})
  t.is(await breaches(), 0)
  t.deepEqual([await opens(chair, accused), await ownMatter(accused)], [[false, false], undefined])
})

test('a dismissal of the wrong person must be revoked by an order before that person can be removed from the docket', async (t) => {
  const {serious, officer, file, notes} = await setUpDisciplinaryDecisionOffice(t)
  const {take, send, sign, page, address, accusedIds} = await serious()
  await take('penalty-ordered', {...offenceInput, penalty: 'ไล่ออก'})
  const [order] = (await page()).steps
  const remove = () => officer.postJson(`${address}/accused/${accusedIds[0]}/removal`, {reason: docketCorrectionReason})
  t.regex((await remove()).text, /คำสั่งลงโทษ.*เพิกถอนก่อน/)
  await take('penalty-served', {way: 'hand'})
  await send('revoked', {step: order.id, words: 'ผิดตัว'})
  t.is((await file()).status, 'พ้นจากราชการ')
  await sign()
  t.like(await page(), {
    state: 'resolved',
    steps: [{kind: 'revoked', revoke: null}, {state: 'revoked'}, {state: 'revoked'}],
  })
  t.deepEqual([(await file()).status, await notes()], ['ปฏิบัติราชการ', []])
  t.regex((await officer.get(order.paper)).text, /ถูกเพิกถอนแล้ว/)
  t.is((await remove()).status, 200)
})

test('a revocation cannot be signed if it would revoke a step that its document does not list', async (t) => {
  const {take, send, sign, page} = await (await setUpDisciplinaryDecisionOffice(t)).minor()
  await take('penalty-ordered', salaryDeductionInput)
  await send('revoked', {step: (await page()).steps[0].id, words: 'ผิดอัตรา'})
  await take('penalty-served', {way: 'hand'})
  t.is((await sign()).status, 409)
})

test('revoking the order that cancelled a penalty puts the penalty back in force', async (t) => {
  const {minor, file, notes} = await setUpDisciplinaryDecisionOffice(t)
  const {take, page, fromPaper} = await minor()
  await take('penalty-ordered', salaryReductionInput)
  const before = [(await file()).salary, await notes()]
  await take('appeal-decided', {...appealRulingInput, by: 'court', outcome: 'quashed'})
  await take('penalty-cancelled')
  const paper = {step: (await page()).steps[0].id, words: 'คนละคดี'}
  t.is((await fromPaper('revoked', {...paper, ...dated})).status, 422)
  t.is((await fromPaper('revoked', {...paper, onDay: '15/1/2570', letter: '3/2570'})).status, 303)
  t.deepEqual([(await file()).salary, await notes()], before)
})

test('revoking a letter to the sub-commission withdraws its agenda proposal', async (t) => {
  const {reported, deps} = await setUpSubcommitteeOffice(t)
  const {take, page} = await reported()
  await take('sent-to-committee', {to: 'province', words: 'เห็นด้วย'})
  await take('revoked', {step: (await page()).steps[0].id, words: 'ส่งผิด'})
  t.deepEqual(await deps.db.selectFrom('agendaOffer').select('state').execute(), [{state: 'withdrawn'}])
})

test('an order cannot be corrected once a later step has changed the personnel file', async (t) => {
  const {begun, officer} = await setUpDisciplinaryDecisionOffice(t)
  const {fromPaper, take, page} = await begun('serious')
  await fromPaper('suspended', {...suspensionInput, ...dated})
  await take('brought-back', {words: 'หมดเหตุ'})
  t.is((await postDocketCorrection(officer, (await page()).steps[1].correct, {onDay: '16/12/2569'})).status, 409)
})

test('correcting a committee member’s name moves docket access to the right person', async (t) => {
  const {officer, latest, colleague, opens, secretary} = await underWay(t)
  const meant = await colleague('เลขา ตัวจริง')
  await postDocketCorrection(officer, (await latest('inquiry-ordered')).correct, {secretary: meant.name})
  t.deepEqual(await opens(secretary, meant), [false, true])
})

test('a correction requires permission, a reason and the latest version, and must be consistent with later steps', async (t) => {
  const {officer, latest, chair, accused} = await underWay(t)
  const {correct: path, withdraw, files} = await latest('inquiry-ordered')
  const fields = await readPrefilledFields(officer, path)
  for (const form of [path, withdraw])
    t.deepEqual([(await chair.post(form, fields)).status, (await accused.post(form, fields)).status], [403, 404])
  t.deepEqual(listInvalidFields(await postDocketCorrection(officer, path, {reason: '', signer: ''})), [
    'signer',
    'reason',
  ])
  t.deepEqual(listInvalidFields(await postDocketCorrection(officer, path, {onDay: '18/12/2569'})), ['onDay'])
  t.deepEqual(listInvalidFields(await postDocketCorrection(officer, path, {wrongScans: files[0].id})), ['scans'])
  await officer.upload(path, {...fields, wrongScans: files[0].id}, {...signedScanUpload, name: 'ถูก.pdf'})
  t.deepEqual(
    (await latest('inquiry-ordered')).files.map(({name}: {name: string}) => name),
    ['ถูก.pdf'],
  )
  t.is((await officer.postJson(path, fields)).status, 409)
  const grounds = {
    onDay: '2/11/2569',
    grounds: 'none',
    words: 'ไม่มีมูล',
    signer: 'ก',
    reason: docketCorrectionReason,
    version: '1',
  }
  t.is((await officer.upload((await latest('grounds-decided')).correct, grounds, signedScanUpload)).status, 409)
})

test('an investigator cannot withdraw a step on which the case officer’s steps depend', async (t) => {
  const {chair, latest, fromPaper} = await underWay(t)
  await fromPaper('extended', {onDay: '4/1/2570', of: 'inquiry', days: '30', words: 'พยานมาก'})
  t.is((await chair.postJson((await latest('chair-informed')).withdraw, {reason: docketCorrectionReason})).status, 403)
})

test('the accused can read neither an earlier version of the charge nor a charge that was never served', async (t) => {
  const {caseOf, officer, accused} = await setUpDisciplinaryInquiryOffice(t)
  const {take, latest} = await caseOf('minor')
  await take('charged', chargeInput)
  await take('charged', {...chargeInput, words: 'คนขับรถเป็นผู้แจ้ง'})
  const memo = await latest('charged')
  await postDocketCorrection(officer, memo.correct, {words: chargeInput.words})
  await take('charge-served', {way: 'hand'})
  t.regex((await officer.get(`${memo.paper}?edition=1`)).text, /คนขับรถ/)
  t.notRegex((await accused.get(`/integrity/own/${memo.id}?edition=1`)).text, /คนขับรถ/)
  await officer.postJson(memo.withdraw, {reason: docketCorrectionReason})
  t.is(await ownMatter(accused), undefined)
})

test('the date of serving a charge can be corrected in old data, unless the accused’s recorded failure to answer would then precede the deadline', async (t) => {
  const {caseOf, officer, deps} = await setUpDisciplinaryInquiryOffice(t)
  const {take, latest} = await caseOf('minor')
  await take('charged', {...chargeInput, onDay: '1/12/2569'})
  await take('charge-served', {way: 'refused', witness: 'นายยาม เฝ้าประตู', onDay: '1/12/2569'})
  await take('heard', {answer: 'waived', onDay: '18/12/2569'})
  await deps.db.updateTable('docketStep').set({typed: null}).execute()
  const path = (await latest('charge-served')).correct
  t.is((await postDocketCorrection(officer, path, {onDay: '4/12/2569'})).status, 409)
  t.is((await postDocketCorrection(officer, path, {onDay: '2/12/2569'})).status, 200)
})

test('staff cannot edit text that a complainant wrote, and only the user who revealed the complainant’s identity can correct their details', async (t) => {
  const {docket, officer, head} = await setUpComplaintCaseOffice(t)
  const {write, address} = await docket()
  const id = await write({kind: 'added', details: {}, words: 'มีพยานอีกคน'})
  const rewritten = {onDay: '15/1/2570', words: 'ขอถอนเรื่อง', reason: docketCorrectionReason, version: 1}
  t.is((await officer.postJson(`${address}/steps/${id}/correction`, rewritten)).status, 409)

  const letter = {channel: 'letter', receivedOn: '15/1/2570', title: 'ก', category: 'duty', what: 'ข', signed: 'yes'}
  const {location} = await officer.post('/integrity/complaints/new', {
    ...letter,
    name: 'นางสมศรี ร้องจริง',
    phone: '0811111111',
  })
  await head.post(`${location}/complainant/custodian`, {accountId: officer.accountId})
  const open = async () =>
    (await officer.postJson(`${location}/complainant/opening`, {reason: docketCorrectionReason})).json().people[0]
  const path = (await open()).correct
  t.is((await head.postJson(path, {phone: '0822222222', reason: docketCorrectionReason})).status, 403)
  t.deepEqual(listInvalidFields(await postDocketCorrection(officer, path)), ['name'])
  t.notRegex(
    (await postDocketCorrection(officer, path, {phone: '0822222222', reason: 'นางสมศรี ร้องจริง แจ้ง'})).text,
    /สมศรี|0822222222/,
  )
  t.like((await open()).facts, [{value: 'นางสมศรี ร้องจริง'}, {value: '0822222222'}])
})

test('an inquiry’s chair cannot delete an evidence file through the correction form', async (t) => {
  const {chair, address, latest} = await underWay(t)
  const evidence = {onDay: '15/1/2570', item: 'บัญชี', from: 'ธนาคาร', form: 'copy'}
  await chair.upload(`${address}/steps/new/evidence`, evidence, {...signedScanUpload, field: 'files'})
  const {correct: path, files} = await latest('evidence')
  t.is((await postDocketCorrection(chair, path, {wrongScans: files[0].id})).status, 403)
})

test('a referral to the Damrongtham centre can be neither withdrawn nor revoked', async (t) => {
  const {docket, officer} = await setUpComplaintCaseOffice(t)
  const {fromPaper, send, page} = await docket()
  await fromPaper('screened', {...dated, end: 'service', words: 'เรื่องบริการ'})
  await fromPaper('sent-on', {...dated, to: 'ศูนย์ดำรงธรรม'})
  const [{id, withdraw}] = (await page()).steps
  t.is((await officer.postJson(withdraw, {reason: docketCorrectionReason})).status, 409)
  t.deepEqual(listInvalidFields(await send('revoked', {step: id, words: docketCorrectionReason})), ['step'])
})

test('destroying a docket keeps a revoked order and the order that revoked it', async (t) => {
  const {minor, bySystem, deps} = await setUpDisciplinaryDecisionOffice(t)
  const {take, page, id} = await minor()
  await take('penalty-ordered', salaryDeductionInput)
  await take('revoked', {step: (await page()).steps[0].id, words: 'ผิดอัตรา'})
  await bySystem((tx) => destroyDockets(tx, [id]))
  const left = deps.db.selectFrom('docketStep').select('kind').where('paper', 'is not', null).orderBy('id')
  t.deepEqual(await left.execute(), [{kind: 'penalty-ordered'}, {kind: 'revoked'}])
})
