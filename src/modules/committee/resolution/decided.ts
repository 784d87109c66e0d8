import type {Translate} from '#core'
import {invalidField} from '#lib'
import {sameText} from '#thai'
import type {AgendaItemTable, ResolutionTable} from '../tables.ts'
import {decidesPenalty, noPenalty, type PenaltyChoice, penaltiesIn} from './penalty.ts'

export type Wording = Pick<ResolutionTable, 'text' | 'carried' | 'instead'>

export const notedWording = 'ที่ประชุมรับทราบ'

/** Whether a resolution says only that the meeting took note. */
export const isNoting = ({way, text}: Pick<ResolutionTable, 'way' | 'text'>): boolean =>
  way === 'assent' && text === notedWording

/**
 * Whether a noted item can be given a task, for which its noting is stored as a resolution. A case, an order and
 * earlier minutes would take such a resolution for an approval.
 */
export const takesTaskWhenNoted = ({state, sourceSubject}: AgendaItemTable): boolean =>
  state === 'noted' && !['DocketStep', 'Order', 'Meeting'].includes(sourceSubject ?? '')

/** The model resolutions begin by saying that the meeting resolved them. */
const resolvedThat = /^ที่ประชุม\S*\s*มีมติ(?:ว่า)?\s*/

/** The motion, its count, then what was decided instead. A lost motion is told as one, never as what was decided. */
export const decidedLines = ({text, carried, instead}: Wording, count: readonly string[], t: Translate): string[] => [
  carried === 1 ? text : t('resolution.defeated', {text: text.replace(resolvedThat, '')}),
  ...count,
  ...(instead === null ? [] : [t('resolution.instead', {text: instead})]),
]

export const decidedIn = (wording: Wording, t: Translate): string => decidedLines(wording, [], t).join('\n')

/** Those who were outvoted dissent: how they voted, and how many they are. */
export const minorityOf = ({carried, votesFor, votesAgainst}: Counted) =>
  carried === 1 ? ({choice: 'against', count: votesAgainst} as const) : ({choice: 'for', count: votesFor} as const)

const refusal =
  /(?:^|มติ\s*)ไม่|ไม่\s*(?:อนุมัติ|อนุญาต|เห็นชอบ|เห็นด้วย|รับรอง)|ตกไป|(?:^|มติ|ให้)\s*(?:ยก(?:คำ|เลิก|อุทธรณ์|เรื่อง|ข้อ)|ระงับ|ยุติ|ยับยั้ง|ชะลอ|งด|ปฏิเสธ|ถอน|คง|มิให้|ห้าม)/

/**
 * Whether a text still has a blank of a model resolution. The word before the dots tells such a blank from the dots in
 * the title of a draft regulation, as in 'พ.ศ. …'.
 */
export const hasBlank = (text: string): boolean => /(?:ให้|ลงโทษ|ของ|ต่อ|ดังนี้|แจ้ง|ว่า) ?(?:…|\.{3})/.test(text)

/** @throws Refusal invalid: the decision stands in place of its lost motion, and would print as its opposite */
export function checkedWording(wording: Wording, item: AgendaItemTable, penalty: PenaltyChoice | null = null): Wording {
  const {text, carried, instead} = wording
  if (carried === 1 && instead !== null) throw invalidField('instead', 'resolution.problem.notLost')
  const isDecision = instead === null ? refusal.test(text) && !sameText(text, item.proposal) : sameText(text, instead)
  if (carried === 0 && isDecision) throw invalidField('text', 'resolution.problem.notTheMotion')
  // a docket goes on only with a motion that was carried
  const isOtherPenalty = penalty !== null && penalty !== noPenalty && !penaltiesIn(text).includes(penalty)
  if (instead !== null && decidesPenalty(item) && (isOtherPenalty || penaltiesIn(instead).length > 0))
    throw invalidField('instead', 'resolution.problem.penaltyNeedsVote')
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
