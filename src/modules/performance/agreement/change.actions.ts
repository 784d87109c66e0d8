import {assertUnchanged, type Tx} from '#core'
import {conflict, invalidField} from '#lib'
import type {Scale} from '../framework/framework.ts'
import {draftFor, saveDraft} from '../indicator/indicator.actions.ts'
import {indicatorsOf} from '../indicator/indicator.store.ts'
import {isDropped} from '../indicator/indicator.ts'
import {periodTargetsOf, storedPeriodTargets, targetsOf} from '../indicator/measurement.ts'
import {targetsOnScale} from '../indicator/score.ts'
import {begunPeriods} from '../report/report.store.ts'
import type {IndicatorTable} from '../tables.ts'
import type {AgreementTerms} from './agreement.fields.ts'
import {agreements} from './agreement.store.ts'
import {changes, openChange} from './change.store.ts'
import {editionOf} from './change.ts'

/**
 * Starts the next version of a signed agreement as a copy of it. The signed version stays in force until both parties
 * have signed the change.
 */
export async function beginChange(tx: Tx, id: string, {reason, version}: {reason: string; version: number}) {
  const row = await agreements.lockForUpdate(tx, id, 'draft', version)
  if (row.state !== 'signed') throw conflict('agreement.problem.notSigned')
  if (await openChange(tx.db, id)) throw conflict('agreement.problem.changeThere')
  const after = (await indicatorsOf(tx.db, id)).filter((each) => !isDropped(each))
  const newEdition = JSON.stringify(editionOf(row, after))
  const next = {agreementId: id, edition: row.edition + 1, reason, state: 'draft', newEdition} as const
  await changes.add(tx, next, 'change-begun', {unitId: row.unitId, reason})
}

/** Withdraws a change that nobody has signed. */
export async function withdrawChange(tx: Tx, id: string, {version}: {version: number}): Promise<void> {
  const row = await agreements.lockForUpdate(tx, id, 'draft', null)
  const change = await openChange(tx.db, id)
  if (change?.state !== 'draft') throw conflict('agreement.problem.notADraft')
  assertUnchanged(change, version)
  await changes.change(tx, change, {state: 'withdrawn'}, 'change-withdrawn', {unitId: row.unitId})
}


/**
 * Sets the parties, scale and periods of a draft agreement or of a draft change. A new scale converts the targets,
 * which can be corrected afterwards. A period that has been reported on cannot be removed: a change keeps it
 * automatically, and otherwise the input is rejected.
 * @throws Refusal not-found, forbidden, conflict or invalid.
 */
export async function settleTerms(tx: Tx, id: string, input: AgreementTerms): Promise<void> {
  const draft = await draftFor(tx, id)
  const {agreement, change, indicators} = draft
  assertUnchanged(change ?? agreement, input.version)
  const wanted = [...new Set([...input.periods.map(Number), ...(await begunPeriods(tx.db, id))])]
  const months = wanted.find((period) => !input.periods.map(Number).includes(period))
  if (months && !change) throw invalidField('periods', 'agreement.problem.periodBegun', {months})
  const periods = JSON.stringify(wanted.sort((a, b) => a - b))
  const {scale} = input
  const terms = {...(!change && partiesOf(input)), scale, periods}
  if (!change) await agreements.update(tx, agreement, terms)
  const rows = indicators.map((row) => onTerms(row, agreement.scale, scale, wanted))
  await saveDraft(tx, {...draft, agreement: {...agreement, ...terms}}, rows)
  agreements.tell(tx, agreement, 'terms-settled', agreements.changed(agreement, terms))
}

/**
 * Picks the parties' names and positions that the form submitted. The correction form has the positions but not the
 * names.
 */
const partiesOf = ({makerName, makerPost, receiverName, receiverPost}: AgreementTerms) => ({
  ...(makerName !== null && {makerName, receiverName: receiverName ?? ''}),
  ...(makerPost !== null && receiverPost !== null && {makerPost, receiverPost}),
})

/** Returns an indicator with its targets converted to the new scale, and without the targets of removed periods. */
export function onTerms(row: IndicatorTable, from: Scale, to: Scale, periods: readonly number[]): IndicatorTable {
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
