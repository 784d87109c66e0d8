import type {ExecutionContext} from 'ava'
import type {TestResponse} from '../app.ts'
import type {TestPersonWithClient} from '../modules/audit/audit-office.ts'
import {insertTestOfficial} from '../modules/personnel/officials.ts'
import {sampleFileBytes} from './files.ts'
import {setUpApprovalOffice} from './paper-office.ts'

/**
 * Sets up an office whose governor and Chief of the Provincial Office are in the personnel register but have no
 * account, and so sign on paper.
 */
export async function setUpPaperSigningOffice(t: ExecutionContext) {
  const office = await setUpApprovalOffice(t)
  const {deps, home} = office
  await deps.db.deleteFrom('roleGrant').where('accountId', '=', office.governor.accountId).execute()
  const holder = (firstName: string, positionTitle: string, unitId = home, more = {}) =>
    insertTestOfficial(deps, unitId, {firstName, positionTitle, positionType: 'อำนวยการ', positionLevel: 'สูง', ...more})
  const governorId = await holder('วิชัย', 'ผู้ว่าราชการจังหวัด (นักปกครอง)', home, {positionType: 'บริหาร'})
  const chiefId = await holder('สมศรี', 'หัวหน้าสำนักงานจังหวัด')
  /** Submits a purchase for approval, and backdates the request so that it has been pending since 8 January. */
  async function waiting(...how: Parameters<typeof office.proposed>) {
    const paper = await office.proposed(...how)
    await deps.db.updateTable('decisionStep').set({sinceOn: '2027-01-08'}).where('state', '=', 'current').execute()
    return paper
  }
  async function versionOf(paper: string): Promise<string> {
    const row = deps.db.selectFrom('decision').select('version').where('id', '=', requestIdFromPath(paper))
    return String((await row.executeTakeFirstOrThrow()).version)
  }
  const record = async (paper: string, fields: Record<string, string>, by: TestPersonWithClient = office.clerk) =>
    by.client.upload(`${paper}/paper`, {version: await versionOf(paper), ...fields}, sampleScanUpload)
  return {...office, holder, governorId, chiefId, waiting, versionOf, record}
}

export const sampleScanUpload = {field: 'scan', name: 'แฟ้ม.pdf', bytes: sampleFileBytes.pdf}

export const requestIdFromPath = (paper: string): string => paper.split('/').at(-1) ?? ''

/** Returns the names of the fields that a rejected form's error summary links to. */
export const extractErrorFields = ({text}: TestResponse): string[] =>
  [...text.matchAll(/href="#f-([\w-]+)"/g)].map(([, name = '']) => name.replace(/-0$/, '')).sort()
