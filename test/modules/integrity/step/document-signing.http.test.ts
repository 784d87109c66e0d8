import test from 'ava'
import {newStepPath} from '#modules/integrity/docket/docket.ts'
import {editDocumentWordingPath} from '#services/documents'
import type {Client} from '../../../support/app.ts'
import {onceOf} from '../../../support/database.ts'
import {readPrefilledFields} from '../../../support/modules/integrity/docket-corrections.ts'
import {listInvalidFields} from '../../../support/modules/integrity/dockets.ts'
import {chargeInput, setUpDisciplinaryInquiryOffice} from '../../../support/modules/integrity/inquiries.ts'
import {submitWithReason} from '../../../support/pages/retype.ts'
import {deputyName, deputySignature, insertDeputyWithMandates} from '../../../support/services/deputy.ts'
import {
  salaryDeductionInput,
  setUpDisciplinaryDecisionOffice,
} from '../../../support/services/disciplinary-decisions.ts'
import {chooseOtherSigner} from '../../../support/services/signer-field.ts'
import {fetchPrintedDocumentText, submitEditedWording} from '../../../support/services/wording.ts'

const once = onceOf(test)

const print = async (client: Client, path: string) =>
  (await fetchPrintedDocumentText(client, path)).replace(/\s+/g, ' ')
const edit = (client: Client, stepId: string, fields: object) =>
  submitEditedWording(client, editDocumentWordingPath('docket-paper', stepId), (text) => text, fields)

const ofGovernor = /\(นายเกรียง เมืองมั่น\) ผู้ว่าราชการ/
const ofDeputy = (kind: 'delegated' | 'acting-for') => new RegExp(RegExp.escape(deputySignature(kind).join(' ')))
const gift = {what1: 'ผ้าไหม', value1: '4,000', giver: 'ร้านโขงทอง', giverIs: 'other', occasion: 'ปีใหม่'}

for (const [title, kinds, signature] of [
  ['the governor without a mandate', [], ofGovernor],
  ['the deputy under a delegation', ['delegated'], ofDeputy('delegated')],
  ['the deputy under an acting order', ['acting-for'], ofDeputy('acting-for')],
] as const) {
  once(`the documents of a minor case and of gifts name ${title}, before and after they are numbered`, async (t) => {
    const {deps, begun, head, officer, governor} = await setUpDisciplinaryDecisionOffice(t)
    await insertDeputyWithMandates(deps, ...kinds.map((kind) => ({kind})))
    const {take, page, heard} = await begun('minor')
    for (const [kind, fields] of [
      ['told', {what: 'receipt'}],
      ['charged', chargeInput],
      ['payer-told', {to: 'คลังจังหวัด'}],
    ] as const) {
      if (kind === 'payer-told') await heard().then(() => take('penalty-ordered', salaryDeductionInput))
      await take(kind, fields)
      const [{paper, number}] = (await page(officer)).steps
      t.regex(await print(officer, paper), signature, kind)
      t.is((await officer.post(number, {...(await readPrefilledFields(officer, number)), letter: kind})).status, 303)
      t.regex(await print(officer, paper), signature, kind)
    }

    const policy = await officer.post('/integrity/gift-policies/new', {
      fiscalYear: '2570',
      words: 'งดรับ',
      asDraft: 'on',
    })
    t.regex(await print(officer, `${policy.location}/print`), signature)
    const {location} = await head.post('/integrity/gifts/new', {...gift, receivedOn: '1/1/2570'})
    t.regex(await print(officer, `${location}/print`), signature)
    const ruling = {ruling: 'returned', decidedByName: kinds[0] ? deputyName : governor.name, decidedOn: '15/1/2570'}
    t.is((await officer.post(`${location}/paper-decision`, {...ruling, version: '1'})).status, 303)
    t.regex(await print(officer, `${location}/print`), signature)
  })

  once(`the notice of an objection names ${title}`, async (t) => {
    const {deps, caseOf, lawyer, officer} = await setUpDisciplinaryInquiryOffice(t)
    const {appoint, take, keysOf, latest, address} = await caseOf()
    await appoint()
    await insertDeputyWithMandates(deps, ...kinds.map((kind) => ({kind})))
    await take('objection', {
      member: await keysOf(lawyer).then(([key = '']) => key),
      ground: 'quarrel',
      words: 'เคยมีคดีต่อกัน',
    })
    t.regex(await print(officer, `${address}/steps/${(await latest('objection')).id}/paper`), signature)
  })
}

test('a letter keeps its signer until somebody chooses another for that letter', async (t) => {
  const {deps, minor, officer, governor} = await setUpDisciplinaryDecisionOffice(t)
  const deputyId = await insertDeputyWithMandates(deps, {kind: 'delegated', matters: ['integrity-letters']})
  const {take, page} = await minor()
  await take('told', {what: 'receipt'})
  await take('told', {what: 'progress', words: 'กำลังสอบ'})
  const [second, first] = (await page(officer)).steps
  const signerId = `governor.${governor.accountId}`
  t.is((await edit(officer, second.id, {signer: signerId, copies: 'ศูนย์ดำรงธรรม'})).status, 303)
  t.regex(await print(officer, second.paper), /เกรียง เมืองมั่น.*สำเนาส่ง ศูนย์ดำรงธรรม/)
  for (const form of [first.number, editDocumentWordingPath('docket-paper', first.id)])
    t.like(await readPrefilledFields(officer, form), {signer: deputyId})
  t.deepEqual(listInvalidFields(await officer.postJson(first.number, {letter: 'มห 7', signer: 'x'})), ['signer'])
  t.is((await officer.post(first.number, {letter: 'มห 7', signedOn: '14/1/2570', signer: signerId})).status, 303)
  t.regex(await print(officer, first.paper), ofGovernor)
})

