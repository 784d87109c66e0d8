import type {ExecutionContext} from 'ava'
import {newId} from '#lib'
import type {EngagementTable} from '#modules/audit/tables.ts'
import {postAndAssertAccepted} from './audit-plans.ts'
import {setUpAuditInFieldwork, writeFixtureInTransaction} from './findings.ts'

/** An engagement ready for its report: its objective has a conclusion, and the agency has answered its one finding. */
export async function setUpEngagementReadyForReport(
  t: ExecutionContext,
  changes: {today?: string} & Partial<EngagementTable> = {},
) {
  const office = await setUpAuditInFieldwork(t, changes)
  const {deps, add, bring, engagementId} = office
  const made = await add()
  await writeFixtureInTransaction(deps, async (db) => {
    await db
      .insertInto('engagementObjective')
      .values({
        id: newId(),
        engagementId,
        position: 1,
        objective: 'ให้มั่นใจว่าเบิกจ่ายถูกต้อง',
        conclusion: 'ส่วนใหญ่ถูกต้อง',
        version: 1,
      })
      .execute()
    await db.updateTable('finding').set({state: 'responded', issuedOn: '2027-01-05'}).execute()
  })
  await bring({
    state: 'response',
    fieldworkEndedOn: '2026-12-30',
    draftIssuedOn: '2027-01-05',
    responseDueOn: '2027-01-14',
    conclusion: 'ควรปรับปรุงการควบคุมภายใน',
    ...changes,
  })
  return {...office, finding: made, report: `${office.address}/report`}
}

export type EngagementReadyForReport = Awaited<ReturnType<typeof setUpEngagementReadyForReport>>

/**
 * Writes the audit report and submits it for approval.
 * @returns The approval request's path.
 */
export async function writeAndSubmitReport(
  t: ExecutionContext,
  {auditor, chief, report}: EngagementReadyForReport,
  version = '0',
) {
  await postAndAssertAccepted(t, auditor, `${report}/edit`, {
    summary: 'พบการเบิกจ่ายไม่มีหลักฐาน',
    rating: 'ควรปรับปรุง',
    version,
  })
  return postAndAssertAccepted(t, chief, `${report}/proposal`, {route: 'governor', note: ''})
}
