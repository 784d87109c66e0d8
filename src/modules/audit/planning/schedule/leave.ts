// Days on which an auditor is not available for audits: leave, training, other work.
import {type Ability, can} from '#core'
import type {AuditorLeaveTable} from '../../fieldwork/engagement/tables.ts'
import {schedulePath} from './slot.ts'

export const auditorAbsencesPath = `${schedulePath}/leaves`
export const auditorAbsencePath = (id: string): string => `${auditorAbsencesPath}/${id}`

/** The types of absence. Their labels are the messages `schedule.leave.kind.<kind>`. */
export const auditorAbsenceKinds = ['vacation', 'sick', 'training', 'other-work'] as const
export type AuditorAbsenceKind = (typeof auditorAbsenceKinds)[number]

/**
 * An auditor's absence. `isFixed` marks leave that can be changed only on its own page, because it has been decided or
 * the schedule's form cannot represent it.
 */
export type Absence = AuditorLeaveTable & {isFixed?: boolean}

/** Whether this type of absence is leave that is stored in the personnel record. */
export const isVacationOrSickLeave = (kind: string): kind is 'vacation' | 'sick' =>
  kind === 'vacation' || kind === 'sick'

/** Whether the user may see an absence's note. The reason for sick or personal leave is hidden from colleagues. */
export const canSeeAbsenceNote = (ability: Ability, {kind, officialId}: Absence): boolean =>
  (kind !== 'sick' && kind !== 'leave') || can(ability, 'ask', 'OfficialLeave', {id: officialId})
