import {assertVersionUnchanged, type Tx} from '#core'
import {conflict, invalidField} from '#lib'
import type {AgreementScale} from '../framework/framework.ts'
import {lockAgreementDraft, saveDraftIndicators} from '../indicator/indicator.actions.ts'
import {listAgreementIndicators} from '../indicator/indicator.store.ts'
import {isIndicatorDropped} from '../indicator/indicator.ts'
import {parsePeriodTargets, parseYearlyTargets, serialisePeriodTargets} from '../indicator/measurement.ts'
import {convertTargetsToScale} from '../indicator/score.ts'
import {listPeriodsWithData} from '../report/report.store.ts'
import type {IndicatorTable} from '../tables.ts'
import type {AgreementTerms} from './agreement.fields.ts'
import {agreements} from './agreement.store.ts'
import {agreementChanges, findOpenAgreementChange} from './change.store.ts'
import {buildAgreementEdition} from './change.ts'

/**
 * Starts the next version of a signed agreement as a copy of it. The signed version stays in force until both parties
 * have signed the change.
 */
export async function beginAgreementChange(tx: Tx, id: string, {reason, version}: {reason: string; version: number}) {
  const row = await agreements.lockForUpdate(tx, id, 'draft', version)
  if (row.state !== 'signed') throw conflict('agreement.problem.notSigned')
  if (await findOpenAgreementChange(tx.db, id)) throw conflict('agreement.problem.changeThere')
  const after = (await listAgreementIndicators(tx.db, id)).filter((each) => !isIndicatorDropped(each))
  const newEdition = JSON.stringify(buildAgreementEdition(row, after))
  const next = {agreementId: id, edition: row.edition + 1, reason, state: 'draft', newEdition} as const
  await agreementChanges.add(tx, next, 'change-begun', {unitId: row.unitId, reason})
}

/** Withdraws a change that nobody has signed. */
export async function withdrawAgreementChange(tx: Tx, id: string, {version}: {version: number}): Promise<void> {
  const row = await agreements.lockForUpdate(tx, id, 'draft', null)
  const change = await findOpenAgreementChange(tx.db, id)
  if (change?.state !== 'draft') throw conflict('agreement.problem.notADraft')
  assertVersionUnchanged(change, version)
  await agreementChanges.change(tx, change, {state: 'withdrawn'}, 'change-withdrawn', {unitId: row.unitId})
}

/**
 * Sets the parties, scoring scale and reporting periods of a draft agreement or draft amendment. Changing the scale
 * converts the targets, which users can adjust afterwards. A period that has already been reported on cannot be
 * removed. An amendment keeps such a period automatically, and for a draft agreement the input is rejected.
 * @throws Refusal not-found, forbidden, conflict or invalid.
 */
export async function setAgreementTerms(tx: Tx, id: string, input: AgreementTerms): Promise<void> {
  const draft = await lockAgreementDraft(tx, id)
  const {agreement, change, indicators} = draft
  assertVersionUnchanged(change ?? agreement, input.version)
  const wanted = [...new Set([...input.periods.map(Number), ...(await listPeriodsWithData(tx.db, id))])]
  const months = wanted.find((period) => !input.periods.map(Number).includes(period))
  if (months && !change) throw invalidField('periods', 'agreement.problem.periodBegun', {months})
  const periods = JSON.stringify(wanted.sort((a, b) => a - b))
  const {scale} = input
  const terms = {...(!change && pickPartyFields(input)), scale, periods}
  if (!change) await agreements.update(tx, agreement, terms)
  const rows = indicators.map((row) => adaptIndicatorToScaleAndPeriods(row, agreement.scale, scale, wanted))
  await saveDraftIndicators(tx, {...draft, agreement: {...agreement, ...terms}}, rows)
  agreements.tell(tx, agreement, 'terms-settled', agreements.changed(agreement, terms))
}

/**
 * Picks the parties' names and positions that the form submitted. The correction form has the positions but not the
 * names.
 */
const pickPartyFields = ({makerName, makerPost, receiverName, receiverPost}: AgreementTerms) => ({
  ...(makerName !== null && {makerName, receiverName: receiverName ?? ''}),
  ...(makerPost !== null && receiverPost !== null && {makerPost, receiverPost}),
})

/** Returns an indicator with its targets converted to the new scale, and without the targets of removed periods. */
export function adaptIndicatorToScaleAndPeriods(
  row: IndicatorTable,
  from: AgreementScale,
  to: AgreementScale,
  periods: readonly number[],
): IndicatorTable {
  const converted = (targets: number[]) => (from === to ? targets : convertTargetsToScale(targets, from, to))
  const {prorated, own} = parsePeriodTargets(row)
  const remaining = Object.entries(own).filter(([period]) => periods.includes(Number(period)))
  if (from === to && remaining.length === Object.keys(own).length) return row
  return {
    ...row,
    targets: JSON.stringify(converted(parseYearlyTargets(row))),
    periodTargets: serialisePeriodTargets({
      prorated,
      own: Object.fromEntries(remaining.map(([period, targets]) => [period, converted(targets)])),
    }),
    version: row.version + 1,
  }
}
