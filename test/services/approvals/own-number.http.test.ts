import test from 'ava'
import {setUpComplaintCaseOffice} from '../../support/modules/integrity/dockets.ts'
import {buildNamedPdfUpload} from '../../support/services/stored-files.ts'

test('the paper form stores the number of a docket’s document in its step', async (t) => {
  const {deps, docket, head, chief, governor} = await setUpComplaintCaseOffice(t)
  const {put, send, sign, page, address} = await docket()
  await put('screened', {end: 'ours', proposedOn: '2026-10-02'}, '2026-10-02')
  await send('grounds-decided', {grounds: 'serious', words: 'มีหลักฐานการโอนเงิน'})
  await sign([chief], {outcome: 'agree'})
  const form = `${(await page()).waiting[0].decision}/paper`
  const {version, subjectId} = await deps.db.selectFrom('decision').selectAll().executeTakeFirstOrThrow()
  const fields = {
    outcome: 'approve',
    signedOn: '15/1/2570',
    signer: governor.accountId,
    letter: 'มห 0017.5/9',
    version: String(version),
  }
  t.is((await head.upload(form, fields, buildNamedPdfUpload('signed.pdf', 'scan'))).status, 303)
  const step = await deps.db.selectFrom('docketStep').select('letter').where('id', '=', subjectId).executeTakeFirst()
  t.is(step?.letter, 'มห 0017.5/9')
  t.regex((await head.get(`${address}/steps/${subjectId}/paper`)).text, /มห 0017\.5\/9/)
})
