// The annex of a salary increase, with its columns in the order of DPIS.
import {withheld} from '#services/documents'
import {formatBaht} from '#thai'
import {levelName} from '../../official/official.ts'
import type {PostingColumns} from '../../tables.ts'
import type {OrderLineTable} from '../tables.ts'
import {figuresOf} from './increase.ts'

const money = (satang: number | null) => (satang ? formatBaht(satang) : '-')
const hundredths = (value: number | null) => (value === null ? '-' : (value / 100).toFixed(2))

/** The archive holds only this placeholder, which is filled in for each reader. */
export const nationalIdPassage = (officialId: string): string => `nationalId:${officialId}`

type Before = {name: string; posting: Partial<PostingColumns>; salary: unknown}

/** Whoever may not see the official's pay sees neither amounts nor his result. */
export function increaseRow(line: OrderLineTable, {name, posting, salary}: Before) {
  const figures = figuresOf(line)
  if (!figures) return []
  const {ceiling, base, score, percent, calculated, raised, specialPay, grade, remark} = figures
  const before = typeof salary === 'number' ? salary : null
  const own = (text: string) => withheld(line.officialId, text)
  return {
    place: String(line.place),
    nationalId: withheld(nationalIdPassage(line.officialId), ''),
    name,
    number: posting.positionNumber ?? '',
    post: posting.positionTitle ?? '',
    level: levelName(posting.positionType ?? null, posting.positionLevel ?? null) ?? '',
    figures: [
      ...[before, ceiling, base].map(money),
      ...[score, percent].map(hundredths),
      ...[calculated, raised, specialPay, raised + specialPay, (before ?? 0) + raised].map(money),
    ].map(own),
    grade: own(grade ?? ''),
    remark: own(remark),
  }
}
