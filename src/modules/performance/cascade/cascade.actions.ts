// Cascades an indicator (ถ่ายทอดตัวชี้วัด): copies it from a higher agreement into lower agreements, linked to the
// original.
import type {Tx} from '#core'
import {conflict, invalid, newId, notFound, type Problem} from '#lib'
import {buildRecordedByColumns} from '../agreement/agreement.actions.ts'
import {listAgreementProblems} from '../agreement/agreement.invariants.ts'
import {findVisibleAgreement} from '../agreement/agreement.store.ts'
import {formatWeight} from '../decimal.ts'
import {type AgreementLevel, agreementLevels} from '../framework/framework.ts'
import {type AgreementDraft, lockAgreementDraft, saveDraftIndicators} from '../indicator/indicator.actions.ts'
import {findVisibleIndicator, indicatorAuditDefinition} from '../indicator/indicator.store.ts'
import {sumIndicatorWeights} from '../indicator/indicator.ts'
import {indicatorPath} from '../indicator/result.ts'
import type {AgreementTable, IndicatorTable} from '../tables.ts'
import {adaptToLowerAgreement} from './cascaded-terms.actions.ts'
import {saveCascadedWeight} from './negotiation.store.ts'

export const cascadeIndicatorPath = (indicatorId: string): string => `${indicatorPath(indicatorId)}/carriers`

/** Returns true if `level` is lower than `above`. Indicators cascade only downwards, which prevents cycles. */
export const isLowerAgreementLevel = (level: AgreementLevel, above: AgreementLevel): boolean =>
  agreementLevels.indexOf(level) > agreementLevels.indexOf(above)

/** The IDs of the agreements to which an indicator is cascaded, and its weight in each of them. */
type CascadeInput = {agreements: readonly string[]; weight: number}

const stripWhitespace = (name: string): string => name.replace(/\s/g, '')

/**
 * Copies an indicator into each of the chosen lower-level agreements, with the given weight. If an agreement already
 * has an indicator of that name, that indicator is linked to the higher-level indicator instead. Targets are copied if
 * the scoring scale is the same.
 * @throws Refusal not-found, forbidden or conflict; invalid on `weight` if an agreement's weights would exceed 100.
 */
export async function cascadeIndicator(tx: Tx, indicatorId: string, {agreements, weight}: CascadeInput): Promise<void> {
  const parent = await findVisibleIndicator(tx.db, tx.ability, indicatorId)
  const above = parent && (await findVisibleAgreement(tx.db, tx.ability, parent.agreementId))
  if (!parent || !above) throw notFound()
  const drafts: AgreementDraft[] = []
  for (const id of agreements) drafts.push(await lockAgreementDraft(tx, id))
  const problems = drafts.flatMap((draft) => validateTotalWeight(tx, draft, parent, weight))
  if (problems.length > 0) throw invalid(problems)
  for (const draft of drafts) {
    const {agreement, indicators: rows} = draft
    if (agreement.fiscalYear !== above.fiscalYear || !isLowerAgreementLevel(agreement.level, above.level))
      throw conflict('cascade.problem.notBelow')
    const same = findMatchingIndicator(draft, parent)
    const cascaded = same
      ? {...same, parentId: parent.id, weight, version: same.version + 1}
      : copyIndicator(tx, parent, above, agreement, {weight, number: rows.length + 1})
    await saveDraftIndicators(
      tx,
      draft,
      same ? rows.map((each) => (each === same ? cascaded : each)) : [...rows, cascaded],
    )
    await saveCascadedWeight(tx.db, agreement.id, parent.id, weight)
    recordIndicatorCascaded(tx, agreement, cascaded)
  }
}

export const recordIndicatorCascaded = (tx: Tx, {id, unitId}: AgreementTable, cascaded: IndicatorTable) =>
  tx.record({
    type: 'performance.indicator.handed-on',
    subject: 'Agreement',
    subjectId: id,
    unitId,
    after: indicatorAuditDefinition.fieldsOf(cascaded),
  })

const findMatchingIndicator = ({indicators}: AgreementDraft, {id, name}: IndicatorTable): IndicatorTable | undefined =>
  indicators.find((each) => each.parentId === id || stripWhitespace(each.name) === stripWhitespace(name))

/** Words the invariant's error with the agreement's party, because one form changes several agreements. */
function validateTotalWeight({today}: Tx, draft: AgreementDraft, parent: IndicatorTable, weight: number): Problem[] {
  const others = draft.indicators.filter((each) => each !== findMatchingIndicator(draft, parent))
  const total = sumIndicatorWeights(others) + weight
  const before = {totalWeight: sumIndicatorWeights(draft.indicators)}
  const values = {name: draft.agreement.makerPost || draft.agreement.makerName, total: formatWeight(total)}
  const message = {key: 'cascade.problem.overWhole', values}
  return listAgreementProblems(today, {totalWeight: total}, before).map(({field}) => ({field, message}))
}

const copyIndicator = (
  tx: Tx,
  parent: IndicatorTable,
  above: AgreementTable,
  lower: AgreementTable,
  own: {weight: number; number: number},
): IndicatorTable => ({
  ...adaptToLowerAgreement(parent, above.scale, lower),
  ...own,
  id: newId(),
  agreementId: lower.id,
  parentId: parent.id,
  previousId: null,
  rollUp: null,
  ownerOfficialId: null,
  ...buildRecordedByColumns(tx),
})
