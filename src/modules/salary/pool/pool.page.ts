// The page on which a user previews different salary increase percentages for the officials who share one budget pool.
import {can, type Translate} from '#core'
import type {Message} from '#lib'
import {formatPositionName} from '#modules/personnel'
import {formatBaht, fullName} from '#thai'
import {buildPager, type FormModel, type PageViewerContext, pageHead, withQuery} from '#web'
import {formatBahtOrNull, formatHundredthsAsDecimal} from '../increase.ts'
import type {SalaryLaw} from '../law.ts'
import {describeEligibilityReasons, eligibilityVerdictBadge} from '../line/calculation-steps.ts'
import type {SalaryLineFigures, SalaryLineWithNames} from '../line/line.store.ts'
import {parseSalaryFactsFromPersonnelFile} from '../line/line.ts'
import {parseRoundGrades, poolPath, roundCrumbs, roundPath, salaryLinePath} from '../round/round.ts'
import {type EligibilityVerdict, eligibilityVerdicts, type SalaryPoolTable, type SalaryRoundTable} from '../tables.ts'
import {applyIndividualPercentOverride, type IndividualPercentOverride} from './pool.actions.ts'
import {
  calculatePoolTotals,
  getSalaryLineIncrease,
  isAboveCeiling,
  type PoolRatesAndReserve,
  type PoolTotals,
  parsePoolRatesAndReserve,
  rateCellKey,
} from './pool.ts'

export const poolPageSize = 50

export type IncreaseRateTableCell = {positionType: string; grade: string}

export type PoolPageData = SalaryPoolTable & {
  round: SalaryRoundTable
  law: SalaryLaw
  figures: SalaryLineFigures[]
  cells: IncreaseRateTableCell[]
  /** The line of the official whose individual percentage is being previewed. */
  person: SalaryLineWithNames | null
}

/**
 * Lists the pairs of position type and appraisal rating for which HR must set an increase percentage. A pair is
 * included if some official with it is eligible or may still be. The pairs are sorted by type, then from the highest
 * rating down.
 */
export function listRateCells(round: SalaryRoundTable, figures: readonly SalaryLineFigures[]): IncreaseRateTableCell[] {
  const here = figures.filter(
    ({verdict, grade}) => grade !== null && (verdict === 'eligible' || verdict === 'unanswered'),
  )
  const used = new Set(here.map(rateCellKey))
  return [...new Set(here.map(({positionType}) => positionType))]
    .sort()
    .flatMap((positionType) => parseRoundGrades(round).map(({grade}) => ({positionType, grade})))
    .filter((cell) => used.has(rateCellKey(cell)))
}

export const rateFieldName = (cell: string): string => `rate-${cell.replaceAll(' ', '-')}`

export function budgetTiles(
  {payroll, budget, used, remainder}: Omit<PoolTotals, 'cells'>,
  law: SalaryLaw,
  t: Translate,
) {
  const tile = (name: string, amount: number, note: string | null, tone = 'neutral') => ({
    label: t(`salaryPool.${name}`),
    value: formatBaht(amount),
    note,
    href: null,
    tone,
  })
  const percent = payroll === 0 ? null : t('salaryPool.ofPayroll', {percent: ((used * 100) / payroll).toFixed(3)})
  return [
    tile('payroll', payroll, null),
    tile('budget', budget, t('salaryPool.ofPayroll', {percent: formatHundredthsAsDecimal(law.budget)})),
    tile('used', used, percent),
    remainder < 0 ? tile('over', -remainder, null, 'danger') : tile('remainder', remainder, null, 'good'),
  ]
}

export type IncreaseRatePreview = {
  terms: PoolRatesAndReserve
  own: IndividualPercentOverride | null
  state: 'saved' | 'tried' | 'unreadable'
}
export type PoolLinesPage = {q: string; verdict: EligibilityVerdict | null; from: number; rows: SalaryLineWithNames[]}

function ceilingRemarks({figures}: PoolPageData): Message[] {
  const amounts = figures.filter(isAboveCeiling).map(({payroll}) => formatBaht(payroll))
  return amounts.length > 0 ? [{key: 'salaryPool.aboveCeiling', values: {amounts: amounts.join(' · ')}}] : []
}

/**
 * Lists the warnings to confirm before percentages are saved. Unchanged percentages were confirmed earlier, and are
 * skipped.
 */
export function listIncreaseRateWarnings(pool: PoolPageData, {terms, own}: IncreaseRatePreview): Message[] {
  const {cells, person, round} = pool
  const saved = parsePoolRatesAndReserve(pool).rates
  const fromOf = (grade: string | null) => parseRoundGrades(round).find((each) => each.grade === grade)?.from ?? 0
  const typed = cells.flatMap((cell) => {
    const name = rateCellKey(cell)
    const percent = terms.rates[name]
    return percent === undefined ? [] : {name, from: fromOf(cell.grade), percent, isNew: percent !== saved[name]}
  })
  if (person && typeof own?.ownPercent === 'number' && own.ownPercent !== person.ownPercent)
    typed.push({name: fullName(person), from: fromOf(person.grade), percent: own.ownPercent, isNew: true})
  const questions = typed.flatMap(({name, from, percent, isNew}): Message[] => {
    const values = {name, percent: formatHundredthsAsDecimal(percent)}
    if (from === 0 && percent > 0 && isNew) return [{key: 'salaryPool.ask.lowest', values}]
    const better = typed.find((each) => each.from > from && each.percent < percent && (isNew || each.isNew))
    if (!better) return []
    return [
      {
        key: 'salaryPool.ask.inverted',
        values: {...values, better: better.name, less: formatHundredthsAsDecimal(better.percent)},
      },
    ]
  })
  return [...questions, ...ceilingRemarks(pool)]
}

