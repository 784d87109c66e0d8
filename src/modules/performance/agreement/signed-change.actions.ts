// Puts a change to an agreement into effect once both parties have signed it.

import type {Tx} from '#core'
import type {Day} from '#thai'
import {overwriteAndPassDown} from '../cascade/cascaded-terms.actions.ts'
import type {AgreementScale} from '../framework/framework.ts'
import {assertResultTypesUnchanged} from '../indicator/indicator.actions.ts'
import {insertIndicators, listAgreementIndicators} from '../indicator/indicator.store.ts'
import {isIndicatorDropped} from '../indicator/indicator.ts'
import {getTargetsForPeriod} from '../indicator/measurement.ts'
import {indicatorResultWriter, listAgreementResults} from '../indicator/result.store.ts'
import {calculateIndicatorScore} from '../indicator/score.ts'
import {listPeriodsWithData} from '../report/report.store.ts'
import {syncReportsWithPeriods} from '../report/report-periods.actions.ts'
import type {AgreementChangeTable, AgreementTable, IndicatorTable} from '../tables.ts'
import {agreements} from './agreement.store.ts'
import {agreementChanges} from './change.store.ts'
import {type AgreementEdition, buildAgreementEdition, getEditionAfterChange, getEditionBeforeChange} from './change.ts'

/**
 * Applies a signed change to the agreement's indicators. Dropped indicators get a weight of zero and keep their
 * results. Results are scored again, but submitted reports stay unchanged.
 */
export async function applySignedAgreementChange(
  tx: Tx,
  row: AgreementTable,
  change: AgreementChangeTable,
  signed: {makerSignedOn: Day | null; signedOn: Day; decisionId: string | null},
): Promise<void> {
  const oldEdition = JSON.stringify(buildAgreementEdition(row, await listAgreementIndicators(tx.db, row.id)))
  const terms = await applyEdition(tx, row, getEditionAfterChange(change))
  const payload = await agreementChanges.update(tx, change, {...signed, state: 'signed', oldEdition})
  await agreements.change(tx, row, {...terms, edition: change.edition}, 'change-signed', payload)
}

/**
 * Undoes the latest signed change to a performance agreement by restoring the previous terms. The change itself is
 * kept, with the status and signature date given in `unsigned`.
 */
export async function undoAgreementChange(
  tx: Tx,
  row: AgreementTable,
  change: AgreementChangeTable,
  unsigned: Pick<AgreementChangeTable, 'state' | 'makerSignedOn'>,
) {
  const current = await listAgreementIndicators(tx.db, row.id)
  // Keep each indicator's current owner when restoring the earlier version. Owners are not part of the signed terms,
  // and may have been reassigned since that version.
  const withPresentOwners = (edition: AgreementEdition): AgreementEdition => ({
    ...edition,
    indicators: edition.indicators.map((each) => ({
      ...each,
      ownerOfficialId: current.find(({id}) => id === each.id)?.ownerOfficialId ?? null,
    })),
  })
  const terms = await applyEdition(tx, row, withPresentOwners(getEditionBeforeChange(change)))
  const newEdition = JSON.stringify(withPresentOwners(getEditionAfterChange(change)))
  const cleared = {signedOn: null, decisionId: null, oldEdition: null}
  const payload = await agreementChanges.update(tx, change, {...unsigned, ...cleared, newEdition})
  await agreements.change(tx, row, {...terms, edition: change.edition - 1}, 'change-undone', payload)
}

/**
 * Replaces a performance agreement's indicators with those of the given edition (version), and recalculates the scores
 * of its recorded results.
 * @returns the agreement's new scoring scale and reporting periods
 */
async function applyEdition(tx: Tx, row: AgreementTable, {scale, periods, indicators}: AgreementEdition) {
  const before = await listAgreementIndicators(tx.db, row.id)
  await assertResultTypesUnchanged(tx.db, row.id, indicators)
  await overwriteIndicators(tx, before, indicators, scale)
  const allPeriods = [...new Set([...periods, ...(await listPeriodsWithData(tx.db, row.id))])].sort((a, b) => a - b)
  const agreed = {...row, scale, periods: JSON.stringify(allPeriods)}
  await rescoreAgreementResults(tx, agreed, indicators)
  await syncReportsWithPeriods(tx, agreed)
  return {scale, periods: agreed.periods}
}

async function overwriteIndicators(
  tx: Tx,
  before: readonly IndicatorTable[],
  agreed: readonly IndicatorTable[],
  scale: AgreementScale,
) {
  const after = new Map(agreed.map((each) => [each.id, each]))
  for (const old of before) {
    const own = after.get(old.id)
    const next = own ? {...own, parentId: old.parentId} : {...old, weight: 0, number: after.size + old.number}
    if (!isIndicatorDropped(old) || own) await overwriteAndPassDown(tx, old, {...next, version: old.version + 1}, scale)
  }
  const known = new Set(before.map(({id}) => id))
  await insertIndicators(
    tx.db,
    agreed.filter(({id}) => !known.has(id)),
  )
}

export async function rescoreAgreementResults(
  tx: Tx,
  {id, scale}: AgreementTable,
  indicators: readonly IndicatorTable[],
) {
  const known = new Map(indicators.map((each) => [each.id, each]))
  for (const result of await listAgreementResults(tx.db, id)) {
    const indicator = known.get(result.indicatorId)
    if (!indicator || result.score === null) continue
    const {direction} = indicator
    const scoreFor = (value: number | null) =>
      calculateIndicatorScore({scale, direction, targets: getTargetsForPeriod(indicator, result.period), value})
    const score = scoreFor(result.value)
    const assessedScore = result.assessedValue === null ? null : scoreFor(result.assessedValue)
    if (score !== result.score || assessedScore !== result.assessedScore)
      await indicatorResultWriter.update(tx, result, {score, assessedScore})
  }
}
