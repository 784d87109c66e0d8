import {schedulePath} from './slot.ts'

export const leavesPath = `${schedulePath}/leaves`
export const leavePath = (id: string): string => `${leavesPath}/${id}`

/** Words `schedule.leave.kind.<kind>`. */
export const leaveKinds = ['vacation', 'sick', 'training', 'other-work'] as const
export type LeaveKind = (typeof leaveKinds)[number]
