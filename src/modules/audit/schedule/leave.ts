// Days on which an auditor is not available for audits: leave, training, other work.
import {schedulePath} from './slot.ts'

export const leavesPath = `${schedulePath}/leaves`
export const leavePath = (id: string): string => `${leavesPath}/${id}`

/** Words `schedule.leave.kind.<kind>`. */
export const leaveKinds = ['vacation', 'sick', 'training', 'other-work'] as const
export type LeaveKind = (typeof leaveKinds)[number]
