// Compares the terms that a higher agreement asked of a lower one with the terms that the lower one offers.
import type {Translate} from '#core'
import {periodsOf} from '../agreement/agreement.ts'
import {targetsText} from '../agreement/change.ts'
import {formatWeight} from '../decimal.ts'
import type {Scale} from '../framework/framework.ts'
import {isDropped} from '../indicator/indicator.ts'
import {fractionText, targetsIn, targetsOf, wholeYear} from '../indicator/measurement.ts'
import {targetsOnScale} from '../indicator/score.ts'
import type {AgreementTable, IndicatorTable} from '../tables.ts'

/**
 * An indicator cascaded from a higher agreement. `askedWeight` is the weight requested for it, or null if the link was
 * copied from last year.
 */
type Asked = IndicatorTable & {scale: Scale; askedWeight: number | null}

export type Offer = {agreement: AgreementTable; indicators: readonly IndicatorTable[]}

/**
 * A term in which an agreement differs from a cascaded indicator. `isEasier` is true if the offered targets give a
 * higher score for the same result.
 */
export type Deviation = {name: string; term: string; asked: string; offered: string; isEasier: boolean}

type Term = Omit<Deviation, 'name'>

function compareTargets(asked: Asked, offered: IndicatorTable, agreement: AgreementTable, t: Translate): Term[] {
  const compare = (period: number): Term => {
    const cascadedTargets = targetsOnScale(targetsIn(asked, period), asked.scale, agreement.scale)
    const offeredTargets = targetsIn(offered, period)
    const sign = asked.direction === 'falling' ? -1 : 1
    return {
      term: period === wholeYear ? t('agreement.field.targets') : t('cascade.negotiation.periodTargets', {period}),
      asked: targetsText({...asked, targets: JSON.stringify(cascadedTargets)}, t),
      offered: targetsText({...offered, targets: JSON.stringify(offeredTargets)}, t),
      isEasier:
        asked.direction === offered.direction &&
        offeredTargets.some((target, level) => (target - (cascadedTargets[level] ?? target)) * sign < 0),
    }
  }
  if (asked.direction !== 'yes-no' && targetsOf(asked).length === 0) return []
  const year = compare(wholeYear)
  const periods = periodsOf(agreement).filter((period) => period < wholeYear)
  // A period that has the year's targets on both sides would only repeat the year's row.
  return [year, ...periods.map(compare).filter((term) => term.asked !== year.asked || term.offered !== year.offered)]
}

function compareTerms(asked: Asked, offered: IndicatorTable, agreement: AgreementTable, t: Translate): Term[] {
  const term = (field: string, describe: (row: IndicatorTable) => string): Term => ({
    term: t(`agreement.field.${field}`),
    asked: describe({...asked, weight: asked.askedWeight ?? offered.weight}) || '-',
    offered: describe(offered) || '-',
    isEasier: false,
  })
  return [
    term('name', ({name}) => name),
    ...compareTargets(asked, offered, agreement, t),
    term('weight', ({weight}) => formatWeight(weight)),
    term('direction', ({direction}) => t(`agreement.direction.${direction}`)),
    term('measure', ({measure}) => measure),
    term('fraction', (row) => fractionText(row, t)),
  ].filter((each) => each.asked.replace(/\s/g, '') !== each.offered.replace(/\s/g, ''))
}

/**
 * Lists every term in which an agreement differs from its cascaded indicators, and every cascaded indicator that it
 * omits.
 */
export const listDeviations = (asked: readonly Asked[], {agreement, indicators}: Offer, t: Translate): Deviation[] =>
  asked.flatMap((parent) => {
    const offered = indicators.find((row) => row.parentId === parent.id && !isDropped(row))
    if (offered) return compareTerms(parent, offered, agreement, t).map((term) => ({name: parent.name, ...term}))
    if (parent.askedWeight === null) return []
    const weights = {asked: formatWeight(parent.askedWeight), offered: t('cascade.negotiation.leftOut')}
    return [{name: parent.name, term: t('agreement.field.weight'), ...weights, isEasier: false}]
  })

export const describeDeviation = ({isEasier, ...values}: Deviation, t: Translate): string =>
  [t('cascade.negotiation.line', values), ...(isEasier ? [t('cascade.negotiation.easier')] : [])].join(' · ')