test('a letter that awaits approval names the signer of its request on its own print page', async (t) => {
  const {deps, minor, officer, governor} = await setUpDisciplinaryDecisionOffice(t)
  const {take, send, page} = await minor()
  await take('penalty-ordered', salaryDeductionInput)
  await insertDeputyWithMandates(deps, {kind: 'acting-for'})
  await send('reported-up', {to: 'ministry-subcommittee'})
  const [{decision, paper}] = (await page(officer)).waiting
  t.regex(await print(officer, paper), ofDeputy('acting-for'))
  await print(officer, `${decision}/print?signer=${governor.accountId}`)
  t.regex(await print(officer, paper), ofGovernor)
})

once('nobody whom the case concerns is named as the signer', async (t) => {
  const {deps, docket, officer, governor} = await setUpDisciplinaryDecisionOffice(t)
  await insertDeputyWithMandates(deps, {kind: 'delegated'})
  async function printLetter({take, page}: Awaited<ReturnType<typeof docket>>) {
    await take('told', {what: 'receipt'})
    return print(officer, (await page(officer)).steps[0].paper)
  }
  t.regex(await printLetter(await docket({against: deputyName})), ofGovernor)
  const inGovernorsCase = await printLetter(await docket({}, [governor]))
  t.regex(inGovernorsCase, /รองดี\) รองผู้ว่าราชการ/)
  t.notRegex(inGovernorsCase, /เกรียง|ราชการแทน/)
})

once('a corrected letter of an earlier release keeps the signature that it was stored with', async (t) => {
  const {deps, minor, officer} = await setUpDisciplinaryDecisionOffice(t)
  const {take, page, address} = await minor()
  await take('told', {what: 'receipt'})
  const [{id, paper}] = (await page(officer)).steps
  const row = await deps.db.selectFrom('docketStep').select('paper').where('id', '=', id).executeTakeFirstOrThrow()
  const earlier = row.paper?.replace('"isSignedForGovernor":true', '"signers":[["(นายเดิม ลงนาม)"]]') ?? null
  await deps.db.updateTable('docketStep').set({paper: earlier}).where('id', '=', id).execute()
  t.is(await submitWithReason(officer, `${address}/steps/${id}/correction`, {letter: 'มห 7'}), 303)
  t.regex(await print(officer, paper), /ขอแสดงความนับถือ \(นายเดิม ลงนาม\)/)
})

test('the edited head and foot of a proposed letter reach its request, its copy to sign, its resubmission and the archive', async (t) => {
  const {minor, officer, chief} = await setUpDisciplinaryDecisionOffice(t)
  const {take, send, sign, page} = await minor()
  await take('penalty-ordered', salaryDeductionInput)
  await send('reported-up', {to: 'ministry-subcommittee'})
  const [{reword}] = (await page(officer)).waiting
  const head = {to: 'ปลัดกระทรวงการคลัง', copies: 'กรมบัญชีกลาง'}
  t.is((await submitEditedWording(officer, reword.paper, (text) => text, head)).status, 303)
  const letter = /เรียน ปลัดกระทรวงการคลัง.*ขอแสดงความนับถือ.*สำเนาส่ง กรมบัญชีกลาง/
  const request = await print(officer, `${(await page(officer)).waiting[0].decision}/print`)
  t.regex(request, /หนังสือถึง ปลัดกระทรวงการคลัง.*สำเนาส่ง.*จบข้อความของร่างหนังสือ/)
  t.regex(request, letter)
  await sign([chief], {outcome: 'return', returnTo: '0', words: 'แก้ไข'})
  await take('reported-up', {to: 'ministry-subcommittee', replaces: (await page(officer)).steps[0].id})
  t.regex(await print(officer, (await page(officer)).steps[0].paper), letter)
})

test('a step that issues a document for the governor preselects its signer, and archives another who is chosen', async (t) => {
  const {deps, begun, officer} = await setUpDisciplinaryDecisionOffice(t)
  const deputyId = await insertDeputyWithMandates(deps, {kind: 'delegated'})
  const {take, page, heard, id} = await begun('minor')
  for (const [kind, fields, isDeputy] of [
    ['told', {what: 'receipt'}, false],
    ['charged', chargeInput, true],
    ['payer-told', {to: 'คลังจังหวัด'}, false],
  ] as const) {
    if (kind === 'payer-told') await heard().then(() => take('penalty-ordered', salaryDeductionInput))
    const signer = await chooseOtherSigner(t, officer, newStepPath(id, kind))
    t.is(signer === deputyId, isDeputy, 'the last choice is preselected')
    await take(kind, {...fields, signer})
    t.regex(await print(officer, (await page(officer)).steps[0].paper), isDeputy ? ofDeputy('delegated') : ofGovernor)
  }
})
