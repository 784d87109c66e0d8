import type {ExecutionContext} from 'ava'
import {type Day, fiscalYearOf} from '#thai'
import {externalAssessmentInput, externalAssessmentsUrl} from '../quality/quality.ts'
import {setRecordsBeginDate} from '../services/live.ts'
import {auditOffice, type Staff} from './audit-office.ts'
import {approveInput, postAccepted, readPageJson} from './audit-plans.ts'

/** An audit unit whose records begin with fiscal year 2570. */
export async function setUpAuditUnitForYearlyDuties(t: ExecutionContext, options: {today?: string} = {}) {
  const office = await auditOffice(t, options)
  await setRecordsBeginDate(office.deps, 'records.audit', '2026-10-01')
  const auditorId = office.auditor.caller.actor.officialId ?? ''
  return {...office, owner: office.chief.client, auditorId, auditorPage: `/audit/auditors/${auditorId}`}
}

export async function approveCharter(t: ExecutionContext, {chief, governor}: {chief: Staff; governor: Staff}) {
  const charter = await postAccepted(t, chief, '/audit/charter', {text: 'ข้อ 1 วัตถุประสงค์'})
  const request = await postAccepted(t, chief, `${charter}/proposal`, {route: 'governor', note: ''})
  await postAccepted(t, governor, `${request}/signature`, approveInput)
  return charter
}

/** Concludes a past external assessment with only an overall result, without scoring its practices. */
export async function concludeWithOverallResult(
  t: ExecutionContext,
  chief: Staff,
  assessment: string,
  completedOn: Day,
) {
  const {form} = await readPageJson(chief, `${assessment}/conclusion`)
  await postAccepted(t, chief, `${assessment}/conclusion`, {
    verdict: 'เป็นไปตามมาตรฐาน',
    summary: 'ตามรายงาน',
    completedOn,
    version: String(form.version),
  })
}

export async function enterPastAssessment(t: ExecutionContext, chief: Staff, completedOn: Day): Promise<string> {
  const assessment = await postAccepted(
    t,
    chief,
    externalAssessmentsUrl,
    externalAssessmentInput({year: String(fiscalYearOf(completedOn)), dueOn: completedOn}),
  )
  await concludeWithOverallResult(t, chief, assessment, completedOn)
  return assessment
}
