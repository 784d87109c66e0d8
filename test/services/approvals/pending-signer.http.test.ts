import test from 'ava'
import {setUpApprovalOffice} from '../../support/services/paper-office.ts'
import {fetchPrintedDocumentText} from '../../support/services/wording.ts'

test('a pending announcement names the signer for whom its request was last printed', async (t) => {
  const {deps, governor, staff, mandate} = await setUpApprovalOffice(t)
  const {client} = await staff('hr-head', 'หัวหน้ากลุ่มงานบุคคล')
  const deputy = await staff(null, 'นายวีระ รับมอบ')
  await mandate(deputy, {matters: ['gift-policy']})
  const policy = {fiscalYear: '2570', words: 'ไม่รับของขวัญ', route: 'governor'}
  const {location: request} = await client.post('/integrity/gift-policies/new', policy)
  const {id} = await deps.db.selectFrom('giftPolicy').select('id').executeTakeFirstOrThrow()
  for (const signer of [governor, deputy]) {
    t.is((await client.get(`${request}/print?signer=${signer.accountId}`)).status, 200)
    const text = await fetchPrintedDocumentText(client, `/integrity/gift-policies/${id}/print`)
    t.is(text.includes('(นายวีระ รับมอบ)'), signer === deputy)
  }
})
