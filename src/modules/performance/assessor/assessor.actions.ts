// The actions with which HR assigns an appraiser to a unit or to one appraisal segment. No one may appraise themselves,
// even through a chain of appraisers.
import {assertVersionUnchanged, type Reader, type ReasonOnlyInput, type Tx} from '#core'
import {conflict, invalid, invalidField, orNotFound} from '#lib'
import {
  findDepartedOfficialIds,
  findOfficialsByName,
  formatNameWithPositionNumber,
  provinceOfUnit,
} from '#modules/personnel'
import {scheduleJob} from '#services/jobs'
import {addDays} from '#thai'
import {field, type Input} from '#web'
import {
  findAssessorInRound,
  findVisibleAppraisal,
  listAppraisalSegments,
  loadOfficialAndUnitNames,
} from '../appraisal/appraisal.store.ts'
import {appraisalSubject, syncOfAllOpenRounds} from '../appraisal/appraisal.ts'
import {loadAppraisalHierarchy, loadHierarchyWithSuccessors} from '../appraisal/hierarchy.store.ts'
import {resolveAppraisalSuperiors} from '../appraisal/new-form.ts'
import {appraisalForms, appraisalSegments} from '../appraisal/records.store.ts'
import type {AppraisalSegmentRef} from '../appraisal/share.actions.ts'
import {type AppraisalHierarchy, findAssessorCycles, listSuperiorsOnDate} from '../appraisal/superiors.ts'
import {listAssessorsOfUnit, loadUnitIdsByOfficial, unitAssessors} from './unit-assessor.store.ts'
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

export const endUnitAssessorFields = {toDay: field.date(), reason}
type AssessorEnd = Input<typeof endUnitAssessorFields>

/** The form fields for assigning a different appraiser to one appraisal segment. */
export const appraisalSegmentAssessorFields = {assessor, reason}
type Assignment = {assessor: Assessor; reason: string; version: number}

/**
 * Finds an official by name. Officials who share a name are distinguished by their position number.
 * @throws Refusal invalid on `assessor` if no official or several officials match.
 */
async function requireOfficialIdByName(db: Reader, unitId: string, typed: string): Promise<string> {
  const provinceId = await provinceOfUnit(db, unitId)
  const matches = (provinceId && (await findOfficialsByName(db, provinceId, [typed])).get(typed)) || []
  const [only, other] = matches
  if (!only) throw invalidField('assessor', 'appraisal.problem.nobody', {name: typed})
  if (other) {
    const which = matches.map(formatNameWithPositionNumber).join(', ')
    throw invalidField('assessor', 'appraisal.problem.several', {which})
  }
  return only.id
}

/**
 * Resolves an appraiser to an official's ID.
 * @throws Refusal invalid on `assessor` if the name is unknown, or the official is out of service on all the given
 * dates.
 */
async function resolveServingAssessor(
  db: Reader,
  unitId: string,
  assessor: Assessor,
  ...days: string[]
): Promise<string> {
  const id = typeof assessor === 'string' ? await requireOfficialIdByName(db, unitId, assessor) : assessor.officialId
  for (const day of days) if ((await findDepartedOfficialIds(db, [id], day)).size === 0) return id
  throw invalidField('assessor', 'appraisal.problem.departed')
}

/**
 * Assigns the appraiser of one segment, overriding the personnel register.
 * @throws Refusal invalid on `assessor` if that person is the appraised official or is appraised by them; conflict if
 * the segment has changed or is scored.
 */
export async function assignAssessor(
  tx: Tx,
  {appraisalId, shareId}: AppraisalSegmentRef,
  input: Assignment,
): Promise<void> {
  const seen = orNotFound(await findVisibleAppraisal(tx.db, tx.ability, appraisalId))
  const form = await appraisalForms.locked(tx, appraisalId, null)
  const all = await listAppraisalSegments(tx.db, appraisalId)
  const share = orNotFound(all.find(({id}) => id === shareId))
  tx.require('edit', appraisalSubject, form)
  assertVersionUnchanged(share, input.version)
  if (share.state === 'scored') throw conflict('appraisal.problem.scored')
  // The new appraiser must be in service either on the last day of this appraisal segment, or today. Someone who has
  // left since may have scored it on paper before leaving. Someone in service today can score it now.
  const officialId = await resolveServingAssessor(
    tx.db,
    form.unitId,
    input.assessor,
    share.endsOn,
    tx.today > share.endsOn ? tx.today : share.endsOn,
  )
  if (officialId === form.officialId) throw invalidField('assessor', 'appraisal.problem.himself')
  const isLast = all.at(-1)?.id === shareId
  if (isLast) await assertNoAssessorCycle(tx.db, form.roundId, form.officialId, officialId)
  if (isLast) {
    const hierarchy = await loadHierarchyWithSuccessors(tx.db, form.unitId, seen, tx.today)
    const {unitId, startsOn, endsOn, days} = share
    const assigned = {officialId, office: null}
    const places = resolveAppraisalSuperiors(
      hierarchy,
      form.officialId,
      {unitId, startsOn, endsOn, days, assessor: assigned},
      assigned,
    )
    await appraisalForms.update(tx, form, places)
  }
  const names = await loadOfficialAndUnitNames(tx.db, [share.assessorId, officialId], [])
  const assignedAfterLeaving = (await findDepartedOfficialIds(tx.db, [officialId], tx.today)).size
  await appraisalSegments.change(
    tx,
    share,
    {assessorId: officialId, assessorOffice: null, assigned: 1, assignedAfterLeaving},
    'assessor-assigned',
    {
      subject: appraisalSubject,
      unitId: form.unitId,
      before: {assessor: names.get(share.assessorId ?? '') ?? share.assessorOffice},
      after: {assessor: names.get(officialId) ?? ''},
      reason: input.reason,
    },
  )
}

