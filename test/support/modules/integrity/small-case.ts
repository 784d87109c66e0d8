// A complaint case in the office with four accounts.

import type {FourAccountOffice} from '../../services/four-accounts.ts'
import {sampleScanUpload} from '../audit/audit-paper.ts'

const today = '25/1/2570'
export const dismissComplaintInput = {end: 'closed', words: 'ไม่มีข้อกล่าวหา'}

/**
 * Enters a complaint as HR. The chief auditor manages the case if it is against the head of HR, and otherwise HR does.
 */
export async function openComplaintInMinimalOffice(
  office: FourAccountOffice,
  against: {name: string},
  typed: Record<string, string> = {},
) {
  const {deps, hr, auditor, governor} = office
  await hr.client.post('/integrity/complaints/new', {
    ...{channel: 'commander', sender: 'กรม', receivedOn: '1/9/2569', title: 'รับเงิน', category: 'corruption'},
    ...{accused: against.name, what: 'รับเงินจากผู้รับจ้าง', signed: 'no', ...typed},
  })
  const docket = () => deps.db.selectFrom('docket').selectAll().orderBy('id', 'desc').executeTakeFirstOrThrow()
  const path = `/integrity/dockets/${(await docket()).id}`
  const {client} = against.name === hr.name ? auditor : hr
  const post = {personnelType: 'ข้าราชการ', rank: 'วิชาการ ชำนาญการ', administration: 'provincial', source: 'ก.พ. 7'}
  await client.post(`${path}/steps/new/post-stated`, {...post, onDay: today})
  return {
    path,
    record: (kind: string, fields: object) =>
      client.upload(
        `${path}/steps/new/${kind}?paper=1`,
        {onDay: today, signer: governor.name, ...fields},
        sampleScanUpload,
      ),
    admit: ({accountId}: {accountId: string}) =>
      client.post(`${path}/readers/new`, {account: accountId, letter: '1/2570', untilOn: today}),
    state: async () => (await docket()).state,
  }
}
