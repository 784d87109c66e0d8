import type {ExecutionContext} from 'ava'
import {type Day, fiscalYearOf} from '#thai'
import {setRecordsBeginDate} from '../../services/live.ts'
import {externalAssessmentInput, externalAssessmentsUrl} from '../quality/quality.ts'
import {setUpAuditOffice, type TestPersonWithClient} from './audit-office.ts'
import {approveInput, postAndAssertAccepted, readPageJson} from './audit-plans.ts'

/** An audit unit whose records begin, by default, with fiscal year 2570. */
export async function setUpAuditUnitForYearlyDuties(
  t: ExecutionContext,
  {recordsBeginOn = '2026-10-01', ...options}: {today?: string; recordsBeginOn?: Day} = {},
) {
  const office = await setUpAuditOffice(t, options)
  await setRecordsBeginDate(office.deps, 'records.audit', recordsBeginOn)
  const auditorId = office.auditor.caller.actor.officialId ?? ''
  return {...office, owner: office.chief.client, auditorId, auditorPage: `/audit/auditors/${auditorId}`}
}

export async function approveCharter(
  t: ExecutionContext,
  {chief, governor}: {chief: TestPersonWithClient; governor: TestPersonWithClient},
) {
  const charter = await postAndAssertAccepted(t, chief, '/audit/charter', {text: 'ข้อ 1 วัตถุประสงค์'})
  const request = await postAndAssertAccepted(t, chief, `${charter}/proposal`, {route: 'governor', note: ''})
  await postAndAssertAccepted(t, governor, `${request}/signature`, approveInput)
  return charter
}

/** Concludes a past external assessment with only an overall result, without scoring its practices. */
export async function concludeWithOverallResult(
  t: ExecutionContext,
  chief: TestPersonWithClient,
  assessment: string,
  completedOn: Day,
) {
  const {form} = await readPageJson(chief, `${assessment}/conclusion`)
  await postAndAssertAccepted(t, chief, `${assessment}/conclusion`, {
    verdict: 'เป็นไปตามมาตรฐาน',
    summary: 'ตามรายงาน',
    completedOn,
    version: String(form.version),
  })
}

export async function enterPastAssessment(
  t: ExecutionContext,
  chief: TestPersonWithClient,
  completedOn: Day,
): Promise<string> {
  const assessment = await postAndAssertAccepted(
    t,
    chief,
    externalAssessmentsUrl,
    externalAssessmentInput({year: String(fiscalYearOf(completedOn)), dueOn: completedOn}),
  )
  await concludeWithOverallResult(t, chief, assessment, completedOn)
  return assessment
}
