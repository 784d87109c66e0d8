// Days on which an auditor is not available for audits: leave, training, other work.
import {z} from 'zod'
import type {Day} from '#thai'
import {choice, optionalText, problemAt, requiredText, thaiDate, withCrossChecks} from '#web/fields'
import {schedulePath} from './slot.ts'

export const leavesPath = `${schedulePath}/leaves`
export const leavePath = (id: string): string => `${leavesPath}/${id}`

/** Words `schedule.leave.kind.<kind>`. */
export const leaveKinds = ['vacation', 'sick', 'training', 'other-work'] as const
export type LeaveKind = (typeof leaveKinds)[number]

const days = {
  kind: choice(leaveKinds),
  fromDay: thaiDate(),
  toDay: thaiDate(),
  note: optionalText(240),
}

const inOrder = ({fromDay, toDay}: {fromDay?: Day; toDay?: Day}) =>
  fromDay && toDay && toDay < fromDay ? [problemAt('toDay', 'audit.problem.endsBeforeItBegins')] : []

export const newLeave = withCrossChecks(z.object({officialId: requiredText(26), ...days}), inOrder)
export const leaveChange = withCrossChecks(z.object({...days, version: z.coerce.number().int().catch(0)}), inOrder)
