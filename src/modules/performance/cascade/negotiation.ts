// A performance agreement can pass an indicator down to a subordinate's agreement, with a requested weight and targets.
// This file finds where the subordinate's proposed terms differ from that request.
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
 * An indicator that a higher-level performance agreement passes down to a lower one. `askedWeight` is the weight that
 * the lower agreement is asked to give it. It is null if no weight was recorded.
 */
type CascadedIndicator = IndicatorTable & {scale: AgreementScale; askedWeight: number | null}

export type ProposedAgreementTerms = {agreement: AgreementTable; indicators: readonly IndicatorTable[]}

/**
 * One difference between an indicator as a higher-level agreement assigned it (`asked`) and as this agreement proposes
 * it (`offered`). `term` names what differs, such as the targets. `isEasier` means that the proposed targets give a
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
  // Each row compares the requested target with the offered one, first for the full year and then for each reporting
  // period. Omit a period whose row would only repeat the full-year values.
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
 * Compares a proposed performance agreement with the indicators assigned to it from a higher agreement. Lists each
 * detail that differs, and each assigned indicator that is left out.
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
