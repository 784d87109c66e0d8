// Days on which an auditor is not available for audits: leave, training, other work.
import {type Ability, can} from '#core'
import type {AuditorLeaveTable} from '../../fieldwork/engagement/tables.ts'
import {schedulePath} from './slot.ts'

export const leavesPath = `${schedulePath}/leaves`
export const leavePath = (id: string): string => `${leavesPath}/${id}`

/** Words `schedule.leave.kind.<kind>`. */
export const leaveKinds = ['vacation', 'sick', 'training', 'other-work'] as const
export type LeaveKind = (typeof leaveKinds)[number]

/** `isFixed`: leave that is decided, or that the schedule's form cannot express, is changed only on its own page. */
export type Absence = AuditorLeaveTable & {isFixed?: boolean}

/** These kinds are kept in the personnel record. */
export const isLeave = (kind: string): kind is 'vacation' | 'sick' => kind === 'vacation' || kind === 'sick'

/** Colleagues do not learn why somebody is ill or on personal leave. */
export const seesNote = (ability: Ability, {kind, officialId}: Absence): boolean =>
  (kind !== 'sick' && kind !== 'leave') || can(ability, 'ask', 'OfficialLeave', {id: officialId})
