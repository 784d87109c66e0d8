import test, {type ExecutionContext} from 'ava'
import {editDocumentWordingPath} from '#services/documents'
import {appointMemberSecretary} from '../../../support/modules/committee/committees.ts'
import {
  agendaItemInput,
  postAcceptedForm,
  setUpCommitteeWithMembers,
  setUpMeetingForToday,
} from '../../../support/modules/committee/meetings.ts'
import {postWithCurrentVersion} from '../../../support/modules/performance/appraisals.ts'
import {deputyName, insertDeputyWithMandates} from '../../../support/services/deputy.ts'
import {extractErrorFields} from '../../../support/services/pen-office.ts'
import {readSignerOptions} from '../../../support/services/signer-field.ts'
import {fetchPrintedDocumentText, submitEditedWording} from '../../../support/services/wording.ts'

const input = {addressee: 'นายกเทศมนตรี', text: 'จึงเรียนมาเพื่อโปรดทราบ'}

async function resolveItem(t: ExecutionContext, parties = '') {
  const {deps, meeting, secretary, items} = await setUpMeetingForToday(t, {items: [agendaItemInput({parties})]})
  for (const page of [meeting, items[0]]) await postAcceptedForm(t, secretary, `${page}/opening`)
  await postAcceptedForm(t, secretary, `${items[0]}/resolution`, {way: 'assent', text: 'เห็นชอบ'})
  const {id} = await deps.db.selectFrom('resolution').select('id').executeTakeFirstOrThrow()
  const letters = `/resolutions/${id}/letters`
  async function draft(signer = '') {
    await postAcceptedForm(t, secretary, letters, {...input, signer})
    const letter = await deps.db
      .selectFrom('resolutionLetter')
      .select('id')
      .orderBy('id', 'desc')
      .executeTakeFirstOrThrow()
    const path = `${letters}/${letter.id}`
    return {
      id: letter.id,
      print: async () => (await fetchPrintedDocumentText(secretary, `${path}/print`)).replace(/\s+/g, ' '),
      edit: (head: object) =>
        submitEditedWording(secretary, editDocumentWordingPath('resolution-letter', letter.id), (text) => text, head),
      async issue(more = {}) {
        const signer = (await readSignerOptions(t, secretary, path)).find(({selected}) => selected)?.value ?? ''
        await postWithCurrentVersion(t, secretary, path, {
          ...input,
          letter: 'มห 55',
          sentOn: '15/1/2570',
          signer,
          ...more,
        })
      },
    }
  }
  return {deps, secretary, letters, draft, listOptions: () => readSignerOptions(t, secretary, `${letters}/new`)}
}

test('a notice of a resolution offers the chair first, and prints each offered signer with the offered position', async (t) => {
  const {deps, draft, listOptions} = await resolveItem(t)
  await insertDeputyWithMandates(deps, {kind: 'delegated', matters: ['committee-letters']})
  await appointMemberSecretary(deps)
  const options = (await listOptions()).filter(({help}) => help)
  t.like(options[0], {selected: true})
  t.regex(
    options.map(({help}) => help).join('\n'),
    /^ประธาน อ\.ก\.พ\..*เลขานุการ อ\.ก\.พ\..*ปฏิบัติราชการแทน ผู้ว่า.*\nรองผู้ว่า/s,
  )
  for (const {value, label, help} of options) {
    const {print, issue} = await draft(value)
    const signature = `ขอแสดงความนับถือ (${label}) ${help}`
    t.true((await print()).includes(signature), signature)
    await issue()
    t.true((await print()).includes(signature), signature)
  }
})

test('a notice is refused for a signer who had no authority on its date', async (t) => {
  const {deps, secretary, letters} = await resolveItem(t)
  const signer = await insertDeputyWithMandates(deps, {kind: 'acting-for', toDay: '2027-01-14'})
  const sent = {...input, letter: 'มห 55', sentOn: '15/1/2570', signer}
  t.deepEqual(extractErrorFields(await secretary.post(letters, sent)), ['signer'])
  await deps.db.updateTable('mandate').set({toDay: null}).execute()
  t.is((await secretary.post(letters, sent)).status, 303)
})

test('a deputy whom the item concerns is not offered as the signer of its notice', async (t) => {
  const {deps, listOptions} = await resolveItem(t, deputyName)
  await insertDeputyWithMandates(deps, {kind: 'delegated'})
  t.false((await listOptions()).some(({label}) => label === deputyName))
})

test('a draft with a typed position keeps that position and its name, whatever was last chosen', async (t) => {
  const {deps, draft} = await resolveItem(t)
  const deputyId = await insertDeputyWithMandates(deps, {kind: 'delegated'})
  for (const [signer, signature] of [
    ['ประธาน', /นับถือ \(นายสมชาย[^)]*\) ประธาน (?!อ\.ก\.พ)/],
    ['ปลัดจังหวัด', /นับถือ \( \) ปลัดจังหวัด/],
  ] as const) {
    const {id, print, issue} = await draft()
    await deps.db.updateTable('resolutionLetter').set({signer}).where('id', '=', id).execute()
    await draft(deputyId)
    t.regex(await print(), signature)
    await issue()
    t.regex(await print(), signature)
  }
})

test('the chair’s notice keeps its edited head, until its addressee and signer are corrected', async (t) => {
  const {deps, draft} = await resolveItem(t)
  const signer = await insertDeputyWithMandates(deps, {kind: 'delegated'})
  const {print, edit, issue} = await draft()
  t.is((await edit({to: 'ปลัดเทศบาล', copies: 'ท้องถิ่นจังหวัด'})).status, 303)
  await issue()
  t.regex(await print(), /เรียน ปลัดเทศบาล.*นับถือ \(นายสมชาย[^)]*\) ประธาน .*สำเนาส่ง ท้องถิ่นจังหวัด/)
  await issue({addressee: 'นายอำเภอ', reason: 'บันทึกผิด', signer})
  t.regex(await print(), /เรียน นายอำเภอ.*ปฏิบัติราชการแทน.*สำเนาส่ง ท้องถิ่นจังหวัด/)
})

test('an invitation proposes the secretary, and is archived with the chair if the chair signed', async (t) => {
  const {deps, secretary, committeeId} = await setUpCommitteeWithMembers(t, {})
  await appointMemberSecretary(deps)
  const plan = {committeeId, heldOn: '15/2/2570', startsAt: '09:30', place: 'ห้องประชุม'}
  const meeting = await postAcceptedForm(t, secretary, '/meetings', plan)
  await postAcceptedForm(t, secretary, `${meeting}/items`, agendaItemInput({}))
  const [usual, chair] = await readSignerOptions(t, secretary, `${meeting}/notice`)
  t.true(usual?.selected && usual.help?.startsWith('เลขานุการ'))
  const sent = {letter: 'มห 1', sentOn: '15/1/2570', signer: chair?.value ?? ''}
  await postWithCurrentVersion(t, secretary, `${meeting}/notice`, sent)
  t.regex(await fetchPrintedDocumentText(secretary, `${meeting}/invitation`), /นับถือ\s*\(นายสมชาย[^)]*\)\s*ประธาน/)
})
