import type {Translate} from '#core'
import {invalidField} from '#lib'
import {sameText} from '#thai'
import type {ResolutionTable} from '../tables.ts'

export type Wording = Pick<ResolutionTable, 'text' | 'carried' | 'instead'>

/** The model resolutions begin by saying that the meeting resolved them. */
const resolvedThat = /^ที่ประชุม\S*\s*มีมติ(?:ว่า)?\s*/

/** The text of a resolution. A motion that was voted down is told as one, never as what was decided. */
export function decidedIn({text, carried, instead}: Wording, t: Translate): string {
  if (carried === 1) return text
  const defeated = t('resolution.defeated', {text: text.replace(resolvedThat, '')})
  return instead === null ? defeated : `${defeated}\n${t('resolution.instead', {text: instead})}`
}

const refusal = /(?:^|มติ\s*)ไม่|ไม่\s*(?:อนุมัติ|อนุญาต|เห็นชอบ|เห็นด้วย|รับรอง)|ตกไป/

/** @throws Refusal invalid: the decision stands in place of its lost motion, and would print as its opposite */
export function checkedWording(wording: Wording, proposal: string | null): Wording {
  const {text, carried, instead} = wording
  if (carried === 1 && instead !== null) throw invalidField('instead', 'resolution.problem.notLost')
  const isDecision = instead === null ? refusal.test(text) && !sameText(text, proposal) : sameText(text, instead)
  if (carried === 0 && isDecision) throw invalidField('text', 'resolution.problem.notTheMotion')
  return wording
}

type Counted = Pick<ResolutionTable, 'carried' | 'casting' | 'votesFor' | 'votesAgainst' | 'abstained'>

/** The vote and its outcome. */
export const countIn = ({carried, casting, votesFor, votesAgainst, abstained}: Counted, t: Translate): string =>
  t(`resolution.outcome.${carried === 1 ? 'carried' : 'lost'}${casting === null ? '' : 'Casting'}`, {
    for: votesFor,
    against: votesAgainst,
    abstained,
  })

export const hasCount = ({way}: Pick<ResolutionTable, 'way'>): boolean => way !== 'assent' && way !== 'minutes'
