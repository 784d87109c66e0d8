import {type Translate, translator} from '#core'
import {invalidField} from '#lib'
import {isSameNormalisedText} from '#thai'
import type {AgendaItemTable, ResolutionTable} from '../tables.ts'
import {isDisciplinaryPenaltyItem, noPenalty, type PenaltyChoice, parsePenalties} from './penalty.ts'

export type ResolutionWording = Pick<ResolutionTable, 'text' | 'carried' | 'instead'>

export const acknowledgementResolutionText = 'ที่ประชุมรับทราบ'

/** Whether a resolution says only that the meeting took note. */
export const isAcknowledgementOnlyResolution = ({way, text}: Pick<ResolutionTable, 'way' | 'text'>): boolean =>
  way === 'assent' && text === acknowledgementResolutionText

/**
 * Whether a task can be assigned under an agenda item that the meeting noted without passing a resolution. Every task
 * belongs to a resolution, so a placeholder resolution is created. Items about a disciplinary case, a personnel order
 * or earlier minutes are excluded, because there the placeholder would be treated as an approval.
 */
export const canAddTaskToNotedItem = ({state, sourceSubject}: AgendaItemTable): boolean =>
  state === 'noted' && !['DocketStep', 'Order', 'Meeting'].includes(sourceSubject ?? '')

/** Matches the opening words of the resolution templates ("The meeting resolved that"). */
const resolutionPrefixPattern = /^ที่ประชุม\S*\s*มีมติ(?:ว่า)?\s*/

/**
 * Formats a resolution as lines: the motion, the vote count, and any decision taken instead. A defeated motion is
 * labelled as such, so that it never reads as the decision.
 */
export const formatResolutionLines = (
  {text, carried, instead}: ResolutionWording,
  count: readonly string[],
  t: Translate,
): string[] => [
  carried === 1 ? text : t('resolution.defeated', {text: text.replace(resolutionPrefixPattern, '')}),
  ...count,
  ...(instead === null ? [] : [t('resolution.instead', {text: instead})]),
]

export const formatResolutionText = (wording: ResolutionWording, t: Translate): string =>
  formatResolutionLines(wording, [], t).join('\n')

/** Returns how the outvoted (dissenting) members voted, and how many they are. */
export const getMinorityVote = ({carried, votesFor, votesAgainst}: VoteCounts) =>
  carried === 1 ? ({choice: 'against', count: votesAgainst} as const) : ({choice: 'for', count: votesFor} as const)

const rejectionWordingPattern =
  /(?:^|มติ\s*)ไม่|ไม่\s*(?:อนุมัติ|อนุญาต|เห็นชอบ|เห็นด้วย|รับรอง)|ตกไป|(?:^|มติ|ให้)\s*(?:ยก(?:คำ|เลิก|อุทธรณ์|เรื่อง|ข้อ)|ระงับ|ยุติ|ยับยั้ง|ชะลอ|งด|ปฏิเสธ|ถอน|คง|มิให้|ห้าม)/

const approvalFormulaPattern =
  /^(?:ที่ประชุม(?:ได้)?(?:พิจารณาแล้ว)?)?(?:มีมติ|มติ(?:ที่ประชุม)?)?(?:เป็นเอกฉันท์)?(?:ให้ความ)?(?:เห็นชอบ|อนุมัติ)(?:ให้ออกคำสั่ง)?(?:ตาม(?:ที่)?เสนอ)?(?:เป็นเอกฉันท์)?\.?$/

/** Whether the whole text of a resolution is its item's proposal or a bare formula of approval. A person must read any other. */
export const isPlainApproval = (text: string, {proposal}: Pick<AgendaItemTable, 'proposal'>): boolean =>
  isSameNormalisedText(text, proposal) ||
  approvalFormulaPattern.test(text.replace(/\s/g, '')) ||
  isSameNormalisedText(text, translator('th')('agenda.model.guideline'))

/**
 * Whether a resolution still contains dots that its template left to be filled in. Dots count only after certain words,
 * such as 'ให้ …'. This avoids matching the title of a draft regulation, whose year is properly written as 'พ.ศ. …'.
 */
export const hasUnfilledTemplatePlaceholder = (text: string): boolean =>
  /(?:ให้|ลงโทษ|ของ|ต่อ|ดังนี้|แจ้ง|ว่า) ?(?:…|\.{3})/.test(text)

/**
 * Validates a resolution's wording against the result of its vote, and returns the wording.
 * @throws Refusal invalid: the motion was defeated, but the user typed the meeting's final decision in place of the
 * motion. The minutes would then say that this decision was voted down.
 */
export function validateResolutionWording(
  wording: ResolutionWording,
  item: AgendaItemTable,
  penalty: PenaltyChoice | null = null,
): ResolutionWording {
  const {text, carried, instead} = wording
  if (carried === 1 && instead !== null) throw invalidField('instead', 'resolution.problem.notLost')
  const isDecision =
    instead === null
      ? rejectionWordingPattern.test(text) && !isSameNormalisedText(text, item.proposal)
      : isSameNormalisedText(text, instead)
  if (carried === 0 && isDecision) throw invalidField('text', 'resolution.problem.notTheMotion')
  // If a motion for one penalty is defeated, another penalty cannot simply be entered as the decision taken instead. It
  // needs a vote of its own, because the disciplinary case acts only on a motion that passed.
  const isOtherPenalty = penalty !== null && penalty !== noPenalty && !parsePenalties(text).includes(penalty)
  if (instead !== null && isDisciplinaryPenaltyItem(item) && (isOtherPenalty || parsePenalties(instead).length > 0))
    throw invalidField('instead', 'resolution.problem.penaltyNeedsVote')
  return wording
}

type VoteCounts = Pick<ResolutionTable, 'carried' | 'casting' | 'votesFor' | 'votesAgainst' | 'abstained'>

/** Formats the vote counts and whether the motion was carried, as a label for a page. */
export const formatVoteCount = (
  {carried, casting, votesFor, votesAgainst, abstained}: VoteCounts,
  t: Translate,
): string =>
  t(`resolution.outcome.${carried === 1 ? 'carried' : 'lost'}${casting === null ? '' : 'Casting'}`, {
    for: votesFor,
    against: votesAgainst,
    abstained,
  })

/** States the vote counts as minutes and letters do. The line before it says what was resolved. */
export function describeVoteInDocument({carried, casting, votesFor, votesAgainst, abstained}: VoteCounts): string {
  return [
    `มีผู้เห็นชอบ ${votesFor} เสียง ไม่เห็นชอบ ${votesAgainst} เสียง`,
    abstained ? `และงดออกเสียง ${abstained} เสียง` : 'และไม่มีผู้งดออกเสียง',
    ...(casting === null
      ? []
      : [`เมื่อคะแนนเสียงเท่ากัน ประธานในที่ประชุมจึงออกเสียงชี้ขาด${carried === 1 ? 'เห็นชอบ' : 'ไม่เห็นชอบ'}`]),
  ].join(' ')
}

export const hasVoteCount = ({way}: Pick<ResolutionTable, 'way'>): boolean => way !== 'assent' && way !== 'minutes'
