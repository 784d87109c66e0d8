// The actions with which HR assigns an appraiser to a unit or to one appraisal segment. No one may appraise themselves,
// even through a chain of appraisers.
import {assertUnchanged, type Reader, type Reasoned, type Tx} from '#core'
import {conflict, invalid, invalidField, orNotFound} from '#lib'
import {departedAmong, officialsCalled, provinceOfUnit} from '#modules/personnel'
import {planJob} from '#services/jobs'
import {addDays} from '#thai'
import {field, type Input} from '#web'
import {assessorInRound, namesOf, sharesOfForm, visibleAppraisal} from '../appraisal/appraisal.store.ts'
import {appraisalSubject, followJob} from '../appraisal/appraisal.ts'
import {houseAsOf, houseDuring} from '../appraisal/house.store.ts'
import {placesOf} from '../appraisal/new-form.ts'
import {forms, shares} from '../appraisal/records.store.ts'
import type {Place} from '../appraisal/share.actions.ts'
import {type AssessingHouse, inCircles, superiorsOn} from '../appraisal/superiors.ts'
import {assessorsOfUnit, unitAssessors, unitsOfOfficials} from './unit-assessor.store.ts'
import {unitAssessorSubject} from './unit-assessor.ts'

const assessor = field.text(300, {help: 'unitAssessor.field.assessorHelp'})
const reason = field.textarea(2000, {rows: 2})

export const unitAssessorFields = {unitId: field.reference(), assessor, fromDay: field.date(), reason}

/** An appraiser, given by name when entered in a form, or by ID in a handover of work. */
type Assessor = string | {officialId: string}
type UnitAssessorInput = Omit<Input<typeof unitAssessorFields>, 'assessor'> & {
  assessor: Assessor
  toDay?: string | null
}

export const endFields = {toDay: field.date(), reason}
type AssessorEnd = Input<typeof endFields>

/** The form fields for assigning a different appraiser to one appraisal segment. */
export const assignmentFields = {assessor, reason}
type Assignment = {assessor: Assessor; reason: string; version: number}

/**
 * Finds an official by name; if several have it, the number of their post tells them apart.
 * @throws Refusal invalid at `assessor`: nobody has that name, or several do
 */
async function officialMeant(db: Reader, unitId: string, typed: string): Promise<string> {
  const provinceId = await provinceOfUnit(db, unitId)
  const meant = (provinceId && (await officialsCalled(db, provinceId, [typed])).get(typed)) || []
  const [only, other] = meant
  if (!only) throw invalidField('assessor', 'appraisal.problem.nobody', {name: typed})
  if (other) {
    const which = meant.map((each) => `${each.name} (${each.positionNumber ?? '-'})`).join(', ')
    throw invalidField('assessor', 'appraisal.problem.several', {which})
  }
  return only.id
}

/**
 * Resolves an appraiser to an official's ID.
 * @throws Refusal invalid on `assessor` if the name is unknown, or the official is out of service on all the given
 * dates.
 */
async function servingAssessor(db: Reader, unitId: string, assessor: Assessor, ...days: string[]): Promise<string> {
  const id = typeof assessor === 'string' ? await officialMeant(db, unitId, assessor) : assessor.officialId
  for (const day of days) if ((await departedAmong(db, [id], day)).size === 0) return id
  throw invalidField('assessor', 'appraisal.problem.departed')
}

/**
 * Assigns the appraiser of one segment, overriding the personnel register.
 * @throws Refusal invalid on `assessor` if that person is the appraised official or is appraised by them; conflict if
 * the segment has changed or is scored.
 */
export async function assignAssessor(tx: Tx, {appraisalId, shareId}: Place, input: Assignment): Promise<void> {
  const seen = orNotFound(await visibleAppraisal(tx.db, tx.ability, appraisalId))
  const form = await forms.locked(tx, appraisalId, null)
  const all = await sharesOfForm(tx.db, appraisalId)
  const share = orNotFound(all.find(({id}) => id === shareId))
  tx.require('edit', appraisalSubject, form)
  assertUnchanged(share, input.version)
  if (share.state === 'scored') throw conflict('appraisal.problem.scored')
  // Accept someone in service at the segment's end, who may have scored it on paper before leaving, or someone in
  // service today, who can score it now.
  const officialId = await servingAssessor(
    tx.db,
    form.unitId,
    input.assessor,
    share.endsOn,
    tx.today > share.endsOn ? tx.today : share.endsOn,
  )
  if (officialId === form.officialId) throw invalidField('assessor', 'appraisal.problem.himself')
  const isLast = all.at(-1)?.id === shareId
  if (isLast) await refuseCircle(tx.db, form.roundId, form.officialId, officialId)
  if (isLast) {
    const house = await houseAsOf(tx.db, form.unitId, seen, tx.today)
    const {unitId, startsOn, endsOn, days} = share
    const assigned = {officialId, office: null}
    const places = placesOf(house, form.officialId, {unitId, startsOn, endsOn, days, assessor: assigned}, assigned)
    await forms.update(tx, form, places)
  }
  const names = await namesOf(tx.db, [share.assessorId, officialId], [])
  await shares.change(tx, share, {assessorId: officialId, assessorOffice: null, assigned: 1}, 'assessor-assigned', {
    subject: appraisalSubject,
    unitId: form.unitId,
    before: {assessor: names.get(share.assessorId ?? '') ?? share.assessorOffice},
    after: {assessor: names.get(officialId) ?? ''},
    reason: input.reason,
  })
}

