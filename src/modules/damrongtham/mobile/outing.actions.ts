import type {Tx} from '#core'
import {conflict, invalid, invalidField, type Problem} from '#lib'
import {readSetting} from '#services/settings'
import {addYears, type Day} from '#thai'
import {problemAt} from '#web/fields'
import {savePictures} from '../field/pictures.ts'
import {matters} from '../matter/matter.store.ts'
import type {MatterTable} from '../matter/tables.ts'
import type {CancellationInput, PlanInput, PostponementInput, ResultInput} from './outing.fields.ts'
import {outings, taken, takenAt} from './outing.store.ts'
import {type OutingTable, outingSubject, serviceKey, servicesFor} from './outing.ts'

const yearsAround = 5

export function dayProblems(day: Day | undefined, today: Day, own?: OutingTable): Problem[] {
  if (day === undefined || day === own?.onDay) return []
  if (day < addYears(today, -yearsAround) || day > addYears(today, yearsAround))
    return [problemAt('onDay', 'outing.problem.farAway', {years: yearsAround})]
  return own?.state === 'held' && day > today ? [problemAt('onDay', 'outing.problem.heldAhead')] : []
}

export const postponementProblems = (day: Day | undefined, today: Day, outing: OutingTable): Problem[] =>
  day === outing.onDay && outing.state === 'planned'
    ? [problemAt('onDay', 'outing.problem.sameDay')]
    : dayProblems(day, today)

function columnsOf({place, ...input}: PlanInput) {
  const [district = '', subdistrict = ''] = place.split(' ')
  return {...input, district, subdistrict}
}

/**
 * Creates a planned outing of the mobile unit.
 * @returns the outing's ID
 * @throws Refusal forbidden
 */
export const planOuting = (tx: Tx, unitId: string, input: PlanInput): Promise<string> =>
  outings.add(tx, 'edit', {...columnsOf(input), unitId, state: 'planned'})

export async function correctOuting(tx: Tx, id: string, input: PlanInput, version: number): Promise<void> {
  await outings.change(tx, await outings.lockForUpdate(tx, id, 'edit', version), columnsOf(input))
}

/** Moves an outing to another date. This also restores a cancelled outing to the plan. */
export async function postponeOuting(tx: Tx, id: string, {version, ...values}: PostponementInput): Promise<void> {
  const outing = await outings.lockForUpdate(tx, id, 'edit', version)
  if (outing.state === 'held') throw conflict('outing.problem.held')
  const [problem] = postponementProblems(values.onDay, tx.today, outing)
  if (problem) throw invalid([problem])
  const first = outing.postponedFrom ?? outing.onDay
  const postponedFrom = first === values.onDay ? null : first
  await outings.change(tx, outing, {...values, state: 'planned', postponedFrom}, 'postponed')
}

/** Cancels an outing and clears its results, which may have been entered for the wrong outing. */
export async function cancelOuting(tx: Tx, id: string, {why, version}: CancellationInput): Promise<void> {
  const outing = await outings.lockForUpdate(tx, id, 'edit', version)
  if (outing.state === 'cancelled') throw conflict('outing.problem.cancelled')
  await outings.change(tx, outing, {state: 'cancelled', why, people: null, served: null, remarks: null}, 'cancelled')
}

export function assertReportable({state, onDay}: OutingTable, today: Day): void {
  if (state === 'cancelled') throw conflict('outing.problem.cancelled')
  if (onDay > today) throw conflict('outing.problem.notYet')
}

/** Records or corrects how many people an outing served, and marks the outing as held. */
export async function reportOuting(tx: Tx, id: string, {people, remarks, ...input}: ResultInput) {
  const outing = await outings.lockForUpdate(tx, id, 'edit', input.version)
  assertReportable(outing, tx.today)
  const counts = new Map(input.served.map(({key, count}) => [key, count]))
  const services = servicesFor(await readSetting(tx.db, 'centre.services', tx.today), outing)
  const served = services.map((name) => [name, counts.get(serviceKey(name))]).filter(([, count]) => count)
  await outings.change(tx, outing, {state: 'held', people, remarks, served: JSON.stringify(served)}, 'reported')
  await savePictures(tx, input, {subject: outingSubject, subjectId: id, unitId: outing.unitId})
}

/**
 * Links a matter to the outing at which it was received. An unknown outing is ignored, so that it never causes the
 * matter to be rejected.
 */
export async function tieToOuting(tx: Tx, {id, unitId}: MatterTable, {mobile}: {mobile: string | null}): Promise<void> {
  const outing = mobile && (await outings.one(tx.db, tx.ability, mobile))
  if (outing) await taken.add(tx, {matterId: id, outingId: outing.id}, 'taken-at-outing', {unitId})
}

/**
 * Changes the outing at which a matter was received, or unlinks the matter if `mobile` is null.
 * @throws Refusal not-found; forbidden; invalid
 */
export async function retie(tx: Tx, matterId: string, mobile: string | null): Promise<void> {
  const matter = await matters.lockForUpdate(tx, matterId, 'edit', null)
  if (mobile && !(await outings.one(tx.db, tx.ability, mobile))) throw invalidField('mobile', 'form.choiceUnknown')
  const there = await takenAt(tx.db, matterId)
  if ((there?.outingId ?? null) === mobile) return
  if (there) await taken.remove(tx, there, 'not-taken-at-outing', {unitId: matter.unitId})
  await tieToOuting(tx, matter, {mobile})
}
