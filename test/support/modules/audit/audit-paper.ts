import type {ExecutionContext} from 'ava'
import type {Client} from '../../app.ts'
import {sampleFileBytes} from '../../services/files.ts'
import {importTable} from '../../services/import-table.ts'
import {confirmAsSecondPerson} from '../personnel/comparison.ts'
import {setUpAuditOffice} from './audit-office.ts'
import {extractFormErrors, planItemInput, postAndAssertAccepted, readPageJson} from './audit-plans.ts'

export const sampleScanUpload = {field: 'scans', name: 'หนังสือ.pdf', bytes: sampleFileBytes.pdf}
export const paperApprovalInput = {doneOn: '25/9/2569', signer: 'นายสมชาย ใจดี', paperNumber: 'ยส 0017.5/41'}

/** Fetches a form's current version, and submits `fields` with that version and `files`. */
export async function submitWithScan(
  client: Client,
  path: string,
  fields: Record<string, string>,
  files = [sampleScanUpload],
) {
  const version = /name="version" value="(\d+)"/.exec((await client.get(path)).text)?.[1] ?? '0'
  return importTable(client, path, {version, ...fields}, files)
}

type Mark = {
  label: string
  doneOn: string
  correct: string
  withdraw: string
  scans: {id: string}[]
  parts: {href: string}[]
}

/** Returns the actions that a record's page lists as signed on paper and entered later. */
export async function readActionsSignedOnPaper(client: Client, path: string): Promise<Mark[]> {
  const {panels} = (await client.getJson(path)).json()
  return panels.find(({view}: {view: string}) => view === 'signatures/_panel')?.model.acts ?? []
}

/** An audit unit on 25 January 2570, with the draft of this year's plan. */
export async function setUpAuditUnitWithDraftPlan(t: ExecutionContext) {
  const office = await setUpAuditOffice(t, {today: '2027-01-25'})
  const {chief} = office
  const agency = office.id('สำนักงานคลังจังหวัดมุกดาหาร')
  const auditors: string[] = (await readPageJson(chief, '/audit/auditors')).items.map(({id}: {id: string}) => id)
  const plan = await postAndAssertAccepted(t, chief, '/audit/plans', {year: '2570'})
  await postAndAssertAccepted(t, chief, `${plan}/items`, planItemInput({agency, auditors}))
  /**
   * Submits a form as the chief auditor, and asserts that it is accepted.
   * @returns The redirect path.
   */
  async function record(path: string, fields: Record<string, string>, files = [sampleScanUpload]) {
    const sent = await submitWithScan(chief.client, path, fields, files)
    t.is(sent.status, 303, `${path}: ${extractFormErrors(sent.text)}`)
    return sent.location ?? ''
  }
  /** Submits a form about the chief auditor's own work as the chief auditor, and has the head of HR verify it. */
  async function recordOwn(path: string, fields: Record<string, string>, files = [sampleScanUpload]) {
    const second = await office.staff('hr-head', 'ผู้ตรวจเทียบ')
    await confirmAsSecondPerson(second.client, await submitWithScan(chief.client, path, fields, files))
  }
  /**
   * Submits a form as the chief auditor, and asserts that it is rejected.
   * @returns The response's HTML.
   */
  async function refused(path: string, fields: Record<string, string>, files = [sampleScanUpload]) {
    const sent = await submitWithScan(chief.client, path, fields, files)
    t.true([409, 422].includes(sent.status), `${path}: ${sent.status}`)
    return sent.text
  }
  async function mark(path: string, label: string) {
    const found = (await readActionsSignedOnPaper(chief.client, path)).find((each) => each.label === label)
    if (!found) throw new Error(`${path} has no mark ${label}`)
    return found
  }
  return {...office, agency, auditors, plan, record, recordOwn, refused, mark}
}
