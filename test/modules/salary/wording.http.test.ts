import test from 'ava'
import {editDocumentWordingPath} from '#services/documents'
import {type Fields, prefilledValues} from '../../support/modules/personnel/official-form.ts'
import {ratesWithinBudget, readPageModel, setUpSalaryRoundOffice} from '../../support/modules/salary/salary.ts'
import {recordSignedCopy} from '../../support/services/signed-copies.ts'
import {buildNamedPdfUpload} from '../../support/services/stored-files.ts'
import {fetchPrintedDocumentText, submitEditedWording} from '../../support/services/wording.ts'

test('HR can reword a round’s order, memorandum, announcement and letters until each is issued', async (t) => {
  const {hr, people, answered, save, settle, issue} = await setUpSalaryRoundOffice(t)
  const {round, pool} = await answered()
  await save(pool, ratesWithinBudget)
  const [, order = ''] = await settle(round)
  const records = {order, 'personnel-order-request': order, 'salary-percentages': round, 'salary-letter': round}
  const editors = Object.entries(records).map(([name, path]) => editDocumentWordingPath(name, path.slice(-26)))
  for (const [at, editor] of editors.entries()) {
    t.is((await people.เอก.client.get(editor)).status, 404)
    t.is((await submitEditedWording(hr, editor, (text) => `${text}\nข้อความเพิ่มที่ ${at}`)).status, 303)
  }
  await issue(order)
  for (const form of ['publication', 'letters']) await save(`${round}/${form}`)
  const request = /\/decisions\/\w+/.exec(JSON.stringify((await readPageModel(hr, order)).facts))?.[0]
  for (const [at, path] of [order, request, `${round}/publication`, `${round}/letters`].entries())
    t.true((await fetchPrintedDocumentText(hr, `${path}/print`)).includes(`ข้อความเพิ่มที่ ${at}`), path)
  for (const editor of editors) t.is((await hr.get(editor)).status, 409)
  await recordSignedCopy(t, hr, people.เอก.client, `${round}/letters/print`)
})

test('when the signer changes a salary order, the changes are recorded and HR gets links to amend each official’s increase', async (t) => {
  const {deps, hr, governor, answered, save, settle} = await setUpSalaryRoundOffice(t)
  const {round, pool} = await answered()
  await save(pool, ratesWithinBudget)
  const [, order = ''] = await settle(round)
  const request = (await hr.post(`${order}/proposal`, {route: 'governor'})).location?.split('?')[0]
  const signature = {
    ...(prefilledValues((await readPageModel(hr, `${request}/paper`)).form) as Fields),
    outcome: 'approve',
    signedOn: deps.clock.today(),
  }
  t.is((await hr.upload(`${request}/paper`, signature, buildNamedPdfUpload('signed.pdf', 'scan'))).status, 303)
  t.regex((await hr.get(`${order}/issue`)).text, /โปรดออกคำสั่งนี้แยกจากฉบับอื่น/)
  await save(`${order}/issue`, {signerChanges: 'แก้ร้อยละของลำดับที่ 1'})
  t.regex((await hr.get(`${order}/print`)).text, /แก้ร้อยละของลำดับที่ 1/)
  const [amendment = ''] = /[\w/-]+\/amendment(?=")/.exec((await hr.get(order)).text) ?? []
  t.truthy((await readPageModel(hr, amendment)).form.fields.ownPercent)
  t.is((await readPageModel(governor, order)).roundAmendment, null)
})
