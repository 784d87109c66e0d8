// Cascades an indicator (ถ่ายทอดตัวชี้วัด): copies it from a higher agreement into lower agreements, linked to the
// original.
import type {Tx} from '#core'
import {conflict, invalid, newId, notFound, type Problem} from '#lib'
import {recordedBy} from '../agreement/agreement.actions.ts'
import {visibleAgreement} from '../agreement/agreement.store.ts'
import {periodsOf} from '../agreement/agreement.ts'
import {formatWeight, wholeWeight} from '../decimal.ts'
import {type Level, levels} from '../framework/framework.ts'
import {type Draft, draftFor, saveDraft} from '../indicator/indicator.actions.ts'
import {indicators, visibleIndicator} from '../indicator/indicator.store.ts'
import {weightsTotal} from '../indicator/indicator.ts'
import {periodTargetsOf, storedPeriodTargets} from '../indicator/measurement.ts'
import {indicatorPath} from '../indicator/result.ts'
import type {AgreementTable, IndicatorTable} from '../tables.ts'
import {saveAsked} from './negotiation.store.ts'

export const carriersPath = (indicatorId: string): string => `${indicatorPath(indicatorId)}/carriers`

/** Returns true if `level` is lower than `above`. Indicators cascade only downwards, which prevents cycles. */
export const isBelow = (level: Level, above: Level): boolean => levels.indexOf(level) > levels.indexOf(above)

/** The IDs of the agreements to which an indicator is cascaded, and its weight in each of them. */
type HandOn = {agreements: readonly string[]; weight: number}

const plain = (name: string): string => name.replace(/\s/g, '')

/**
 * Adds the indicator to each of the agreements with this weight. An agreement that already has an indicator of that
 * name keeps it and is linked to the higher one. Targets are copied if the scale is the same.
 * @throws Refusal not-found, forbidden, conflict; invalid at `weight`: the weights would exceed 100
 */
export async function handOn(tx: Tx, indicatorId: string, {agreements, weight}: HandOn): Promise<void> {
  const parent = await visibleIndicator(tx.db, tx.ability, indicatorId)
  const above = parent && (await visibleAgreement(tx.db, tx.ability, parent.agreementId))
  if (!parent || !above) throw notFound()
  const drafts: Draft[] = []
  for (const id of agreements) drafts.push(await draftFor(tx, id))
  const problems = drafts.flatMap((draft) => overFull(draft, parent, weight))
  if (problems.length > 0) throw invalid(problems)
  for (const draft of drafts) {
    const {agreement, indicators: rows} = draft
    if (agreement.fiscalYear !== above.fiscalYear || !isBelow(agreement.level, above.level))
      throw conflict('cascade.problem.notBelow')
    const same = sameIn(draft, parent)
    const carrying = same
      ? {...same, parentId: parent.id, weight, version: same.version + 1}
      : copyOf(tx, parent, above, agreement, {weight, number: rows.length + 1})
    await saveDraft(tx, draft, same ? rows.map((each) => (each === same ? carrying : each)) : [...rows, carrying])
    await saveAsked(tx.db, agreement.id, parent.id, weight)
    recordHandedOn(tx, agreement, carrying)
  }
}

export const recordHandedOn = (tx: Tx, {id, unitId}: AgreementTable, carrying: IndicatorTable) =>
  tx.record({
    type: 'performance.indicator.handed-on',
    subject: 'Agreement',
    subjectId: id,
    unitId,
    after: indicators.fieldsOf(carrying),
  })

const sameIn = ({indicators}: Draft, {id, name}: IndicatorTable): IndicatorTable | undefined =>
  indicators.find((each) => each.parentId === id || plain(each.name) === plain(name))

function overFull(draft: Draft, parent: IndicatorTable, weight: number): Problem[] {
  const others = draft.indicators.filter((each) => each !== sameIn(draft, parent))
  const total = weightsTotal(others) + weight
  if (total <= wholeWeight) return []
  const values = {name: draft.agreement.makerPost || draft.agreement.makerName, total: formatWeight(total)}
  return [{field: 'weight', message: {key: 'cascade.problem.overWhole', values}}]
}

function periodTargetsFor(parent: IndicatorTable, periods: readonly number[]): string | null {
  const {prorated, own} = periodTargetsOf(parent)
  const shared = Object.entries(own).filter(([period]) => periods.includes(Number(period)))
  return storedPeriodTargets({prorated, own: Object.fromEntries(shared)})
}

const copyOf = (
  tx: Tx,
  parent: IndicatorTable,
  above: AgreementTable,
  {id, scale, periods}: AgreementTable,
  own: {weight: number; number: number},
): IndicatorTable => ({
  ...parent,
  ...own,
  id: newId(),
  agreementId: id,
  parentId: parent.id,
  targets: scale === above.scale ? parent.targets : '[]',
  periodTargets: periodTargetsFor(parent, scale === above.scale ? periodsOf({periods}) : []),
  previousId: null,
  rollUp: null,
  ownerOfficialId: null,
  ...recordedBy(tx),
})
