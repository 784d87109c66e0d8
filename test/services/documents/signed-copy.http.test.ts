import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {wipe} from '#services/disposal'
import {duplicateNumberQuestions} from '#services/documents'
import {idIn} from '../../support/audit/audit-plans.ts'
import {engagementOffice} from '../../support/audit/engagement-walk.ts'
import {onBoth} from '../../support/database.ts'
import {recordSignedCopy} from '../../support/services/signed-copies.ts'

async function signedReport(t: ExecutionContext) {
  const office = await engagementOffice(t)
  const print = `${office.engagement}/follow-up/print`
  const {client} = office.chief
  const form = await recordSignedCopy(t, client, office.auditor.client, print)
  const listed = async () => [...((await client.get(print)).text.match(/มห 9\d\d/g) ?? [])]
  const isTaken = async (letter: string) =>
    (await duplicateNumberQuestions(office.deps.db, letter, '2027-01-15')).length > 0
  return {...office, client, form, listed, isTaken}
}

onBoth(test)('signed copies are listed by their dates, and can be corrected and withdrawn', async (t) => {
  const {client, form, listed, isTaken} = await signedReport(t)
  t.is((await client.post(form, {letter: 'มห 900', signedOn: '4/1/2570'})).status, 303)
  t.deepEqual(await listed(), ['มห 901', 'มห 900'])
  t.is((await client.get(`${form}/2/scan`)).status, 404)
  t.true((await client.get(form)).text.includes(`${form}/1`))
  t.is((await client.get(`${form}/1`)).status, 200)

  const correction = {letter: 'มห 902', signedOn: '2/1/2570', reason: 'พิมพ์ผิด', version: '1'}
  t.is((await client.post(`${form}/1`, correction)).status, 303)
  t.is((await client.post(`${form}/1`, {...correction, letter: 'มห 903'})).status, 409)
  t.deepEqual(await listed(), ['มห 900', 'มห 902'])
  t.is((await client.get(`${form}/1/scan`)).status, 200)
  t.deepEqual([await isTaken('มห 901'), await isTaken('มห ๙๐๒')], [false, true])

  t.is((await client.post(`${form}/1`, {...correction, withdraw: 'on', version: '2'})).status, 303)
  t.deepEqual(await listed(), ['มห 900'])
  t.is((await client.get(`${form}/1/scan`)).status, 404)
  t.false(await isTaken('มห 902'))
})

test('a copy needs a number or a scan, a past date, and a document that has no archived text', async (t) => {
  const {client, form} = await signedReport(t)
  const valid = {letter: 'มห 900', signedOn: '4/1/2570'}
  t.is((await client.post(form, {...valid, letter: ''})).status, 422)
  t.is((await client.post(form, {...valid, signedOn: '16/1/2570'})).status, 422)
  t.is((await client.post(form.replace('follow-up-report', 'audit-notice'), valid)).status, 404)
  t.is((await client.post(form, valid)).status, 303)
})

test('destroying a record deletes the scans of its signed copies', async (t) => {
  const {deps, chief, engagement} = await signedReport(t)
  const scans = () => deps.db.selectFrom('file').select('id').where('subject', '=', 'IssuedPaper').execute()
  t.is((await scans()).length, 1)
  await transact(deps, chief.caller, (tx) => wipe(tx, {Engagement: [idIn(engagement)]}))
  t.deepEqual(await scans(), [])
})
