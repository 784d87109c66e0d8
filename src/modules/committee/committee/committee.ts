// A committee kept by an office. Its kind says what the law requires of it.
import {z} from 'zod'
import type {Day} from '#thai'
import {choice, optionalText, optionalThaiDate, problemAt, requiredText, thaiDate, withCrossChecks} from '#web/fields'
import type {CommitteeTable} from '../tables.ts'
import {committeeKinds} from './committee-kind.ts'

/** Job that runs every night, because terms begin and posts change hands without anybody entering it here. */
export const followSeatsJob = 'committee.follow-seats'

export const committeesPath = '/committees'
export const committeePath = (id: string): string => `${committeesPath}/${id}`

/**
 * The name as it follows a Thai word. An abbreviation is set apart by a space: ประธาน อ.ก.พ.จังหวัด, but
 * ประธานคณะกรรมการ.
 */
export const afterWord = (name: string): string => (/^[ก-ฮ]\./.test(name) ? ` ${name}` : name)

const head = {name: requiredText(255), establishedOn: optionalThaiDate(), letter: optionalText(255)}
const seen = z.coerce.number('form.unreadable').int()

export const newCommittee = z.object({kind: choice(committeeKinds), unitId: requiredText(26), ...head})
export type NewCommittee = z.output<typeof newCommittee>

export const committeeChange = z.object({...head, version: seen})
export type CommitteeChange = z.output<typeof committeeChange>

export const committeeClosure = z.object({closedOn: thaiDate(), reason: requiredText(2000), version: seen})
export type CommitteeClosure = z.output<typeof committeeClosure>

/** `closedOn` is the first day on which the committee no longer exists. */
export const standsOn = ({closedOn}: Pick<CommitteeTable, 'closedOn'>, day: Day): boolean =>
  closedOn === null || closedOn > day

const lastDayAfterFirst = (from: string | undefined, to: string | null | undefined) =>
  from && to && to < from ? [problemAt('toDay', 'committee.problem.endsBeforeItBegins')] : []

export const termRenewal = withCrossChecks(
  z.object({fromDay: thaiDate(), toDay: optionalThaiDate(), letter: optionalText(255), version: seen}),
  ({fromDay, toDay}) => lastDayAfterFirst(fromDay, toDay),
)
export type TermRenewal = z.output<typeof termRenewal>

export const memberEnd = z.object({lastDay: thaiDate(), reason: requiredText(2000), version: seen})
export type MemberEnd = z.output<typeof memberEnd>
