// A committee kept by an office. Its kind says what the law requires of it.
import type {Translate} from '#core'
import type {Day} from '#thai'
import type {CommitteeTable} from '../tables.ts'

/** Job that runs every night, because terms begin and posts change hands without anybody entering it here. */
export const followSeatsJob = 'committee.follow-seats'

export const committeesPath = '/committees'
export const committeePath = (id: string): string => `${committeesPath}/${id}`

/** The form that fills a vacant seat. `path` is the address of the committee. */
export const replacementPath = (path: string, seat: {id: string; capacity: string}): string =>
  `${path}/members/new?capacity=${seat.capacity}&replacesId=${seat.id}`

export const committeeCrumbs = ({id, name}: CommitteeTable, t: Translate) => [
  {label: t('committee.many'), href: committeesPath},
  {label: name, href: committeePath(id)},
]

/**
 * The name as it follows a Thai word. An abbreviation is set apart by a space: ประธาน อ.ก.พ.จังหวัด, but
 * ประธานคณะกรรมการ.
 */
export const afterWord = (name: string): string => (/^[ก-ฮ]\./.test(name) ? ` ${name}` : name)

/** The responsible unit at the foot of a committee's letters. */
export const secretariatOf = (committeeName: string): string => `ฝ่ายเลขานุการ${afterWord(committeeName)}`

/** `closedOn` is the first day on which the committee no longer exists. */
export const standsOn = ({closedOn}: Pick<CommitteeTable, 'closedOn'>, day: Day): boolean =>
  closedOn === null || closedOn > day
