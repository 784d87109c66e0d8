import test from 'ava'
import {translator} from '#core'
import {dutyById} from '#modules/duties/duty.store.ts'
import {doubtNotes} from '#modules/duties/list/doubt.ts'
import {pmqaOffice} from '../../support/duties/pmqa.ts'
import {addedSentence, rewordFrom} from '../../support/services/form-wording.ts'
import {printedText} from '../../support/services/wording.ts'

test('the PMQA memorandum is approved in the office’s wording, and the doubt about its list is for the signer', async (t) => {
  const {deps, hr, head, year, step, decide} = await pmqaOffice(t)
  const editor = await rewordFrom(t, `${year.address}/pmqa/review`, hr, head)
  await step('review')
  await decide('approve')
  const {id} = await deps.db.selectFrom('decision').select('id').executeTakeFirstOrThrow()
  t.regex(await printedText(hr, `/decisions/${id}/print`), addedSentence)
  t.is((await hr.get(editor)).status, 409)
  t.regex(doubtNotes(await dutyById(deps.db, year.id), translator('en'))[0]?.forSigner ?? '', /^[ก-๎]/)
})
