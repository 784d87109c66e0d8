// Thai phrases shared by the documents of disciplinary decisions.

import type {Penalty} from '#modules/committee'
import {linesToBlocks} from '#services/approvals'
import type {DocumentBlock} from '#services/documents'
import {addMonths, type Day, formatBaht, formatMonth} from '#thai'
import {civilServiceAct} from '../acts.ts'
import {determineProceedingsBasis, findAntiCorruptionFinding} from '../branch/basis.ts'
import type {DocketStepDetails} from '../docket/details.ts'
import {findLastStep, listStepsIncludingEarlierProceedings} from '../docket/state.ts'
import {formatNamePositionAndAgency, thai} from '../step/paper.ts'
import type {DocketSnapshot} from '../step/step.ts'
import {type BindingRuling, isSeriousPenalty} from './case-status.ts'
import {formatDocketDocumentCitation} from './filing.ts'

export const formatAccusedWithPosition = ({who}: DocketSnapshot): string =>
  who ? formatNamePositionAndAgency(who) : ''

/** Converts texts to document blocks, one per paragraph, and skips empty values. */
export const buildParagraphBlocks = (...texts: (string | null | undefined | false)[]): DocumentBlock[] =>
  texts.flatMap((each) => linesToBlocks(each || null))

export const formatPenaltyName = (penalty: Penalty): string =>
  isSeriousPenalty(penalty) ? `${penalty}จากราชการ` : penalty

type PenaltyDetails = DocketStepDetails['penalty-ordered']

export const formatPenaltyTerms = ({cutPercent, cutMonths}: PenaltyDetails): string | null =>
  cutPercent === null ? null : `ร้อยละ ${cutPercent}${cutMonths === null ? '' : ` เป็นเวลา ${cutMonths} เดือน`}`

export const formatPenaltyWithTerms = (details: PenaltyDetails): string =>
  [formatPenaltyName(details.penalty), formatPenaltyTerms(details)].filter(Boolean).join('')

export function formatSalaryCutAmount({salary, cutAMonth, cutMonths}: PenaltyDetails): string | null {
  if (salary === null || cutAMonth === null) return null
  const monthly = `จากเงินเดือน ${formatBaht(salary)} บาท เป็นเงินเดือนละ ${formatBaht(cutAMonth)} บาท`
  return cutMonths === null
    ? `${monthly} คงได้รับเงินเดือน ${formatBaht(salary - cutAMonth)} บาท`
    : `${monthly} รวม ${formatBaht(cutAMonth * cutMonths)} บาท`
}

/** Formats the first month of a salary deduction or reduction and, for a deduction, also the last month. */
export function formatSalaryCutMonths({since, cutMonths}: PenaltyDetails, orderedOn: Day): string {
  const first = since ?? orderedOn
  const until = cutMonths === null ? '' : ` ถึงเดือน${formatMonth(addMonths(first, cutMonths - 1), 'th')}`
  return `ตั้งแต่เดือน${formatMonth(first, 'th')}${until}`
}

/**
 * Formats the amounts and months of a dated salary penalty, for the personnel file entry and the paying office. Returns
 * null if the penalty does not affect pay.
 */
export function formatSalaryPenaltyAmounts(details: PenaltyDetails, orderedOn: Day): string | null {
  const {cutAMonth, cutMonths} = details
  if (cutAMonth === null) return null
  const total = cutMonths === null ? '' : ` รวม ${formatBaht(cutAMonth * cutMonths)} บาท`
  return `เดือนละ ${formatBaht(cutAMonth)} บาท ${formatSalaryCutMonths(details, orderedOn)}${total}`
}

export const formatOffenceWithSection = ({serious, section}: Pick<PenaltyDetails, 'serious' | 'section'>): string =>
  `ความผิดวินัย${serious ? 'อย่างร้ายแรง' : 'อย่างไม่ร้ายแรง'} ตามมาตรา ${section}`

export function formatRulingCitation(now: DocketSnapshot, {by, step}: BindingRuling): string {
  const superior =
    listStepsIncludingEarlierProceedings(now, 'reported-up').at(-1)?.details.to ?? 'ministry-subcommittee'
  const whose = {
    superior: `มติ ${thai(`penalty.superior.${superior}`)}`,
    commission: 'คำวินิจฉัยของ ก.พ.ค.',
    court: 'คำพิพากษาของศาลปกครอง',
  }
  return `${whose[by]} ${formatDocketDocumentCitation(step)}`
}

/**
 * Returns the citations of the anti-corruption finding and the sub-commission's resolution on which an initial decision
 * is based.
 */
export function listDecisionCitations(now: DocketSnapshot): string[] {
  const finding = findAntiCorruptionFinding(now)
  const resolved = findLastStep(now, 'resolved')
  return [
    finding &&
      `มติชี้มูลของคณะกรรมการ ${determineProceedingsBasis(now) === 'pacc' ? 'ป.ป.ท.' : 'ป.ป.ช.'}${finding.letter ? ` ตามหนังสือที่ ${finding.letter}` : ''}`,
    resolved &&
      `มติ ${thai(`penalty.subcommittee.${resolved.details.by}`)} ${formatDocketDocumentCitation(resolved).replace('ลงวันที่', 'เมื่อวันที่')}`,
  ].filter((each) => each !== undefined)
}

export const formatAuthorityClause = (sections: string, grounds: readonly string[]): string =>
  `อาศัยอำนาจตามความใน${sections} แห่ง${civilServiceAct}${grounds.length > 0 ? ` ประกอบ${grounds.join(' และ')}` : ''}`
