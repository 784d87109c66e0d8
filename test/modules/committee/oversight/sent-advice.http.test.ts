import test, {type ExecutionContext} from 'ava'
import {newId} from '#lib'
import {signedOriginalPath} from '#services/documents'
import {setUpMeetingWithResolution} from '../../../support/modules/committee/assignments.ts'
import {appointMemberSecretary} from '../../../support/modules/committee/committees.ts'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {sampleFileBytes} from '../../../support/services/files.ts'
import {submitSignatureForm} from '../../../support/services/signatures.ts'
import {readSignerOptions} from '../../../support/services/signer-field.ts'

const agency = 'แขวงทางหลวงชนบทมุกดาหาร'
const scan = {field: 'scan', name: 'signed.pdf', bytes: sampleFileBytes.pdf}

/** Drafts a recommendation letter that the treasury must answer, although the project belongs to another agency. */
async function draftedAdvice(t: ExecutionContext) {
  const office = await setUpMeetingWithResolution(t, {}, 'good-governance')
  const {secretary, head} = office
  const nextMeeting = await office.plan()
  const plan = `/committees/${office.committeeId}/oversight`
  const project = await postAcceptedForm(t, secretary, plan, {fiscalYear: '2570', name: 'ถนนสายหลัก', agency})
  const advice = {addressee: 'agency', ownerUnitId: office.treasuryId, text: '1. ให้ติดป้าย\n2. ให้ซ่อมไหล่ทาง'}
  await postAcceptedForm(t, secretary, `${project}/advice`, advice)
  const [draft] = (await secretary.getJson(project)).json().drafts
  const assignment = `/assignments/letters/${draft.id}`
  const signed = {...advice, letter: 'มห 0017/45', sentOn: '13/1/2570', version: '1'}
  const quotations = async () => [
    (await head.get(assignment)).text,
    (await secretary.get(project)).text,
    (await secretary.get(`${plan}/report`)).text,
    (await office.followUps(nextMeeting))[0]?.background ?? '',
  ]
  return {...office, project, draft, assignment, signed, quotations}
}

test('the signer’s changes are shown wherever a recommendation letter is quoted, even after a correction', async (t) => {
  const {secretary, draft, signed, quotations} = await draftedAdvice(t)
  const caveats = async () => (await quotations()).map((text) => text.includes('ให้ถือตามต้นฉบับที่ลงนาม: ตัดข้อ 2'))
  await postAcceptedForm(t, secretary, draft.edit, signed)
  t.deepEqual(await caveats(), [false, false, false, false])
  const form = signedOriginalPath('oversight-letter', draft.id, 1)
  t.is((await submitSignatureForm(secretary, form, {signerChanges: 'ตัดข้อ 2'})).status, 303)
  t.deepEqual(await caveats(), [true, true, true, true])
  await postAcceptedForm(t, secretary, draft.edit, {...signed, letter: 'มห 0017/46', version: '2'})
  t.deepEqual(await caveats(), [true, true, true, true])
  for (const page of (await quotations()).slice(0, 2)) t.deepEqual(await listHtmlValidationErrors(page), [])
})

test('users who can read a task from a recommendation letter can open the sent letter and its scan, but not a draft or a letter to someone else', async (t) => {
  const {secretary, head, contact, staff, unitId, draft, assignment, signed} = await draftedAdvice(t)
  const governor = await staff('governor', 'นายเมือง ปกครอง', unitId)
  const statuses = (path: string) =>
    Promise.all([secretary, head, contact, governor].map(async (reader) => (await reader.get(path)).status))
  t.deepEqual(await statuses(draft.print), [200, 404, 404, 404])
  t.is((await secretary.upload(draft.edit, signed, scan)).status, 303)
  await postAcceptedForm(t, secretary, draft.edit, {...signed, letter: 'มห 0017/46', version: '2'})
  const firstScan = `${draft.print}?edition=1&as=scan`
  for (const path of [assignment, draft.print, firstScan]) t.deepEqual(await statuses(path), [200, 200, 200, 404], path)
  t.true((await head.get(assignment)).text.includes(`href="${draft.print}"`))
  t.is((await head.getJson(draft.print)).json().back, assignment)
  t.is((await head.get(`/oversight/${newId()}/letters/${draft.id}/print`)).status, 404)

  await postAcceptedForm(t, secretary, draft.edit, {...signed, addressee: 'governor', version: '3'})
  t.deepEqual(await statuses(draft.print), [200, 404, 404, 200])
  t.deepEqual(await statuses(firstScan), [200, 404, 404, 404])
})

test('pages show the same addressee as the printed letter, and show the recorded addressee if no printed letter is stored', async (t) => {
  const {deps, secretary, project, draft, signed, quotations} = await draftedAdvice(t)
  const {to} = (await secretary.getJson(draft.print)).json()
  t.regex(to, /คลังจังหวัด/)
  t.is(draft.to, to)
  await postAcceptedForm(t, secretary, draft.edit, signed)
  const agencyHead = `หัวหน้าหน่วยงาน (${agency})`
  for (const text of await quotations()) t.deepEqual([text.includes(to), text.includes(agencyHead)], [true, false])
  await deps.db.updateTable('oversightLetter').set({id: newId()}).execute()
  t.is((await secretary.getJson(project)).json().letters[0].to, agencyHead)
})

test('a letter names the officer who was chosen, whether it is drafted first or entered after it was signed', async (t) => {
  const {deps, secretary, project, signed} = await draftedAdvice(t)
  const {version: _, letter, sentOn, ...advice} = signed
  await appointMemberSecretary(deps)
  const options = await readSignerOptions(t, secretary, `${project}/advice`)
  t.false(options.some(({value}) => value.startsWith('governor')))
  const signer = options.find(({help}) => help?.startsWith('เลขานุการ'))
  for (const sent of [{letter, sentOn}, {}] as Record<string, string>[]) {
    await postAcceptedForm(t, secretary, `${project}/advice`, {...advice, ...sent, signer: signer?.value ?? ''})
    const {id} = await deps.db
      .selectFrom('oversightLetter')
      .select('id')
      .orderBy('id', 'desc')
      .executeTakeFirstOrThrow()
    t.true((await secretary.get(`${project}/letters/${id}/print`)).text.includes(`(${signer?.label})`))
  }
})
