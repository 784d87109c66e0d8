import type {Tx} from '#core'
import {conflict, invalid, invalidField, type Problem} from '#lib'
import {readSetting} from '#services/settings'
import {addYears, type Day} from '#thai'
import {buildFieldError} from '#web/fields'
import {savePictures} from '../field/pictures.ts'
import {matters} from '../matter/matter.store.ts'
import type {MatterTable} from '../matter/tables.ts'
import type {
  OutingCancellationInput,
  OutingPlanInput,
  OutingPostponementInput,
  OutingResultInput,
} from './outing.fields.ts'
import {findMatterOuting, outingMatters, outings} from './outing.store.ts'
import {deriveServiceFormKey, listOutingServices, type OutingTable, outingSubject} from './outing.ts'

const maxYearsFromToday = 5

export function validateOutingDate(day: Day | undefined, today: Day, own?: OutingTable): Problem[] {
  if (day === undefined || day === own?.onDay) return []
  if (day < addYears(today, -maxYearsFromToday) || day > addYears(today, maxYearsFromToday))
    return [buildFieldError('onDay', 'outing.problem.farAway', {years: maxYearsFromToday})]
  return own?.state === 'held' && day > today ? [buildFieldError('onDay', 'outing.problem.heldAhead')] : []
}

export const validateOutingPostponement = (day: Day | undefined, today: Day, outing: OutingTable): Problem[] =>
  day === outing.onDay && outing.state === 'planned'
    ? [buildFieldError('onDay', 'outing.problem.sameDay')]
    : validateOutingDate(day, today)

function buildOutingColumns({place, ...input}: OutingPlanInput) {
  const [district = '', subdistrict = ''] = place.split(' ')
  return {...input, district, subdistrict}
}

/**
 * Creates a planned outing of the mobile unit.
 * @returns the outing's ID
 * @throws Refusal forbidden
 */
export const planOuting = (tx: Tx, unitId: string, input: OutingPlanInput): Promise<string> =>
  outings.add(tx, 'edit', {...buildOutingColumns(input), unitId, state: 'planned'})

export async function correctOuting(tx: Tx, id: string, input: OutingPlanInput, version: number): Promise<void> {
  await outings.change(tx, await outings.lockForUpdate(tx, id, 'edit', version), buildOutingColumns(input))
}

/** Moves an outing to another date. This also restores a cancelled outing to the plan. */
export async function postponeOuting(tx: Tx, id: string, {version, ...values}: OutingPostponementInput): Promise<void> {
  const outing = await outings.lockForUpdate(tx, id, 'edit', version)
  if (outing.state === 'held') throw conflict('outing.problem.held')
  const [problem] = validateOutingPostponement(values.onDay, tx.today, outing)
  if (problem) throw invalid([problem])
  const first = outing.postponedFrom ?? outing.onDay
  const postponedFrom = first === values.onDay ? null : first
  await outings.change(tx, outing, {...values, state: 'planned', postponedFrom}, 'postponed')
}

/**
 * Cancels an outing of the mobile unit and clears any recorded results. An outing that never took place can have
 * results if staff entered them on the wrong outing.
 */
export async function cancelOuting(tx: Tx, id: string, {why, version}: OutingCancellationInput): Promise<void> {
  const outing = await outings.lockForUpdate(tx, id, 'edit', version)
  if (outing.state === 'cancelled') throw conflict('outing.problem.cancelled')
  await outings.change(tx, outing, {state: 'cancelled', why, people: null, served: null, remarks: null}, 'cancelled')
}

export function assertOutingReportable({state, onDay}: OutingTable, today: Day): void {
  if (state === 'cancelled') throw conflict('outing.problem.cancelled')
  if (onDay > today) throw conflict('outing.problem.notYet')
}

/** Records or corrects how many people an outing served, and marks the outing as held. */
export async function recordOutingResults(tx: Tx, id: string, {people, remarks, ...input}: OutingResultInput) {
  const outing = await outings.lockForUpdate(tx, id, 'edit', input.version)
  assertOutingReportable(outing, tx.today)
  const counts = new Map(input.served.map(({key, count}) => [key, count]))
  const services = listOutingServices(await readSetting(tx.db, 'centre.services', tx.today), outing)
  const served = services.map((name) => [name, counts.get(deriveServiceFormKey(name))]).filter(([, count]) => count)
  await outings.change(tx, outing, {state: 'held', people, remarks, served: JSON.stringify(served)}, 'reported')
  await savePictures(tx, input, {subject: outingSubject, subjectId: id, unitId: outing.unitId})
}

/**
 * Links a matter to the outing at which it was received. An unknown outing is ignored, so that it never causes the
 * matter to be rejected.
 */
export async function linkMatterToOuting(
  tx: Tx,
  {id, unitId}: MatterTable,
  {mobile}: {mobile: string | null},
): Promise<void> {
  const outing = mobile && (await outings.one(tx.db, tx.ability, mobile))
  if (outing) await outingMatters.add(tx, {matterId: id, outingId: outing.id}, 'taken-at-outing', {unitId})
}

/**
 * Changes the mobile unit's outing at which a matter is recorded as received. `mobile` is the outing's id, or null to
 * remove the link.
 * @throws Refusal not-found; forbidden; invalid
 */
export async function changeMatterOuting(tx: Tx, matterId: string, mobile: string | null): Promise<void> {
  const matter = await matters.lockForUpdate(tx, matterId, 'edit', null)
  if (mobile && !(await outings.one(tx.db, tx.ability, mobile))) throw invalidField('mobile', 'form.choiceUnknown')
  const existing = await findMatterOuting(tx.db, matterId)
  if ((existing?.outingId ?? null) === mobile) return
  if (existing) await outingMatters.remove(tx, existing, 'not-taken-at-outing', {unitId: matter.unitId})
  await linkMatterToOuting(tx, matter, {mobile})
}
