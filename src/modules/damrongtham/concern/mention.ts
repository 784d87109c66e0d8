// Detects whether a matter's text mentions users who have access to matters. Users are matched by name, as in
// disciplinary cases. The centre's superiors, such as the governor, are also matched by job title.
import {mentionsFullName, mentionsPosition} from '#modules/integrity'
import {buildNormalisedSearchText} from '#thai'
import {translateToThai} from '../notification/notification.ts'
import {buildPersonAccessBar, type MatterAccessBar, type MatterRoleHolder, matterReaderRoles} from './concern.ts'

const postsAboveCentre = ['governor', 'deputy-governor', 'head-of-office'] as const

/**
 * Matches phrases that contain ผู้ว่า (governor) but are no mention of the governor: a letter's greeting, and words
 * such as 'employer' and 'unemployed'.
 */
const falseGovernorMentions = /(?<!ร้อง)เรียน(ท่าน)?(รอง)?ผู้ว่า|ผู้ว่า(จ้าง|งงาน|คดี)/g

/**
 * Builds the records (bars) that deny the holders of a position access to a matter, one per holder. If the position is
 * vacant, returns one bar that names only the position.
 */
export function buildPositionHolderAccessBars(
  holders: readonly MatterRoleHolder[],
  post: NonNullable<MatterAccessBar['post']>,
  why: MatterAccessBar['why'],
): MatterAccessBar[] {
  const people = holders.filter(({role}) => role === post)
  const vacancy = {accountId: null, officialId: null, name: translateToThai(`role.${post}`)}
  return (people.length > 0 ? people : [vacancy]).map((person) => ({...buildPersonAccessBar(person, why), post}))
}

export function buildAccessBarsFromMentions(text: string, holders: readonly MatterRoleHolder[]): MatterAccessBar[] {
  const written = buildNormalisedSearchText(text).replace(falseGovernorMentions, '-')
  const readers = holders.filter(({role}) => matterReaderRoles.some((each) => each === role))
  return [
    ...postsAboveCentre
      .filter((post) => mentionsPosition(written, post))
      .flatMap((post) => buildPositionHolderAccessBars(holders, post, 'mentioned')),
    ...readers
      .filter((reader) => mentionsFullName(written, reader))
      .map((reader) => buildPersonAccessBar(reader, 'mentioned')),
  ]
}
