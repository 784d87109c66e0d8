// Sets the parties, scale and periods of a draft, which is either a new agreement or a change of a signed one.
import {assertUnchanged, type Tx} from '#core'
import type {Scale} from '../framework/framework.ts'
import {draftFor, saveDraft} from '../indicator/draft.actions.ts'
import {periodTargetsOf, storedPeriodTargets, targetsOf} from '../indicator/measurement.ts'
import {targetsOnScale} from '../indicator/score.ts'
import {begunPeriods} from '../report/report.store.ts'
import type {IndicatorTable} from '../tables.ts'
import type {AgreementTerms} from './agreement.fields.ts'
import {agreements} from './agreement.store.ts'

/**
 * On another scale the targets are converted, and may be corrected afterwards. Periods for which something was already
 * reported are kept.
 * @throws Refusal not-found, forbidden, conflict
 */
export async function settleTerms(tx: Tx, id: string, input: AgreementTerms): Promise<void> {
  const draft = await draftFor(tx, id)
  const {agreement, change, indicators} = draft
  assertUnchanged(change ?? agreement, input.version)
  const wanted = [...new Set([...input.periods.map(Number), ...(await begunPeriods(tx.db, id))])]
  const periods = JSON.stringify(wanted.sort((a, b) => a - b))
  const {scale} = input
  const terms = {...(!change && partiesOf(input)), scale, periods}
  if (!change) await agreements.update(tx, agreement, terms)
  const rows = indicators.map((row) => onTerms(row, agreement.scale, scale, wanted))
  await saveDraft(tx, {...draft, agreement: {...agreement, ...terms}}, rows)
  agreements.tell(tx, agreement, 'terms-settled', agreements.changed(agreement, terms))
}

/** A correction has the posts, but not the names. */
const partiesOf = ({makerName, makerPost, receiverName, receiverPost}: AgreementTerms) => ({
  ...(makerName !== null && {makerName, receiverName: receiverName ?? ''}),
  ...(makerPost !== null && receiverPost !== null && {makerPost, receiverPost}),
})

/** The indicator with its targets on the new scale, and without those of periods that were given up. */
function onTerms(row: IndicatorTable, from: Scale, to: Scale, periods: readonly number[]): IndicatorTable {
  const converted = (targets: number[]) => (from === to ? targets : targetsOnScale(targets, from, to))
  const {prorated, own} = periodTargetsOf(row)
  const remaining = Object.entries(own).filter(([period]) => periods.includes(Number(period)))
  if (from === to && remaining.length === Object.keys(own).length) return row
  return {
    ...row,
    targets: JSON.stringify(converted(targetsOf(row))),
    periodTargets: storedPeriodTargets({
      prorated,
      own: Object.fromEntries(remaining.map(([period, targets]) => [period, converted(targets)])),
    }),
    version: row.version + 1,
  }
}
