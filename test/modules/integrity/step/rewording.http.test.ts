import test, {type ExecutionContext} from 'ava'
import {findDocketStepKind} from '#modules/integrity/kinds.ts'
import {editDocumentWordingPath, signedOriginalPath} from '#services/documents'
import {onceOf} from '../../../support/database.ts'
import {insertTestCommittee} from '../../../support/modules/committee/committees.ts'
import {readPrefilledFields} from '../../../support/modules/integrity/docket-corrections.ts'
import {listInvalidFields, setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'
import {setUpDisciplinaryInquiryOffice} from '../../../support/modules/integrity/inquiries.ts'
import {caseStepScenarios, resolveWildcardAnswers} from '../../../support/modules/integrity/step-stories.ts'
import {
  salaryDeductionInput,
  setUpDisciplinaryDecisionOffice,
} from '../../../support/services/disciplinary-decisions.ts'
import {signedScanUpload} from '../../../support/services/moving-in/case.ts'
import {openSignatureForm} from '../../../support/services/signatures.ts'
import {fetchPrintedDocumentText, readEditorWording, submitEditedWording} from '../../../support/services/wording.ts'

const once = onceOf(test)

const sentence = 'อนึ่ง ให้ถือปฏิบัติโดยเคร่งครัด'
const withSentence = (text: string) => `${text}\n${sentence}`

/** The steps whose documents cannot be reworded: minutes, receipts and prescribed forms. */
const fixedPapers = [
  'chair-informed',
  'order-served',
  'meeting',
  'statement',
  'heard',
  'penalty-served',
  'hand-over-received',
]

for (const [name, story] of Object.entries(caseStepScenarios))
  once(
    `each document of the scenario '${name}' can be reworded by its author and is archived with that wording`,
    async (t) => {
      const {docket, officer, colleague, deps, province} = await setUpDisciplinaryInquiryOffice(t)
      await insertTestCommittee(deps, province, {kind: 'ocsc-subcommittee'})
      await colleague('สำรอง มาแทน')
      const outsider = await colleague('นอก แฟ้มนี้', ['hr-officer'])
      const isGrievance = name.startsWith('grievance')
      const {address, put, sign, accusedIds} = await (isGrievance ? docket({kind: 'grievance'}, []) : docket())
      if (isGrievance) await put('grievance-filed', {causeKnownOn: '2026-09-20'}, '2026-10-01')
      for (const [kind, own = {}] of story) {
        // Insert the committee's resolution step directly instead of using a form. Recording it normally requires a
        // meeting, and it has no document to reword.
        if (kind === 'resolved') {
          await put(
            kind,
            {by: 'province', resolutionId: null, guilt: 'serious', penalty: 'ไล่ออก'},
            undefined,
            accusedIds[0],
          )
          continue
        }
        const path = `${address}/steps/new/${kind}`
        const shared = {
          onDay: deps.clock.today(),
          words: 'ตามเอกสาร',
          letter: findDocketStepKind(kind)?.paper ? '' : '9/2570',
        }
        const fields = {
          ...(await readPrefilledFields(officer, path)),
          ...shared,
          ...(await resolveWildcardAnswers(officer, path, own)),
        }
        t.is((await officer.upload(path, fields, {...signedScanUpload, field: 'files'})).status, 303, kind)
        const {id, paper, state} = await deps.db
          .selectFrom('docketStep')
          .selectAll()
          .where('kind', '=', kind)
          .orderBy('id', 'desc')
          .executeTakeFirstOrThrow()
        const isCommitteeCharge = kind === 'charged' && paper?.includes('คณะกรรมการสอบสวนจึงแจ้ง')
        if (paper === null || fixedPapers.includes(kind) || isCommitteeCharge) continue
        const editor = editDocumentWordingPath('docket-paper', id)
        t.is((await outsider.get(editor)).status, 404, kind)
        t.is((await submitEditedWording(officer, editor, withSentence, {asDefault: 'on'})).status, 303, kind)
        if (state === 'proposed') t.is((await sign()).status, 200, kind)
        const printed = await fetchPrintedDocumentText(officer, `${address}/steps/${id}/paper`)
        t.true(printed.includes(sentence), kind)
        t.notRegex(printed, /[{}]|undefined|null|\.{5} ลงวันที่/, kind)
      }
    },
  )

async function proposedPenalty(t: ExecutionContext) {
  const office = await setUpDisciplinaryDecisionOffice(t)
  const docket = await office.minor()
  await docket.put('statement', {witness: {name: 'นางสมใจ เห็นจริง', post: null, address: null}, of: 'witness'})
  await docket.send('penalty-ordered', salaryDeductionInput)
  const waiting = async () => (await docket.page(office.officer)).waiting[0]
  return {...office, ...docket, waiting, editors: (await waiting()).reword}
}

test('only the submitter can reword a document, which replaces its approval request, and only until the first signature', async (t) => {
  const {officer, head, chief, governor, waiting, editors, sign, paper} = await proposedPenalty(t)
  const first = (await waiting()).decision
  const opinion = 'เห็นว่าโทษเหมาะสมแก่ความผิด'
  t.is((await head.get(editors.paper)).status, 409)
  t.is((await submitEditedWording(officer, editors.paper, withSentence)).status, 303)
  t.is((await submitEditedWording(officer, editors.memo, (text) => text.replace('เห็นควรมีคำสั่ง', opinion))).status, 303)
  t.regex(
    await fetchPrintedDocumentText(officer, `${(await waiting()).decision}/print`),
    new RegExp(`${opinion}.*${sentence}`, 's'),
  )
  t.true((await chief.postJson(`${first}/signature`, {outcome: 'agree', version: 1})).status >= 400)
  t.is((await sign([chief], {outcome: 'agree'})).status, 200)
  t.deepEqual([(await officer.get(editors.paper)).status, (await waiting()).reword], [409, null])
  t.is((await sign([governor])).status, 200)
  t.true((await paper()).includes(sentence))
})

once(
  'edited wording must keep the right of appeal and name no witness, and a saved default cannot mention the case',
  async (t) => {
    const {deps, officer, editors, reference, id, minor, colleague} = await proposedPenalty(t)
    const events = (type: string) => deps.db.selectFrom('event').select('subjectId').where('type', '=', type).execute()
    const views = (await events('integrity.docket.viewed')).length
    const text = await readEditorWording(officer, editors.paper)
    t.is((await events('integrity.docket.viewed')).length, views + 1)
    const save = (wording: string, more = {}) => officer.postJson(editors.paper, {wording, version: 0, ...more})
    t.deepEqual(listInvalidFields(await save(text.replace('{สิทธิอุทธรณ์}', ''))), ['wording'])
    t.deepEqual(listInvalidFields(await save(`${text} ตามคำของนางสมใจ เห็นจริง`)), ['wording'])
    for (const secret of ['วินัยจริง', reference, salaryDeductionInput.words, 'นายอื่น คนนอก'])
      t.deepEqual(listInvalidFields(await save(`${text} ${secret}`, {asDefault: 'on'})), ['wording'], secret)
    t.is((await save(withSentence(text), {asDefault: 'on'})).status, 200)
    t.deepEqual(await events('documents.wording.saved-as-default'), [{subjectId: id}])

    const later = await minor(await colleague('ราย ถัดมา', [], {salary: 2_845_500}))
    await later.take('penalty-ordered', salaryDeductionInput)
    t.true((await later.paper()).includes(sentence))
  },
)

once('a case document that is returned and resubmitted keeps its edited wording', async (t) => {
  const {officer, chief, editors, sign, page, take, paper} = await proposedPenalty(t)
  await submitEditedWording(officer, editors.paper, withSentence)
  await sign([chief], {outcome: 'return', returnTo: '0', words: 'ลดเหลือสองเดือน'})
  const [{id, again}] = (await page(officer)).steps
  t.regex((await officer.get(again)).text, new RegExp(`name="replaces" value="${id}"`))
  await take('penalty-ordered', {...salaryDeductionInput, cutMonths: '2', replaces: id})
  t.regex(await paper(), new RegExp(`2 เดือน.*${sentence}`))
})

test('a printed letter’s number, date and scan are entered in one form, which cannot change the date of an already signed step', async (t) => {
  const {minor, officer, governor} = await setUpDisciplinaryDecisionOffice(t)
  const {take, page} = await minor()
  await take('told', {what: 'receipt'})
  const [{id, paper, number}] = (await page(officer)).steps
  t.deepEqual(listInvalidFields(await officer.postJson(number, {letter: 'มห 7', signedOn: '2027-01-16'})), ['signedOn'])
  t.is(
    (await officer.upload(number, {letter: 'มห 7', signedOn: '14/1/2570'}, {...signedScanUpload, field: 'scan'}))
      .status,
    303,
  )
  t.regex(await fetchPrintedDocumentText(officer, paper), new RegExp(`มห 7.*14 มกราคม.*${governor.name}`, 's'))
  t.is((await officer.get(`${paper}?as=scan`)).status, 200)
  t.deepEqual([(await governor.get(paper)).status, (await governor.get(`${paper}?as=scan`)).status], [200, 404])
  t.is((await officer.get(editDocumentWordingPath('docket-paper', id))).status, 409)

  await take('grounds-decided', {grounds: 'serious', words: 'มีหลักฐาน'})
  const form = signedOriginalPath('docket-paper', (await page(officer)).steps[0].id, 1)
  const {path} = await openSignatureForm(officer, form)
  const early = {paperNumber: 'มห 8', doneOn: '2027-01-14', reason: 'ตามทะเบียน'}
  t.deepEqual(listInvalidFields(await officer.postJson(path, early)), ['doneOn'])
  t.is((await officer.postJson(path, {paperNumber: 'มห 8', doneOn: '2027-01-15'})).status, 200)
  t.is((await page(officer)).steps[0].letter, 'มห 8')
})

once('a draft of the No Gift Policy is printed, and its memorandum reworded, before it is proposed', async (t) => {
  const {officer, governor} = await setUpComplaintCaseOffice(t)
  const policy = {fiscalYear: '2570', words: 'งดรับ งดให้\nจึงประกาศมาเพื่อทราบ', route: 'governor'}
  const draft = await officer.post('/integrity/gift-policies/new', {...policy, asDraft: 'on'})
  t.is((await officer.get(draft.location ?? '')).status, 200)
  const [editor, print, proposal] = (await officer.getJson(draft.location ?? '')).json().callout.items
  t.is((await fetchPrintedDocumentText(officer, print.href)).match(/จึงประกาศ/g)?.length, 1)
  t.is((await governor.get(editor.href)).status, 403)
  t.is((await submitEditedWording(officer, editor.href, withSentence)).status, 303)
  const {location} = await officer.post(proposal.href, policy)
  t.is((await governor.postJson(`${location}/signature`, {outcome: 'approve', version: 1})).status, 200)
  t.true((await fetchPrintedDocumentText(officer, `${location}/print`)).includes(sentence))
})

once('only the reporter can reword a gift report, and a default saved by HR changes no earlier report', async (t) => {
  const {officer, accused: official} = await setUpComplaintCaseOffice(t)
  const gift = {
    what1: 'ผ้าไหม',
    value1: '500',
    giver: 'ร้านโขงทอง',
    giverIs: 'other',
    receivedOn: '1/1/2570',
    occasion: 'ปีใหม่',
  }
  async function report(by = official) {
    const path = (await by.post('/integrity/gifts/new', gift)).location ?? ''
    const hasSentence = async () => (await fetchPrintedDocumentText(by, `${path}/print`)).includes(sentence)
    return {editor: editDocumentWordingPath('gift-report', path.split('/').at(-1) ?? ''), hasSentence}
  }
  const first = await report()
  t.is((await officer.get(first.editor)).status, 403)
  t.is((await submitEditedWording(official, first.editor, withSentence, {asDefault: 'on'})).status, 422)
  t.is(
    (await submitEditedWording(officer, (await report(officer)).editor, withSentence, {asDefault: 'on'})).status,
    303,
  )
  t.deepEqual([await first.hasSentence(), await (await report()).hasSentence()], [false, true])
  t.is((await submitEditedWording(official, first.editor, withSentence)).status, 303)
  t.true(await first.hasSentence())
})
