// Compares the terms that a higher agreement asked of a lower one with the terms that the lower one offers.
import type {Translate} from '#core'
import {parseAgreementPeriods} from '../agreement/agreement.ts'
import {formatIndicatorTargets} from '../agreement/change.ts'
import {formatWeight} from '../decimal.ts'
import type {AgreementScale} from '../framework/framework.ts'
import {isIndicatorDropped} from '../indicator/indicator.ts'
import {
  describeIndicatorFormula,
  fullYearPeriod,
  getTargetsForPeriod,
  parseYearlyTargets,
} from '../indicator/measurement.ts'
import {convertTargetsToScale} from '../indicator/score.ts'
import type {AgreementTable, IndicatorTable} from '../tables.ts'

/**
 * An indicator cascaded from a higher agreement. `askedWeight` is the weight requested for it, or null if the link was
 * copied from last year.
 */
type CascadedIndicator = IndicatorTable & {scale: AgreementScale; askedWeight: number | null}

export type ProposedAgreementTerms = {agreement: AgreementTable; indicators: readonly IndicatorTable[]}

/**
 * A term in which an agreement differs from a cascaded indicator. `isEasier` is true if the offered targets give a
 * higher score for the same result.
 */
export type CascadeDeviation = {name: string; term: string; asked: string; offered: string; isEasier: boolean}

type Term = Omit<CascadeDeviation, 'name'>

function compareTargets(
  cascaded: CascadedIndicator,
  offered: IndicatorTable,
  agreement: AgreementTable,
  t: Translate,
): Term[] {
  const compare = (period: number): Term => {
    const cascadedTargets = convertTargetsToScale(
      getTargetsForPeriod(cascaded, period),
      cascaded.scale,
      agreement.scale,
    )
    const offeredTargets = getTargetsForPeriod(offered, period)
    const sign = cascaded.direction === 'falling' ? -1 : 1
    return {
      term: period === fullYearPeriod ? t('agreement.field.targets') : t('cascade.negotiation.periodTargets', {period}),
      asked: formatIndicatorTargets({...cascaded, targets: JSON.stringify(cascadedTargets)}, t),
      offered: formatIndicatorTargets({...offered, targets: JSON.stringify(offeredTargets)}, t),
      isEasier:
        cascaded.direction === offered.direction &&
        offeredTargets.some((target, level) => (target - (cascadedTargets[level] ?? target)) * sign < 0),
    }
  }
  if (cascaded.direction !== 'yes-no' && parseYearlyTargets(cascaded).length === 0) return []
  const year = compare(fullYearPeriod)
  const periods = parseAgreementPeriods(agreement).filter((period) => period < fullYearPeriod)
  // Omit a reporting period whose requested and offered targets both equal the annual ones, because its row would only
  // repeat the annual comparison.
  return [year, ...periods.map(compare).filter((term) => term.asked !== year.asked || term.offered !== year.offered)]
}

function compareTerms(
  cascaded: CascadedIndicator,
  offered: IndicatorTable,
  agreement: AgreementTable,
  t: Translate,
): Term[] {
  const term = (field: string, describe: (row: IndicatorTable) => string): Term => ({
    term: t(`agreement.field.${field}`),
    asked: describe({...cascaded, weight: cascaded.askedWeight ?? offered.weight}) || '-',
    offered: describe(offered) || '-',
    isEasier: false,
  })
  return [
    term('name', ({name}) => name),
    ...compareTargets(cascaded, offered, agreement, t),
    term('weight', ({weight}) => formatWeight(weight)),
    term('direction', ({direction}) => t(`agreement.direction.${direction}`)),
    term('measure', ({measure}) => measure),
    term('fraction', (row) => describeIndicatorFormula(row, t)),
  ].filter((each) => each.asked.replace(/\s/g, '') !== each.offered.replace(/\s/g, ''))
}

/**
 * Lists every term in which an agreement differs from its cascaded indicators, and every cascaded indicator that it
 * omits.
 */
export const listCascadeDeviations = (
  cascaded: readonly CascadedIndicator[],
  {agreement, indicators}: ProposedAgreementTerms,
  t: Translate,
): CascadeDeviation[] =>
  cascaded.flatMap((parent) => {
    const offered = indicators.find((row) => row.parentId === parent.id && !isIndicatorDropped(row))
    if (offered) return compareTerms(parent, offered, agreement, t).map((term) => ({name: parent.name, ...term}))
    if (parent.askedWeight === null) return []
    const weights = {asked: formatWeight(parent.askedWeight), offered: t('cascade.negotiation.leftOut')}
    return [{name: parent.name, term: t('agreement.field.weight'), ...weights, isEasier: false}]
  })

export const describeCascadeDeviation = ({isEasier, ...values}: CascadeDeviation, t: Translate): string =>
  [t('cascade.negotiation.line', values), ...(isEasier ? [t('cascade.negotiation.easier')] : [])].join(' · ')
