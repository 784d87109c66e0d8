// Drafts salary orders. Each department gets its own order, so that no department learns another's pay.
import {type Tx, translator} from '#core'
import {invalid, truncateWithEllipsis} from '#lib'
import {
  draftSalaryIncreaseOrder,
  loadUnitDirectoryOnDate,
  type SalaryIncreaseFigures,
  type SalaryIncreaseOrderInput,
} from '#modules/personnel'
import {formatDay, fullName} from '#thai'
import {parseSalaryFactsFromPersonnelFile} from '../line/line.ts'
import {isEmployeeRound, salaryRoundDates} from '../round/round.ts'
import type {SalaryPoolTable, SalaryRoundTable} from '../tables.ts'
import {buildIncreaseFiguresFromResult, increaseEffectiveDate, type SalaryResult} from './order.ts'

const t = translator('th')

const maxNamed = 20

export type SalaryOrderHeading = Pick<
  SalaryIncreaseOrderInput,
  'preamble' | 'cites' | 'secret' | 'delegationCited' | 'resolutionId' | 'resolutionCited'
>

type Draft = {
  kind: SalaryIncreaseOrderInput['kind']
  pool: SalaryPoolTable
  heading: SalaryOrderHeading
  correctsOrderId: string | null
  terms: Omit<SalaryIncreaseOrderInput['terms'], 'poolId' | 'department' | 'roundOn' | 'pay'>
  /**
   * The salary increases to include in the order. One order never mixes retiring officials with those who stay in
   * service.
   */
  results: readonly (SalaryResult & {more?: Partial<SalaryIncreaseFigures>})[]
}

/**
 * Returns a function that drafts an order and returns its ID. If an entry cannot be applied to a personnel file, the
 * function throws a refusal that names the officials concerned.
 */
export async function createSalaryOrderDrafter(tx: Tx, round: SalaryRoundTable) {
  const units = await loadUnitDirectoryOnDate(tx.db)
  const agencyOf = ({line}: SalaryResult) => units.get(units.get(line.unitId)?.officeId ?? '')?.name ?? ''
  const {from, to} = salaryRoundDates(round)
  return async ({kind, pool, heading, correctsOrderId, terms, results}: Draft): Promise<string> => {
    const {line: first} = results[0] as SalaryResult
    const isSpecial = kind === 'special-pay'
    const effectiveOn = increaseEffectiveDate(round, first)
    const purpose = isSpecial
      ? 'special'
      : isEmployeeRound(round)
        ? 'employees'
        : first.retires
          ? 'retiring'
          : 'increase'
    const what = t(`salaryRound.order.${purpose}`, {day: formatDay(effectiveOn, 'th', 'long')})
    const lines = [...Map.groupBy(results, agencyOf).values()].flat().map((result) => ({
      officialId: result.line.officialId,
      eve: parseSalaryFactsFromPersonnelFile(result.line),
      figures: {
        ...buildIncreaseFiguresFromResult(round, isSpecial ? {...result, steps: [], nextOn: null} : result),
        agency: agencyOf(result),
        ...result.more,
      },
    }))
    const pay = isEmployeeRound(round) ? 'ค่าตอบแทน' : 'เงินเดือน'
    const {id, problems} = await draftSalaryIncreaseOrder(tx, {
      ...heading,
      ...{kind, effectiveOn, correctsOrderId, lines, unitId: round.unitId, salaryRoundId: round.id},
      issuer: units.get(round.unitId)?.name ?? '',
      subject: `${correctsOrderId ? t('salaryRound.order.amending', {what}) : what} (${truncateWithEllipsis(pool.name, 110)})`,
      terms: {...terms, poolId: pool.id, department: pool.name, roundOn: round.effectiveOn, period: {from, to}, pay},
    })
    const named = problems.slice(0, maxNamed).map(({officialId, problems: found}) => {
      const name = fullName(results.find(({line}) => line.officialId === officialId)?.line ?? first)
      const why = found.map(({key, values}) => t(key, values)).join(' ')
      return {field: '', message: {key: 'salaryRound.problem.file', values: {name, why}}}
    })
    if (named.length > 0) throw invalid(named)
    return id
  }
}
