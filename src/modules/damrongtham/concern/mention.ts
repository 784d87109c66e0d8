// Detects which readers of matters a text mentions: by name, as in disciplinary cases, or by title for the positions
// above the centre.
import {namesPost, standsIn} from '#modules/integrity'
import {searchText} from '#thai'
import {thai} from '../telling/telling.ts'
import {type Bar, barOn, type Holder, readerRoles} from './concern.ts'

const above = ['governor', 'deputy-governor', 'head-of-office'] as const

/**
 * Matches phrases that contain ผู้ว่า (governor) but are no mention of the governor: a letter's greeting, and words
 * such as 'employer' and 'unemployed'.
 */
const harmless = /(?<!ร้อง)เรียน(ท่าน)?(รอง)?ผู้ว่า|ผู้ว่า(จ้าง|งงาน|คดี)/g

/** Builds a bar for each holder of a position, or one bar without a person if the position is vacant. */
export function barsOnPost(holders: readonly Holder[], post: NonNullable<Bar['post']>, why: Bar['why']): Bar[] {
  const people = holders.filter(({role}) => role === post)
  const vacancy = {accountId: null, officialId: null, name: thai(`role.${post}`)}
  return (people.length > 0 ? people : [vacancy]).map((person) => ({...barOn(person, why), post}))
}

export function mentionedIn(text: string, holders: readonly Holder[]): Bar[] {
  const written = searchText(text).replace(harmless, '-')
  const readers = holders.filter(({role}) => readerRoles.some((each) => each === role))
  return [
    ...above.filter((post) => namesPost(written, post)).flatMap((post) => barsOnPost(holders, post, 'mentioned')),
    ...readers.filter((reader) => standsIn(written, reader)).map((reader) => barOn(reader, 'mentioned')),
  ]
}