/**
 * Checks that a new appraiser creates no cycle, by following the round's chain of appraisers upwards.
 * @throws Refusal invalid on `assessor` if the chain leads back to the official.
 */
async function refuseCircle(db: Reader, roundId: string, officialId: string, assessorId: string): Promise<void> {
  const passed = new Set<string>()
  for (let at: string | null = assessorId; at !== null && !passed.has(at); ) {
    passed.add(at)
    at = (await assessorInRound(db, roundId, at))?.assessorId ?? null
    if (at === officialId) throw invalidField('assessor', 'appraisal.problem.circle')
  }
}

/**
 * Assigns the appraiser of a unit's staff from a given date, and ends the previous assignment on the day before. A job
 * updates unscored appraisals straight away.
 */
export async function nameUnitAssessor(tx: Tx, input: UnitAssessorInput): Promise<void> {
  const {unitId, fromDay, reason} = input
  tx.require('edit', unitAssessorSubject, {unitId})
  const officialId = await servingAssessor(tx.db, unitId, input.assessor, fromDay)
  const [latest] = await assessorsOfUnit(tx.db, unitId)
  if (latest && latest.fromDay >= fromDay)
    throw invalidField('fromDay', 'appraisal.problem.afterLatest', {day: latest.fromDay})
  if (latest && (latest.toDay === null || latest.toDay >= fromDay))
    await unitAssessors.change(tx, latest, {toDay: addDays(fromDay, -1)}, 'ended', {reason})
  const name = (await namesOf(tx.db, [officialId], [])).get(officialId) ?? ''
  const named = {unitId, officialId, fromDay, ...(input.toDay && {toDay: input.toDay}), reason}
  await unitAssessors.add(tx, 'edit', named, 'named', {after: {assessor: name}, reason})
  const house = await houseDuring(tx.db, unitId, {startsOn: fromDay, endsOn: fromDay})
  if ((await circling(tx.db, house, fromDay)).has(officialId))
    throw invalid([{field: 'assessor', message: {key: 'appraisal.problem.circle'}}])
  await planJob(tx.db, {kind: followJob, slot: followJob})
}

/** Heads of units who would end up assessing each other. */
async function circling(db: Reader, house: AssessingHouse, day: string): Promise<Set<string>> {
  const heads = [...new Set([...house.heads.values()].flatMap((spans) => spans.map(({officialId}) => officialId)))]
  const units = await unitsOfOfficials(db, heads)
  return inCircles(
    new Map([...units].map(([id, unitId]) => [id, superiorsOn(house, id, unitId, day)[0]?.officialId ?? null])),
  )
}

/**
 * Ends a unit appraiser's assignment. From the next day, the personnel register determines the appraiser again.
 * @throws Refusal not-found; invalid on `toDay`.
 */
export async function endAssessor(tx: Tx, id: string, {toDay, reason}: AssessorEnd): Promise<void> {
  const row = await unitAssessors.lockForUpdate(tx, id, 'edit', null)
  if (row.toDay !== null && row.toDay < tx.today) throw conflict('appraisal.problem.ended')
  if (toDay < row.fromDay) throw invalidField('toDay', 'appraisal.problem.beforeBeginning', {day: row.fromDay})
  await unitAssessors.change(tx, row, {toDay}, 'ended', {reason})
  await planJob(tx.db, {kind: followJob, slot: followJob})
}

/**
 * Withdraws a unit appraiser's assignment that was entered in error. The immediately preceding assignment is extended
 * to cover its period.
 */
export const assessorWithdrawal = unitAssessors.withdrawal({
  action: 'edit',
  version: 'none',
  async apply(tx, row, {reason}: Reasoned) {
    const earlier = (await assessorsOfUnit(tx.db, row.unitId)).find(({toDay}) => toDay === addDays(row.fromDay, -1))
    const assessor = (await namesOf(tx.db, [row.officialId], [])).get(row.officialId) ?? ''
    await unitAssessors.remove(tx, row, 'withdrawn', {before: {assessor}, reason})
    if (earlier) await unitAssessors.change(tx, earlier, {toDay: row.toDay}, 'resumed', {reason})
    await planJob(tx.db, {kind: followJob, slot: followJob})
  },
})
