// Fixtures for data subject requests and data breaches that have a pending duty. Each return value can be passed to the
// scenarios in test/sweeps/duties.

import type {ExecutionContext} from 'ava'
import {
  dataBreachesUrl,
  dataRequestsUrl,
  locationHeader,
  readBreachVersion,
  setUpDataProtectionOffice,
} from './privacy.ts'

/** A request that was received on 4 January 2027. */
export async function setUpPendingDataRequest(t: ExecutionContext, kind: 'see' | 'erase') {
  const {deps, guardian: owner} = await setUpDataProtectionOffice(t)
  const letter = {kind, from: 'public', applicant: 'นางมี นา', contact: '042', identifiedBy: 'บัตร', words: 'ตามคำขอ'}
  t.is((await owner.post(`${dataRequestsUrl}/new`, {...letter, receivedOn: '2027-01-04'})).status, 303)
  return {deps, owner}
}

const known = {title: 'อีเมลผิดผู้รับ', knownOn: '2027-01-13', knownTime: '14.30', kinds: 'confidentiality', risk: 'some'}
const parts = {nature: 'บัญชีเงินเดือน', persons: '18', contact: '042', effects: 'อาจถูกแอบอ้าง', measures: 'เรียกคืนแล้ว'}

/**
 * Sets up a data breach with exactly one outstanding obligation, due by 16 January 2027. `owes` selects the obligation:
 * the first notice, a supplement to that notice, or notifying the affected people ('telling').
 */
export async function setUpPendingDataBreach(t: ExecutionContext, owes: 'notice' | 'supplement' | 'telling') {
  const {deps, guardian: owner} = await setUpDataProtectionOffice(t)
  const facts = {...known, ...(owes !== 'supplement' && parts), ...(owes === 'telling' && {risk: 'high'})}
  const path = locationHeader(await owner.postJson(`${dataBreachesUrl}/new`, facts))
  const take = async (step: string, fields: object) =>
    t.is(
      (await owner.postJson(`${path}/${step}`, {...fields, version: await readBreachVersion(owner, path)})).status,
      200,
    )
  const stated = owes === 'supplement' && {isNoticeComplete: 'no'}
  if (owes !== 'notice') await take('notice', {notifiedOn: '2027-01-14', notifiedTime: '9.00', ...stated})
  if (owes === 'supplement') await take('facts', {...known, ...parts, ...stated})
  return {deps, owner, take}
}
