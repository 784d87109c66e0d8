import test from 'ava'
import {postAcceptedForm, setUpCommitteeWithMembers} from '../../../support/modules/committee/meetings.ts'
import {fetchPrintedDocumentText} from '../../../support/services/wording.ts'

test('a draft invitation warns its signer only if it is too late to give members the required advance notice', async (t) => {
  const {secretary, committeeId} = await setUpCommitteeWithMembers(t, {})
  async function invitationFor(heldOn: string) {
    const meeting = await postAcceptedForm(t, secretary, '/meetings', {
      committeeId,
      heldOn,
      startsAt: '09:30',
      place: 'ห้องประชุม',
    })
    return fetchPrintedDocumentText(secretary, `${meeting}/invitation`)
  }
  t.regex(await invitationFor('15/1/2570'), /พ้นกำหนดส่งหนังสือเชิญแล้ว/)
  t.notRegex(await invitationFor('15/2/2570'), /พ้นกำหนดส่งหนังสือเชิญแล้ว/)
})