/**
 * Checks that a new appraiser creates no cycle, by following the round's chain of appraisers upwards.
 * @throws Refusal invalid on `assessor` if the chain leads back to the official.
 */
async function assertNoAssessorCycle(
  db: Reader,
  roundId: string,
  officialId: string,
  assessorId: string,
): Promise<void> {
  const passed = new Set<string>()
  for (let at: string | null = assessorId; at !== null && !passed.has(at);) {
    passed.add(at)
    at = (await findAssessorInRound(db, roundId, at))?.assessorId ?? null
    if (at === officialId) throw invalidField('assessor', 'appraisal.problem.circle')
  }
}

/**
 * Assigns the appraiser of a unit's staff from a given date, and ends the previous assignment on the day before. A job
 * updates unscored appraisals straight away.
 */
export async function assignUnitAssessor(tx: Tx, input: UnitAssessorInput): Promise<void> {
  const {unitId, fromDay, reason} = input
  tx.require('edit', unitAssessorSubject, {unitId})
  const officialId = await resolveServingAssessor(tx.db, unitId, input.assessor, fromDay)
  const [latest] = await listAssessorsOfUnit(tx.db, unitId)
  if (latest && latest.fromDay >= fromDay)
    throw invalidField('fromDay', 'appraisal.problem.afterLatest', {day: latest.fromDay})
  if (latest && (latest.toDay === null || latest.toDay >= fromDay))
    await unitAssessors.change(tx, latest, {toDay: addDays(fromDay, -1)}, 'ended', {reason})
  const name = (await loadOfficialAndUnitNames(tx.db, [officialId], [])).get(officialId) ?? ''
  const named = {unitId, officialId, fromDay, ...(input.toDay && {toDay: input.toDay}), reason}
  await unitAssessors.add(tx, 'edit', named, 'named', {after: {assessor: name}, reason})
  const hierarchy = await loadAppraisalHierarchy(tx.db, unitId, {startsOn: fromDay, endsOn: fromDay})
  if ((await findHeadsInCycles(tx.db, hierarchy, fromDay)).has(officialId))
    throw invalid([{field: 'assessor', message: {key: 'appraisal.problem.circle'}}])
  await scheduleJob(tx.db, syncOfAllOpenRounds)
}

/** Returns the IDs of the unit heads who would end up appraising each other. */
async function findHeadsInCycles(db: Reader, hierarchy: AppraisalHierarchy, day: string): Promise<Set<string>> {
  const heads = [...new Set([...hierarchy.heads.values()].flatMap((spans) => spans.map(({officialId}) => officialId)))]
  const units = await loadUnitIdsByOfficial(db, heads)
  return findAssessorCycles(
    new Map(
      [...units].map(([id, unitId]) => [id, listSuperiorsOnDate(hierarchy, id, unitId, day)[0]?.officialId ?? null]),
    ),
  )
}

/**
 * Ends a unit appraiser's assignment. From the next day, the personnel register determines the appraiser again.
 * @throws Refusal not-found; invalid on `toDay`.
 */
export async function endUnitAssessor(tx: Tx, id: string, {toDay, reason}: AssessorEnd): Promise<void> {
  const row = await unitAssessors.lockForUpdate(tx, id, 'edit', null)
  if (row.toDay !== null && row.toDay < tx.today) throw conflict('appraisal.problem.ended')
  await unitAssessors.change(tx, row, {toDay}, 'ended', {reason})
  await scheduleJob(tx.db, syncOfAllOpenRounds)
}

/**
 * Withdraws a unit appraiser's assignment that was entered in error. The immediately preceding assignment is extended
 * to cover its period.
 */
export const unitAssessorWithdrawal = unitAssessors.withdrawal({
  action: 'edit',
  version: 'none',
  async apply(tx, row, {reason}: ReasonOnlyInput) {
    const earlier = (await listAssessorsOfUnit(tx.db, row.unitId)).find(({toDay}) => toDay === addDays(row.fromDay, -1))
    const assessor = (await loadOfficialAndUnitNames(tx.db, [row.officialId], [])).get(row.officialId) ?? ''
    await unitAssessors.remove(tx, row, 'withdrawn', {before: {assessor}, reason})
    if (earlier) await unitAssessors.change(tx, earlier, {toDay: row.toDay}, 'resumed', {reason})
    await scheduleJob(tx.db, syncOfAllOpenRounds)
  },
})
