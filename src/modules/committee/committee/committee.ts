// A committee managed by an office. Its type determines its legal requirements.
import type {Translate} from '#core'
import type {Day} from '#thai'
import type {CommitteeTable} from '../tables.ts'

/**
 * The name of the nightly job that updates members' access, because terms begin and positions change holders without
 * any edit to the committee.
 */
export const memberAccessSyncJobName = 'committee.follow-seats'

export const committeesPath = '/committees'
export const committeeSeatsPath = `${committeesPath}/seats`
export const committeePath = (id: string): string => `${committeesPath}/${id}`

/** Returns the path of the form that fills a vacant seat. `path` is the committee's path. */
export const seatReplacementPath = (path: string, seat: {id: string; capacity: string}): string =>
  `${path}/members/new?capacity=${seat.capacity}&replacesId=${seat.id}`

export const committeeCrumbs = ({id, name}: CommitteeTable, t: Translate) => [
  {label: t('committee.many'), href: committeesPath},
  {label: name, href: committeePath(id)},
]

/**
 * Prepares a committee's name for appending to a Thai word. An abbreviation gets a leading space (ประธาน
 * อ.ก.พ.จังหวัด), and a full name does not (ประธานคณะกรรมการ).
 */
export const prependSpaceIfAbbreviated = (name: string): string => (/^[ก-ฮ]\./.test(name) ? ` ${name}` : name)

/** Returns the name of a committee's secretariat, which is printed at the foot of its letters. */
export const formatSecretariatName = (committeeName: string): string =>
  `ฝ่ายเลขานุการ${prependSpaceIfAbbreviated(committeeName)}`

/** Whether a committee has not been closed by `day`. `closedOn` is the first day on which it no longer exists. */
export const isCommitteeOpenOn = ({closedOn}: Pick<CommitteeTable, 'closedOn'>, day: Day): boolean =>
  closedOn === null || closedOn > day
