// When two postings name the same numbered post.
import {grouped, numberKey, plainNumber, searchText, thaiDigits} from '#thai'
import {positionLevels} from './position-level.ts'

/** What identifies a post. `unitId` is where the official works. Without a title, any title fits. */
export type Named = {
  personnelType: string
  positionNumber: string | null
  positionTitle: string | null
  unitId: string
  status?: string
  /** The post he holds so far, which is of his department wherever he works. */
  positionId?: string | null
}

type Numbered = Pick<Named, 'personnelType' | 'positionNumber'>

/** Each kind of staff has numbers of its own. */
export const kindAndNumber = ({personnelType, positionNumber}: Numbered): string =>
  `${personnelType} ${numberKey(positionNumber ?? '')}`

const levelAtEnd = new RegExp(`(ระดับ)?(${positionLevels.join('|')})$`)
const bareTitle = (title: string) => searchText(title).replace(levelAtEnd, '')

/** Offices write a title with or without its level. */
export const titlesFit = (one: string | null, other: string | null): boolean =>
  one === other || one === null || other === null || bareTitle(one) === bareTitle(other)

/** A holder keeps his post wherever he is sent to work, as long as number, kind of staff and title stay. */
export const keepsPost = (current: Named, next: Named): boolean =>
  Boolean(current.positionId) &&
  kindAndNumber(current) === kindAndNumber(next) &&
  titlesFit(current.positionTitle ?? '', next.positionTitle)

/** Whether the post must be looked up again. */
export function namesPostAnew(current: Named, next: Named): boolean {
  const fields = ['positionNumber', 'personnelType', 'positionTitle', 'unitId', 'status'] as const
  return fields.some((field) => current[field] !== next[field]) && !keepsPost(current, next)
}

const mostDigits = 8

/** Postings keep a number as it was typed. These are the ways to look for it in their index. */
export function numberWritings(number: string): string[] {
  const key = numberKey(number)
  const filled = Array.from({length: mostDigits}, (_, at) => key.padStart(at + 1, '0'))
  const others = /^\d+$/.test(key)
    ? [...filled, grouped(Number(key)), `${key}.0`, `${key}.00`]
    : [key, key.replace(/(?=\d)/, ' ')]
  const arabic = [plainNumber(number), ...others]
  return [...new Set([number, ...arabic, ...arabic.map(thaiDigits)])]
}
