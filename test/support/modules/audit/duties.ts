// Test fixtures that create findings, engagements and audit plans to which compliance rules apply.
import type {ExecutionContext} from 'ava'
import {newId} from '#lib'
import {createFormSubmitterForLink} from '../../../sweeps/duties/linked-form.ts'
import {buildCsvUploads, findingImportCsvHeader, pastFieldworkStartInput} from '../../services/moving-in/audit.ts'
import type {setUpAuditOffice, TestPersonWithClient} from './audit-office.ts'
import {paperApprovalInput, sampleScanUpload, setUpAuditUnitWithDraftPlan, submitWithScan} from './audit-paper.ts'
import {postAndAssertAccepted, readPageJson} from './audit-plans.ts'
import {writeFixtureInTransaction} from './findings.ts'

type Office = Awaited<ReturnType<typeof setUpAuditOffice>>

export const treasuryOfficeName = 'สำนักงานคลังจังหวัดมุกดาหาร'
export const evidenceUploads = [{...sampleScanUpload, field: 'files'}]
export const verificationInput = (onDay: string) => ({outcome: 'verified', onDay, words: 'ตรวจหลักฐานแล้ว'})

/**
 * Builds the context for a compliance test in which the chief auditor is the user who must meet the rule. The returned
 * `form` opens a form as the chief auditor.
 */
export const buildChiefAuditorContext = (t: ExecutionContext, {deps, chief}: Office) => ({
  deps,
  owner: chief.client,
  form: (href: string) => createFormSubmitterForLink(t, chief.client, href),
})

/**
 * Imports one finding, issued in March 2025, for each date in `lastFollowUps`. That date becomes the finding's latest
 * follow-up.
 */
export async function importFindings(t: ExecutionContext, {chief}: Office, lastFollowUps: string[]) {
  const lines = lastFollowUps.map(
    (day, index) =>
      `${treasuryOfficeName},เรื่องที่ ${index + 1},มห 0017.5/20,3/3/2568,ขาดใบเสร็จ,จัดหาให้ครบ,สูง,31/3/2570,20/3/2568,${day},กำลังแก้ไข`,
  )
  const {location} = await submitWithScan(
    chief.client,
    '/audit/findings/import',
    {},
    buildCsvUploads([findingImportCsvHeader, ...lines]),
  )
  t.is(location, '/audit/findings')
}

/**
 * Sets up the only engagement of the 2570 audit plan. The engagement was started on paper, and its start is entered
 * afterwards.
 */
export async function setUpEngagementStartedOnPaper(t: ExecutionContext, dates: Record<string, string> = {}) {
  const office = await setUpAuditUnitWithDraftPlan(t)
  const {chief, plan, record, auditors} = office
  await record(`${plan}/from-paper`, paperApprovalInput)
  const engagement = await postAndAssertAccepted(
    t,
    chief,
    (await readPageJson(chief, '/audit/engagements')).unopened[0].open.action,
  )
  await record(`${engagement}/from-paper`, {...pastFieldworkStartInput, leadId: auditors[0] ?? '', ...dates})
  return {...office, engagement}
}

/** Rewrites an auditor's postings, so that the auditor worked at the treasury until 30 September 2026. */
export const addFormerTreasuryPosting = ({deps, id}: Office, {caller}: TestPersonWithClient) =>
  writeFixtureInTransaction(deps, async (db) => {
    const posting = await db
      .selectFrom('officialPosting')
      .selectAll()
      .where('officialId', '=', caller.actor.officialId ?? '')
      .executeTakeFirstOrThrow()
    await db
      .updateTable('officialPosting')
      .set({unitId: id(treasuryOfficeName)})
      .where('id', '=', posting.id)
      .execute()
    await db
      .insertInto('officialPosting')
      .values({...posting, id: newId(), validFrom: '2026-10-01'})
      .execute()
  })
