import test from 'ava'
import {translator} from '#core'
import {dutyById} from '#modules/duties/duty.store.ts'
import {buildChecklistWarningNotes} from '#modules/duties/list/warning.ts'
import {setUpPmqaYear} from '../../support/modules/duties/pmqa.ts'
import {postExpectingRedirect} from '../../support/modules/performance/agreements.ts'
import {addedWordingSentencePattern, addSentenceViaWordingEditor} from '../../support/services/form-wording.ts'
import {fetchPrintedDocumentText} from '../../support/services/wording.ts'

test('the PMQA memorandum is approved in the office’s wording, and the signer is warned of an unconfirmed checklist', async (t) => {
  const {deps, hr, head, year, step, decide} = await setUpPmqaYear(t, 2570, {isConfirmed: false})
  const editor = await addSentenceViaWordingEditor(t, `${year.address}/pmqa/review`, hr, head)
  await step('review')
  await decide('approve')
  const {id} = await deps.db.selectFrom('decision').select('id').executeTakeFirstOrThrow()
  t.regex(await fetchPrintedDocumentText(hr, `/decisions/${id}/print`), addedWordingSentencePattern)
  t.is((await hr.get(editor)).status, 409)
  t.regex(buildChecklistWarningNotes(await dutyById(deps.db, year.id), translator('en'))[0]?.forSigner ?? '', /^[ก-๎]/)
})

test('the PMQA memorandum names the level in Thai, and its approval slip warns of check points without evidence', async (t) => {
  const {deps, hr, year, step, answer} = await setUpPmqaYear(t)
  const [first, ...others] = (await hr.getJson(year.address)).json().items
  for (const {code} of others) await answer(code, [0, 1, 2])
  const {address, evidenceId} = await answer(first.code, [0])
  await postExpectingRedirect(t, hr, `${address}/withdrawal/${evidenceId}`, {reason: 'แนบผิด'})
  await step('review')
  const {id} = await deps.db.selectFrom('decision').select('id').executeTakeFirstOrThrow()
  t.regex(await fetchPrintedDocumentText(hr, `/decisions/${id}/print`), /ระดับพื้นฐาน \(Basic\).*ไม่มีหลักฐาน: 1\.1/s)
})