export function poolPage(
  pool: PoolPageData,
  trial: IncreaseRatePreview,
  shown: PoolLinesPage,
  form: FormModel,
  {ability, t}: PageViewerContext,
) {
  const {round, law, person, cells: levels} = pool
  const {terms, own} = trial
  const {cells, ...totals} = calculatePoolTotals(applyIndividualPercentOverride(pool.figures, own), terms, law)
  const path = poolPath(round.id, pool.id)
  const canEdit = round.state === 'open' && can(ability, 'edit', 'SalaryRound', round)
  const {q, verdict, from, rows} = shown
  const at = (more: object) => withQuery(path, {q, verdict, ...more})
  const rowOf = (line: SalaryLineWithNames) => {
    const tried = own?.id === line.id ? {...line, ownPercent: own.ownPercent} : line
    const {percent, raised, specialPay} = getSalaryLineIncrease(tried, terms.rates, law)
    const isEligible = line.verdict === 'eligible'
    const recorded = parseSalaryFactsFromPersonnelFile(line)
    return {
      id: line.id,
      href: salaryLinePath(line.id),
      name: fullName(line),
      under: [
        formatPositionName(recorded),
        recorded.hasMoved ? t('salaryLine.movedShort') : '',
        line.retires ? t('salaryLine.retiringShort') : '',
        line.edition > 1 ? t('salaryLine.amendedShort') : '',
      ]
        .filter(Boolean)
        .join(' · '),
      verdict: line.verdict,
      badge: isEligible ? null : eligibilityVerdictBadge(line, t),
      why: describeEligibilityReasons(line, t).join(' · '),
      grade: line.grade,
      salary: formatBahtOrNull(line.salary),
      percent: formatHundredthsAsDecimal(percent),
      isOwn: tried.ownPercent !== null,
      raised: formatBaht(raised),
      specialPay: specialPay > 0 ? formatBaht(specialPay) : null,
      salaryAfter: formatBahtOrNull(line.salary === null ? null : line.salary + raised),
      own:
        canEdit && isEligible && can(ability, 'edit', 'SalaryLine', line)
          ? at({from: from || null, person: line.id})
          : null,
    }
  }
  const next = rows.length > poolPageSize ? at({from: from + poolPageSize}) : null
  const find = t('order.line.find')
  return {
    ...pageHead(pool.name, ...roundCrumbs(round, t)),
    lead: t(canEdit ? 'salaryPool.lead' : 'salaryPool.leadRead', {most: formatHundredthsAsDecimal(law.most)}),
    path,
    action: at({from: from || null, person: person?.id}),
    carried: Object.entries({q, verdict, from: from || null, person: person?.id}).flatMap(([name, value]) =>
      value ? {name, value} : [],
    ),
    back: roundPath(round.id),
    canEdit,
    form,
    totals,
    trial: t(`salaryPool.trial.${trial.state}`),
    tiles: budgetTiles(totals, law, t),
    notes: [
      levels.length === 0 ? t('salaryPool.nobody') : [],
      totals.reserve > 0
        ? t('salaryPool.reserveLeft', {
            reserve: totals.reserve,
            left: Math.max(0, Math.min(totals.reserve, totals.remainder)),
          })
        : [],
      totals.withoutRate > 0 ? t('salaryPool.withoutRate', {count: totals.withoutRate}) : [],
      totals.people.unanswered > 0 ? t('salaryPool.unanswered', {count: totals.people.unanswered}) : [],
      ceilingRemarks(pool).map(({key, values}) => t(key, values)),
    ].flat(),
    types: [...Map.groupBy(levels, ({positionType}) => positionType)].map(([name, own], id) => ({
      id,
      name,
      fields: own.map((cell) => form.fields[rateFieldName(rateCellKey(cell))]),
    })),
    spread: levels.map((cell) => {
      const rate = terms.rates[rateCellKey(cell)]
      return {
        label: `${cell.positionType} · ${cell.grade}`,
        ...(cells.get(rateCellKey(cell)) ?? {people: 0, cost: 0}),
        percent: rate === undefined ? '–' : formatHundredthsAsDecimal(rate),
      }
    }),
    person: person && {...rowOf(person), fields: [form.fields.ownPercent, form.fields.remark]},
    search: {action: path, q, label: find, placeholder: find, keep: verdict ? [{name: 'verdict', value: verdict}] : []},
    tabs: [null, ...eligibilityVerdicts.filter((each) => totals.people[each] > 0)].map((each) => ({
      label: each ? `${t(`salaryLine.verdict.${each}`)} ${totals.people[each]}` : t('salaryPool.everybody'),
      href: `${withQuery(path, {verdict: each})}#people`,
      current: each === verdict,
    })),
    items: rows.slice(0, poolPageSize).map(rowOf),
    next,
    pager: buildPager(from > 0 ? at({}) : null, next),
    letters:
      round.state === 'ordered' && can(ability, 'edit', 'SalaryRound', round)
        ? withQuery(`${roundPath(round.id)}/letters/print`, {pool: pool.id})
        : null,
  }
}
