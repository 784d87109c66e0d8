import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {wipeDataAttachedToRecords} from '#services/disposal'
import {listDuplicateRegistryNumberQuestions} from '#services/documents'
import {idFromPath} from '../../support/modules/audit/audit-plans.ts'
import {setUpEngagementWithUsers} from '../../support/modules/audit/engagement-walk.ts'
import {findWordingEditorLink} from '../../support/modules/audit/rewording.ts'
import {unescapeTemplateHtml} from '../../support/pages/html.ts'
import {findSignedCopyForm, recordSignedCopy} from '../../support/services/signed-copies.ts'
import {submitEditedWording} from '../../support/services/wording.ts'

async function signedReport(t: ExecutionContext) {
  const office = await setUpEngagementWithUsers(t)
  const print = `${office.engagement}/follow-up/print`
  const {client} = office.chief
  const form = await recordSignedCopy(t, client, office.auditor.client, print)
  const listed = async () => [...((await client.get(print)).text.match(/มห 9\d\d/g) ?? [])]
  const isTaken = async (letter: string) =>
    (await listDuplicateRegistryNumberQuestions(office.deps.db, letter, '2027-01-15')).length > 0
  return {...office, client, form, listed, isTaken, print}
}

test('signed copies are listed by their dates, and can be corrected and withdrawn', async (t) => {
  const {client, form, listed, isTaken, print} = await signedReport(t)
  t.is((await client.post(form, {paperNumber: 'มห 900', doneOn: '4/1/2570'})).status, 303)
  t.deepEqual(await listed(), ['มห 901', 'มห 900'])
  t.is((await client.get(`${form}/2/scan`)).status, 404)
  const first = await findSignedCopyForm(client, form, 'มห 901')
  t.is((await client.get(first)).status, 200)

  const correction = {paperNumber: 'มห 902', doneOn: '2/1/2570', reason: 'พิมพ์ผิด', version: '1'}
  t.is((await client.post(first, correction)).status, 303)
  t.is((await client.post(first, {...correction, paperNumber: 'มห 903'})).status, 409)
  t.deepEqual(await listed(), ['มห 900', 'มห 902'])
  t.is((await client.get(`${form}/1/scan`)).status, 200)
  t.deepEqual([await isTaken('มห 901'), await isTaken('มห ๙๐๒')], [false, true])

  t.true((await client.get(print)).text.includes(`href="${first}"`))
  t.true((await client.get(first)).text.includes(`href="${first.replace('correction', 'withdrawal')}"`))
  t.is((await client.post(first.replace('correction', 'withdrawal'), {reason: 'ผิดฉบับ', version: '2'})).status, 303)
  t.deepEqual(await listed(), ['มห 900'])
  t.is((await client.get(`${form}/1/scan`)).status, 404)
  t.false(await isTaken('มห 902'))
})

test('a signed copy needs a number or a scan and a date that is not in the future, and is accepted only for document types that Mukda does not archive itself', async (t) => {
  const {client, form} = await signedReport(t)
  const valid = {paperNumber: 'มห 900', doneOn: '4/1/2570'}
  t.is((await client.post(form, {...valid, paperNumber: ''})).status, 422)
  t.is((await client.post(form, {...valid, doneOn: '16/1/2570'})).status, 422)
  t.is((await client.post(form.replace('follow-up-report', 'audit-notice'), valid)).status, 404)
  t.is((await client.post(form, valid)).status, 303)
})

test('destroying a record deletes the scans of its signed copies', async (t) => {
  const {deps, chief, engagement} = await signedReport(t)
  const scans = () => deps.db.selectFrom('file').select('id').where('subject', '=', 'IssuedPaper').execute()
  t.is((await scans()).length, 1)
  await transact(deps, chief.caller, (tx) => wipeDataAttachedToRecords(tx, {Engagement: [idFromPath(engagement)]}))
  t.deepEqual(await scans(), [])
})

