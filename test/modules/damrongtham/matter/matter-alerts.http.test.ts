import test from 'ava'
import {setUpDamrongthamCentre} from '../../../support/modules/damrongtham/centre.ts'
import {docketCorrectionReason, postDocketCorrection} from '../../../support/modules/integrity/docket-corrections.ts'
import {readOpenAlerts} from '../../../support/services/alerts.ts'

test('redacting text and withdrawing a matter alert the centre’s superiors, except those whom the matter concerns', async (t) => {
  const {matter, head, chief, governor} = await setUpDamrongthamCentre(t)
  const {address} = await matter()
  t.is((await postDocketCorrection(head, `${address}/concern`, {named: 'head-of-office'})).status, 200)
  t.is((await head.post(`${address}/hiding`, {phrases: 'รถรับส่งนักเรียน', reason: docketCorrectionReason})).status, 303)
  t.is((await postDocketCorrection(head, `${address}/mistake`)).status, 200)
  t.like(await readOpenAlerts(governor), [{href: address}, {href: address}])
  t.deepEqual(await readOpenAlerts(chief), [])
})
