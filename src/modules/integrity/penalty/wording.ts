// Thai phrases shared by the documents of disciplinary decisions.

import type {Penalty} from '#modules/committee'
import {type DocumentBlock, lines} from '#services/approvals'
import {addMonths, type Day, formatBaht, formatMonth} from '#thai'
import {act} from '../acts.ts'
import {basisOf, findingOf} from '../branch/basis.ts'
import type {Details} from '../docket/details.ts'
import {ever, last} from '../docket/standing.ts'
import {thai, withPost} from '../step/paper.ts'
import type {Now} from '../step/step.ts'
import {isGrave, type Ruling} from './course.ts'
import {citedAs} from './filing.ts'

export const named = ({who}: Now): string => (who ? withPost(who) : '')

/** Converts texts to document blocks, one per paragraph, and skips empty values. */
export const paragraphs = (...texts: (string | null | undefined | false)[]): DocumentBlock[] =>
  texts.flatMap((each) => lines(each || null))

export const penaltyName = (penalty: Penalty): string => (isGrave(penalty) ? `${penalty}จากราชการ` : penalty)

type Ordered = Details['penalty-ordered']

export const termsOf = ({cutPercent, cutMonths}: Ordered): string | null =>
  cutPercent === null ? null : `ร้อยละ ${cutPercent}${cutMonths === null ? '' : ` เป็นเวลา ${cutMonths} เดือน`}`

export const penaltyText = (details: Ordered): string =>
  [penaltyName(details.penalty), termsOf(details)].filter(Boolean).join('')

export function amountText({salary, cutAMonth, cutMonths}: Ordered): string | null {
  if (salary === null || cutAMonth === null) return null
  const monthly = `จากเงินเดือน ${formatBaht(salary)} บาท เป็นเงินเดือนละ ${formatBaht(cutAMonth)} บาท`
  return cutMonths === null
    ? `${monthly} คงได้รับเงินเดือน ${formatBaht(salary - cutAMonth)} บาท`
    : `${monthly} รวม ${formatBaht(cutAMonth * cutMonths)} บาท`
}

/** Formats the first month of a salary deduction or reduction and, for a deduction, also the last month. */
export function monthsText({since, cutMonths}: Ordered, orderedOn: Day): string {
  const first = since ?? orderedOn
  const until = cutMonths === null ? '' : ` ถึงเดือน${formatMonth(addMonths(first, cutMonths - 1), 'th')}`
  return `ตั้งแต่เดือน${formatMonth(first, 'th')}${until}`
}

/**
 * Formats the amounts and months of a dated salary penalty, for the personnel file entry and the paying office. Returns
 * null if the penalty does not affect pay.
 */
export function payText(details: Ordered, orderedOn: Day): string | null {
  const {cutAMonth, cutMonths} = details
  if (cutAMonth === null) return null
  const total = cutMonths === null ? '' : ` รวม ${formatBaht(cutAMonth * cutMonths)} บาท`
  return `เดือนละ ${formatBaht(cutAMonth)} บาท ${monthsText(details, orderedOn)}${total}`
}

export const offenceText = ({serious, section}: Pick<Ordered, 'serious' | 'section'>): string =>
  `ความผิดวินัย${serious ? 'อย่างร้ายแรง' : 'อย่างไม่ร้ายแรง'} ตามมาตรา ${section}`

export function rulingText(now: Now, {by, step}: Ruling): string {
  const superior = ever(now, 'reported-up').at(-1)?.details.to ?? 'ministry-subcommittee'
  const whose = {
    superior: `มติ ${thai(`penalty.superior.${superior}`)}`,
    commission: 'คำวินิจฉัยของ ก.พ.ค.',
    court: 'คำพิพากษาของศาลปกครอง',
  }
  return `${whose[by]} ${citedAs(step)}`
}

/**
 * Returns the citations of the anti-corruption finding and the sub-commission's resolution on which an initial decision
 * is based.
 */
export function describeGrounds(now: Now): string[] {
  const finding = findingOf(now)
  const resolved = last(now, 'resolved')
  return [
    finding &&
      `มติชี้มูลของคณะกรรมการ ${basisOf(now) === 'pacc' ? 'ป.ป.ท.' : 'ป.ป.ช.'}${finding.letter ? ` ตามหนังสือที่ ${finding.letter}` : ''}`,
    resolved &&
      `มติ ${thai(`penalty.subcommittee.${resolved.details.by}`)} ${citedAs(resolved).replace('ลงวันที่', 'เมื่อวันที่')}`,
  ].filter((each) => each !== undefined)
}

export const byVirtueOf = (sections: string, grounds: readonly string[]): string =>
  `อาศัยอำนาจตามความใน${sections} แห่ง${act}${grounds.length > 0 ? ` ประกอบ${grounds.join(' และ')}` : ''}`
