// The orders that a round's results become.
import {translator} from '#core'
import type {IncreaseOrder} from '#modules/personnel'
import {formatDay} from '#thai'
import type {Increase} from '../increase.ts'
import {reasonsOf, standingOf} from '../line/line.ts'
import {daysOf, isOfEmployees} from '../round/round.ts'
import type {SalaryLineTable, SalaryRoundTable} from '../tables.ts'

/** Official papers are in Thai for every reader. */
const t = translator('th')

export type Result = {line: SalaryLineTable; increase: Increase}

export const remarkOf = (line: SalaryLineTable): string =>
  [
    ...(line.verdict === 'not-eligible' ? reasonsOf(line).map((reason) => t(`salaryLine.fails.${reason}`)) : []),
    ...(line.remark === null ? [] : [line.remark]),
  ].join(' ')

export const orderLineOf = (round: SalaryRoundTable, {line, increase}: Result): IncreaseOrder['lines'][number] => ({
  officialId: line.officialId,
  salaryAfter: (line.salary ?? 0) + increase.raised,
  figures: {
    ceiling: line.ceiling,
    base: line.base,
    score: standingOf(line, round).score,
    grade: line.grade,
    ...increase,
    remark: remarkOf(line),
  },
})

export type Purpose = 'increase' | 'retiring' | 'special'

/** Whoever retires on 30 September is raised on that day, for his pension (SR-14). */
export function headOf(round: SalaryRoundTable, purpose: Purpose) {
  const effectiveOn = purpose === 'retiring' ? daysOf(round).to : round.effectiveOn
  const key = isOfEmployees(round) ? 'employees' : purpose
  return {
    unitId: round.unitId,
    salaryRoundId: round.id,
    kind: purpose === 'special' ? ('special-pay' as const) : ('salary' as const),
    subject: t(`salaryRound.order.${key}`, {day: formatDay(effectiveOn, 'th', 'long')}),
    effectiveOn,
  }
}

/** Those who are not raised stand in the annex too, with the reason. */
export const isIn: Record<Purpose, (result: Result) => boolean> = {
  increase: ({line}) => line.retires === 0,
  retiring: ({line}) => line.retires === 1,
  special: ({increase}) => increase.specialPay > 0,
}

export const isOrderedHere = ({verdict}: Pick<SalaryLineTable, 'verdict'>): boolean =>
  verdict === 'eligible' || verdict === 'not-eligible'

export const isIssued = ({state}: {state: string}): boolean => state === 'in-force' || state === 'applied'

export const isGivenUp = ({state}: {state: string}): boolean => ['discarded', 'rejected', 'cancelled'].includes(state)
