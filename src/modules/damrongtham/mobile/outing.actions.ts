import {z} from 'zod'
import type {Tx} from '#core'
import {conflict, invalidField, type Problem} from '#lib'
import {readSetting} from '#services/settings'
import {addYears, type Day} from '#thai'
import type {State, Upload} from '#web'
import {
  choice,
  optionalText,
  optionalWholeNumber,
  problemAt,
  readForm,
  requiredText,
  thaiDate,
  wholeNumber,
  withCrossChecks,
} from '#web/fields'
import {keepPictures, pictureProblems} from '../field/pictures.ts'
import {type Lists, listsOn} from '../lists.ts'
import {matters} from '../matter/matter.store.ts'
import type {MatterTable} from '../matter/tables.ts'
import {outings, taken, takenAt} from './outing.store.ts'
import {type OutingTable, outingSubject, serviceField, servicesFor} from './outing.ts'

type Body = State['body']

export const longest = {villages: 240, officers: 4000, why: 2000, remarks: 8000}
const mostPeople = 100_000
const yearsAround = 5

/** Each is a district and a subdistrict, with a space between them. */
export function placesFor({places}: Lists, own?: OutingTable | null): string[] {
  const listed = places.flatMap(({district, subdistricts}) => subdistricts.map((name) => `${district} ${name}`))
  return [...new Set([...listed, ...(own ? [`${own.district} ${own.subdistrict}`] : [])])]
}

function dayProblems(day: Day | undefined, today: Day, own?: OutingTable): Problem[] {
  if (day === undefined || day === own?.onDay) return []
  if (day < addYears(today, -yearsAround) || day > addYears(today, yearsAround))
    return [problemAt('onDay', 'outing.problem.farAway', {years: yearsAround})]
  return own?.state === 'held' && day > today ? [problemAt('onDay', 'outing.problem.heldAhead')] : []
}

async function planFrom({db, today}: Tx, body: Body, own?: OutingTable) {
  const input = z.object({
    onDay: thaiDate(),
    place: choice(placesFor(await listsOn(db, today), own)),
    villages: requiredText(longest.villages),
    officers: requiredText(longest.officers),
  })
  const checked = withCrossChecks(input, ({onDay}) => dayProblems(onDay, today, own))
  const {place, ...values} = readForm(checked, body)
  const [district = '', subdistrict = ''] = place.split(' ')
  return {...values, district, subdistrict}
}

const lockForUpdate = (tx: Tx, id: string, {version}: Body) => outings.lockForUpdate(tx, id, 'edit', Number(version))

/** @returns its id @throws Refusal forbidden; invalid */
export const planOuting = async (tx: Tx, unitId: string, body: Body): Promise<string> =>
  outings.add(tx, 'edit', {...(await planFrom(tx, body)), unitId, state: 'planned'})

export async function correctOuting(tx: Tx, id: string, body: Body): Promise<void> {
  const outing = await lockForUpdate(tx, id, body)
  await outings.change(tx, outing, await planFrom(tx, body, outing))
}

/** A cancelled outing comes back into the plan this way too. */
export async function postponeOuting(tx: Tx, id: string, body: Body): Promise<void> {
  const outing = await lockForUpdate(tx, id, body)
  if (outing.state === 'held') throw conflict('outing.problem.held')
  const input = withCrossChecks(z.object({onDay: thaiDate(), why: requiredText(longest.why)}), ({onDay}) =>
    onDay === outing.onDay && outing.state === 'planned'
      ? [problemAt('onDay', 'outing.problem.sameDay')]
      : dayProblems(onDay, tx.today),
  )
  const values = readForm(input, body)
  const first = outing.postponedFrom ?? outing.onDay
  const postponedFrom = first === values.onDay ? null : first
  await outings.change(tx, outing, {...values, state: 'planned', postponedFrom}, 'postponed')
}

/** Counts that were entered for the wrong outing go with it. */
export async function cancelOuting(tx: Tx, id: string, body: Body): Promise<void> {
  const outing = await lockForUpdate(tx, id, body)
  if (outing.state === 'cancelled') throw conflict('outing.problem.cancelled')
  const {why} = readForm(z.object({why: requiredText(longest.why)}), body)
  await outings.change(tx, outing, {state: 'cancelled', why, people: null, served: null, remarks: null}, 'cancelled')
}

export function assertReportable({state, onDay}: OutingTable, today: Day): void {
  if (state === 'cancelled') throw conflict('outing.problem.cancelled')
  if (onDay > today) throw conflict('outing.problem.notYet')
}

/** Records, or corrects, whom the outing served. */
export async function reportOuting(tx: Tx, id: string, sent: {body: Body; uploads: readonly Upload[]}) {
  const outing = await lockForUpdate(tx, id, sent.body)
  assertReportable(outing, tx.today)
  const services = servicesFor(await readSetting(tx.db, 'centre.services', tx.today), outing)
  const fields = services.map(serviceField)
  const counts = Object.fromEntries(fields.map((name) => [name, optionalWholeNumber(0, mostPeople)]))
  const input = z.object({...counts, people: wholeNumber(0, mostPeople), remarks: optionalText(longest.remarks)})
  const countOf = (input: Record<string, unknown>, field: string) => Number(input[field] ?? 0)
  const checked = withCrossChecks(input, ({people = mostPeople, ...input}) =>
    fields
      .filter((field) => countOf(input, field) > people)
      .map((field) => problemAt(field, 'outing.problem.moreThanAll', {people})),
  )
  const {people, remarks, ...values} = readForm(checked, sent.body, await pictureProblems(tx, sent))
  const served = services.map((name) => [name, countOf(values, serviceField(name))]).filter(([, count]) => count !== 0)
  await outings.change(tx, outing, {state: 'held', people, remarks, served: JSON.stringify(served)}, 'reported')
  await keepPictures(tx, sent, {subject: outingSubject, subjectId: id, unitId: outing.unitId})
}

/** A matter from the village is never refused for its outing: one that is unknown is left out. */
export async function tieToOuting(tx: Tx, {id, unitId}: MatterTable, {mobile}: Body): Promise<void> {
  const outing = typeof mobile === 'string' && mobile !== '' && (await outings.one(tx.db, tx.ability, mobile))
  if (outing) await taken.add(tx, {matterId: id, outingId: outing.id}, 'taken-at-outing', {unitId})
}

/** Says at which outing a matter was taken after all, or at none. @throws Refusal not-found; forbidden; invalid */
export async function retie(tx: Tx, matterId: string, body: Body): Promise<void> {
  const matter = await matters.lockForUpdate(tx, matterId, 'edit', null)
  const {mobile} = readForm(z.object({mobile: optionalText(26)}), body)
  if (mobile && !(await outings.one(tx.db, tx.ability, mobile))) throw invalidField('mobile', 'form.choiceUnknown')
  const there = await takenAt(tx.db, matterId)
  if ((there?.outingId ?? null) === mobile) return
  if (there) await taken.remove(tx, there, 'not-taken-at-outing', {unitId: matter.unitId})
  await tieToOuting(tx, matter, {mobile: mobile ?? ''})
}
