// An auditor: an official posted to an internal audit unit, with everything that affects his independence and
// proficiency.
import type {AuditorDutyTable} from '../../tables.ts'

/** Duties that an auditor may not have (internal audit rule of the Ministry of Finance). */
export const incompatibleDuties = ['finance', 'accounting', 'procurement', 'core-mission'] as const

/** Membership of a committee should be avoided. */
export const dutyKinds = [...incompatibleDuties, 'committee'] as const
export type DutyKind = (typeof dutyKinds)[number]

export const auditorsPath = '/audit/auditors'
export const auditorPath = (id: string): string => `${auditorsPath}/${id}`
export const confirmationPath = (unitId: string): string => `/audit/units/${unitId}/confirmation`

export const incompatibleDutyRule = 'comptroller-general/auditor-no-incompatible-duty'
export const committeeDutyRule = 'comptroller-general/auditor-committee-duty'
export const ethicsRule = 'comptroller-general/code-of-ethics-acknowledged'
export const trainingRule = 'internal-auditors/auditor-training-hours'
export const independenceRule = 'internal-auditors/independence-confirmed-yearly'

/** Whether somebody has a duty on a day. */
export const isHeldOn = ({fromDay, toDay}: Pick<AuditorDutyTable, 'fromDay' | 'toDay'>, day: string): boolean =>
  fromDay <= day && (toDay === null || day <= toDay)

/** Hours as stored. Exact, because only quarters are accepted. */
export const minutesOf = (hours: number): number => hours * 60

/** Minutes as hours, exact to two decimals. */
export const hoursOf = (minutes: number): number => minutes / 60
