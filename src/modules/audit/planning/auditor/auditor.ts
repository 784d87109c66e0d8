// Definitions for the independence and proficiency of auditors. An auditor is an official posted to an internal audit
// unit.
import type {AuditorDutyTable} from '../../tables.ts'

/** Duties that an auditor may not have (internal audit rule of the Ministry of Finance). */
export const incompatibleDuties = ['finance', 'accounting', 'procurement', 'core-mission'] as const

/** All types of duty besides auditing: the forbidden duties, and committee membership, which is only discouraged. */
export const auditorDutyKinds = [...incompatibleDuties, 'committee'] as const
export type AuditorDutyKind = (typeof auditorDutyKinds)[number]

export const auditorsPath = '/audit/auditors'
export const auditorPath = (id: string): string => `${auditorsPath}/${id}`
export const independenceConfirmationPath = (unitId: string): string => `/audit/units/${unitId}/confirmation`

export const incompatibleDutyRuleId = 'comptroller-general/auditor-no-incompatible-duty'
export const committeeDutyRuleId = 'comptroller-general/auditor-committee-duty'
export const ethicsAcknowledgementRuleId = 'comptroller-general/code-of-ethics-acknowledged'
export const auditorTrainingHoursRuleId = 'internal-auditors/auditor-training-hours'
export const independenceConfirmationRuleId = 'internal-auditors/independence-confirmed-yearly'

/** Whether the period of a duty includes the date. */
export const isDutyActiveOn = ({fromDay, toDay}: Pick<AuditorDutyTable, 'fromDay' | 'toDay'>, day: string): boolean =>
  fromDay <= day && (toDay === null || day <= toDay)

/** Converts hours to minutes for storage. The result is a whole number, because only quarter hours are accepted. */
export const hoursToMinutes = (hours: number): number => hours * 60

/** Converts stored minutes to hours. The result has at most two decimals. */
export const minutesToHours = (minutes: number): number => minutes / 60