test('recording that a follow-up report was signed clears the text added for that report only, and keeps the unit’s default wording', async (t) => {
  const {chief, auditor, engagement} = await setUpEngagementWithUsers(t)
  for (const print of [`${engagement}/follow-up/print`, '/audit/findings/report?from=1/10/2569&to=15/1/2570']) {
    const editor = await findWordingEditorLink(chief, print)
    await submitEditedWording(chief.client, editor, (text) => `${text}\nถ้อยคำประจำ`, {asDefault: 'on'})
    await submitEditedWording(chief.client, editor, (text) => `${text}\nไตรมาสนี้ขอให้กำชับ`)
    t.regex((await chief.client.get(print)).text, /ถ้อยคำนี้แก้ไขไว้เมื่อ.*ไตรมาสนี้/s)
    await recordSignedCopy(t, chief.client, auditor.client, print)
    const {text} = await chief.client.get(print)
    t.notRegex(text, /ถ้อยคำนี้แก้ไขไว้เมื่อ|ไตรมาสนี้/)
    t.regex(text, /ถ้อยคำประจำ/)
  }
})

test('recording an older signed copy keeps the remark that was drafted for the next report', async (t) => {
  const {chief, client, form, engagement} = await signedReport(t)
  const print = `${engagement}/follow-up/print`
  await submitEditedWording(client, await findWordingEditorLink(chief, print), (text) => `${text}\nไตรมาสนี้ขอให้กำชับ`)
  t.is((await client.post(form, {paperNumber: 'มห 800', doneOn: '5/10/2569'})).status, 303)
  t.regex((await client.get(print)).text, /ไตรมาสนี้/)
})

test('a signed copy is listed with the period of the report that was printed', async (t) => {
  const {client} = (await setUpEngagementWithUsers(t)).chief
  const print = await client.get('/audit/findings/report?from=1/10/2569&to=31/12/2569')
  const [link = ''] = /\/documents\/[\w/-]+\/signed-copies[^"]*/.exec(unescapeTemplateHtml(print.text)) ?? []
  const {action, form} = (await client.getJson(link)).json()
  await client.post(action, {paperNumber: 'มห 900', doneOn: '4/1/2570', period: form.fields.period.value})
  const next = await client.get('/audit/findings/report?from=1/1/2570&to=15/1/2570')
  t.regex(next.text, /1 ต\.ค\. 2569 – 31 ธ\.ค\. 2569: ต้นฉบับที่ลงนาม ที่ มห 900/)
})

test('a signed copy shows that the signer changed the text, and only the document’s authors can read the changes', async (t) => {
  const {client, auditor, form, engagement} = await signedReport(t)
  const page = async (reader = client) => (await reader.get(`${engagement}/follow-up/print`)).text
  const copy = {paperNumber: 'มห 900', doneOn: '4/1/2570'}
  await client.post(form, {...copy, signerChanges: 'ตัดย่อหน้าท้าย'})
  t.regex(await page(auditor.client), /ผู้ลงนามได้แก้ไขถ้อยคำ/)
  t.notRegex(await page(auditor.client), /ตัดย่อหน้าท้าย/)
  const second = await findSignedCopyForm(client, form, 'มห 900')
  t.is((await client.post(second, {...copy, paperNumber: 'มห 902', reason: 'พิมพ์ผิด', version: '1'})).status, 303)
  t.regex(await page(), /ผู้ลงนามได้แก้ไขถ้อยคำ.*ตัดย่อหน้าท้าย/)
  await client.post(second, {...copy, signerChanges: '', reason: 'ผิดฉบับ', version: '2'})
  t.notRegex(await page(), /ผู้ลงนามได้แก้ไขถ้อยคำ/)
})

test('the wording editor shows the period of the printed report, and returns to that report', async (t) => {
  const {client} = (await setUpEngagementWithUsers(t)).chief
  const print = '/audit/findings/report?from=2026-04-01&to=2026-06-30'
  const [editor = ''] =
    /\/documents\/[\w/-]+\/wording[^"]*/.exec(unescapeTemplateHtml((await client.get(print)).text)) ?? []
  const {shippedHref} = (await client.getJson(editor)).json()
  for (const path of [editor, shippedHref]) t.regex((await client.get(path)).text, /30 มิถุนายน/)
  t.is((await submitEditedWording(client, editor, (text) => `${text}\nขอให้กำชับ`)).location, print)
  for (const end of ['x', '2026-03-31']) t.is((await client.get(editor.replace('2026-06-30', end))).status, 404)
})
