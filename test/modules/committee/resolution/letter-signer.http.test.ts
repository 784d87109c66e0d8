import test, {type ExecutionContext} from 'ava'
import {editDocumentWordingPath} from '#services/documents'
import {formatOfficePosition, loadOfficeNames} from '#services/signatures'
import {agendaItemInput, postAcceptedForm, setUpMeetingForToday} from '../../../support/modules/committee/meetings.ts'
import {postWithCurrentVersion} from '../../../support/modules/performance/appraisals.ts'
import {deputyName, deputySignature, insertDeputyWithMandates} from '../../../support/services/deputy.ts'
import {fetchPrintedDocumentText, submitEditedWording} from '../../../support/services/wording.ts'

async function draftGovernorsLetter(t: ExecutionContext, parties = '') {
  const {deps, meeting, secretary, items} = await setUpMeetingForToday(t, {items: [agendaItemInput({parties})]})
  for (const page of [meeting, items[0]]) await postAcceptedForm(t, secretary, `${page}/opening`)
  await postAcceptedForm(t, secretary, `${items[0]}/resolution`, {way: 'assent', text: 'เห็นชอบ'})
  const {id, unitId} = await deps.db.selectFrom('resolution').selectAll().executeTakeFirstOrThrow()
  const signer = formatOfficePosition('governor', await loadOfficeNames(deps, deps.db, unitId))
  const input = {addressee: 'นายกเทศมนตรี', text: 'จึงเรียนมาเพื่อโปรดทราบ', signer}
  await postAcceptedForm(t, secretary, `/resolutions/${id}/letters`, input)
  const letter = await deps.db.selectFrom('resolutionLetter').select('id').executeTakeFirstOrThrow()
  const path = `/resolutions/${id}/letters/${letter.id}`
  return {
    deps,
    print: async () => (await fetchPrintedDocumentText(secretary, `${path}/print`)).replace(/\s+/g, ' '),
    edit: (head: object) =>
      submitEditedWording(secretary, editDocumentWordingPath('resolution-letter', letter.id), (text) => text, head),
    issue: (more = {}) =>
      postWithCurrentVersion(t, secretary, path, {...input, letter: 'มห 55', sentOn: '15/1/2570', ...more}),
  }
}

for (const kind of [null, 'delegated', 'acting-for'] as const)
  test(`a notice of a resolution in the governor’s name has the signer of the mandate ${kind}, as a draft and in the archive`, async (t) => {
    const {deps, print, issue} = await draftGovernorsLetter(t)
    await insertDeputyWithMandates(deps, ...(kind ? [{kind, matters: ['committee-letters']}] : []))
    const draft = await print()
    await issue()
    for (const text of [draft, await print()])
      if (kind) t.true(text.includes(deputySignature(kind).join(' ')), text)
      else t.regex(text, /ขอแสดงความนับถือ \([^)]*\) ผู้ว่าราชการจังหวัด/)
  })

test('a deputy whom the item concerns does not sign its notice', async (t) => {
  const {deps, print} = await draftGovernorsLetter(t, deputyName)
  await insertDeputyWithMandates(deps, {kind: 'delegated'})
  t.false((await print()).includes(deputyName))
})

test('the chair’s notice keeps its edited head, until its addressee and signer are corrected', async (t) => {
  const {deps, print, edit, issue} = await draftGovernorsLetter(t)
  await insertDeputyWithMandates(deps, {kind: 'delegated'})
  t.is((await edit({to: 'ปลัดเทศบาล', copies: 'ท้องถิ่นจังหวัด'})).status, 303)
  await issue({signer: 'ประธาน'})
  t.regex(await print(), /เรียน ปลัดเทศบาล.*นับถือ \(นายสมชาย[^)]*\) ประธาน .*สำเนาส่ง ท้องถิ่นจังหวัด/)
  await issue({addressee: 'นายอำเภอ', reason: 'บันทึกผิด'})
  t.regex(await print(), /เรียน นายอำเภอ.*ปฏิบัติราชการแทน.*สำเนาส่ง ท้องถิ่นจังหวัด/)
})
