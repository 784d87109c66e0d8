import {
  type Ability,
  type Action,
  can,
  canSome,
  hasChangedFields,
  type Reader,
  type Tx,
  translator,
  updateManyRows,
} from '#core'
import {conflict, forbidden, invalid, invalidField, notFound, pluckIds} from '#lib'
import {
  findOfficialsByName,
  leftServiceStatus,
  loadOfficialPositionsOnDate,
  syncTrainingEntries,
} from '#modules/personnel'
import {type Day, fiscalYearOf, fullName} from '#thai'
import {field, type Input, type VersionedInput} from '#web'
import {buildFieldError, optionalChoice} from '#web/fields'
import {loadOfficialSummaries} from '../names.store.ts'
import {loadStaffIdsOnDate} from '../year/year.store.ts'
import {assertDevelopmentYearOpen, isDevelopmentYearClosed} from '../year/year.ts'
import {courseDatesAndPlaces} from './course.invariants.ts'
import {listCourseCandidates, listCourseParticipants, listVisibleParticipants} from './course.store.ts'
import {
  type Course,
  type CourseParticipant,
  courseParticipants,
  courseProviders,
  courseResults,
  courses,
  participantSubject,
  trainingKinds,
} from './course.ts'

const thai = translator('th')
const maxPlaces = 500

export const courseFields = {
  title: field.text(240),
  need: field.text(240, {optional: true, help: true}),
  provider: field.radios(courseProviders, 'course.provider'),
  organiser: field.text(240, {optional: true, help: true}),
  letter: field.text(240, {optional: true, help: true}),
  trainingKind: field.radios(trainingKinds, 'trail.value.trainingKind'),
  startsOn: field.date(),
  endsOn: field.date(),
  hours: field.integer(1, 5000),
  venue: field.text(240, {optional: true}),
  audience: field.text(240, {optional: true, help: true}),
  places: field.integer(1, maxPlaces),
  budget: field.money({zero: true}, {help: true}),
  funds: field.text(240, {optional: true}),
}

type CourseInput = Input<typeof courseFields>

/** Validates a course's dates, organiser and number of places. `stored` is omitted for a new course. */
export const validateCourse = (input: Partial<CourseInput>, today: Day, stored?: Course & {named: number}) => [
  ...courseDatesAndPlaces.listProblems(
    today,
    {...input, named: stored?.named ?? 0, ...(stored && {state: stored.state})},
    stored,
  ),
  ...(input.provider === 'other' && input.organiser === null ? [buildFieldError('organiser', 'form.required')] : []),
]

export async function buildCourseColumns(tx: {db: Reader}, unitId: string, input: CourseInput) {
  const fiscalYear = fiscalYearOf(input.startsOn)
  if (await isDevelopmentYearClosed(tx.db, unitId, fiscalYear))
    throw invalidField('startsOn', 'development.problem.closed')
  return {...input, unitId, fiscalYear}
}

/**
 * Adds a course to the development plan of its fiscal year.
 * @returns the course's ID
 * @throws Refusal forbidden, invalid
 */
export const addCourseToDevelopmentPlan = async (tx: Tx, unitId: string, input: CourseInput): Promise<string> =>
  courses.add(tx, 'edit', {...(await buildCourseColumns(tx, unitId, input)), state: 'planned'})

/** Locks a course that was not cancelled. @throws Refusal not-found, forbidden, conflict */
async function lockCourse(tx: Tx, id: string, action: Action<'Course'>, version: number | null): Promise<Course> {
  const course = await courses.lockForUpdate(tx, id, action, version)
  if (course.state === 'cancelled') throw conflict('course.problem.cancelled')
  return course
}

/** Corrects a course, and updates the training entries in the personnel files of those who passed it. */
export async function correctCourse(tx: Tx, id: string, typed: CourseInput, version: number): Promise<void> {
  const course = await lockCourse(tx, id, 'edit', version)
  await assertDevelopmentYearOpen(tx.db, course)
  const named = await listCourseParticipants(tx.db, id)
  const input = await buildCourseColumns(tx, course.unitId, typed)
  await courses.change(tx, course, input)
  const corrected = {...course, ...input}
  await syncParticipants(tx, corrected, named, new Map(), thai('course.filed.course'))
}

export async function cancelCourse(tx: Tx, id: string, reason: string, version: number): Promise<void> {
  const course = await lockCourse(tx, id, 'edit', version)
  await assertDevelopmentYearOpen(tx.db, course)
  if (course.state === 'held') throw conflict('course.problem.hasResults')
  await courses.change(tx, course, {state: 'cancelled', reason}, 'cancelled')
}

/**
 * Builds a result field and a certificate field for each participant. Someone nominated while the form was open is
 * missing from the submission and gets no result.
 */
export const buildCourseResultFields = (
  people: readonly (CourseParticipant & Parameters<typeof fullName>[0])[],
  sent: object,
) =>
  field.rows({
    keys: pluckIds(people),
    fieldsOf(id) {
      const person = people.find((it) => it.id === id)
      const values = {name: person ? fullName(person) : ''}
      const result = field.select(courseResults, 'course.result', {label: 'course.resultOf', values, blank: null})
      return {
        result:
          `result-${id}` in sent
            ? field.asRemovableField(result)
            : field.withSchema(result, optionalChoice(courseResults)),
        certificate: field.text(240, {label: 'course.certificateOf', values, optional: true, width: 'medium'}),
      }
    },
  })

export const courseResultFields = {
  cost: field.money({zero: true}),
  rows: buildCourseResultFields([], {}),
  reason: field.textarea(2000, {rows: 2, optional: true, help: true}),
}

/** Validates that a reason is given when an existing result is changed. */
export function validateCourseResults(
  {rows = [], reason}: Partial<Input<typeof courseResultFields>>,
  people: readonly CourseParticipant[],
) {
  const corrects = people.some(
    (it) =>
      it.result !== 'named' && rows.some(({key, result}) => key === it.id && result !== null && result !== it.result),
  )
  return corrects && reason === null ? [buildFieldError('reason', 'form.required')] : []
}

type ParticipantResult = Pick<CourseParticipant, 'result' | 'certificate'>

/**
 * Records or corrects a course's results, even after the year is closed. Participants without a result in the input are
 * left unchanged.
 */
export async function recordCourseResults(
  tx: Tx,
  id: string,
  input: VersionedInput<typeof courseResultFields>,
): Promise<void> {
  const course = await lockCourse(tx, id, 'edit', input.version)
  if (course.endsOn > tx.today) throw conflict('course.problem.notOver')
  const people = await listVisibleParticipants(tx.db, tx.ability, 'judge', id)
  const problems = validateCourseResults(input, people)
  if (problems.length > 0) throw invalid(problems)
  const results = new Map<string, ParticipantResult>()
  const judgeable = new Set(pluckIds(people))
  for (const {key, result, certificate} of input.rows)
    if (result && judgeable.has(key)) results.set(key, {result, certificate})
  await courses.change(tx, course, {state: 'held', cost: input.cost}, 'judged')
  await syncParticipants(tx, course, await listCourseParticipants(tx.db, id), results, input.reason)
}

/**
 * Loads the officials' units, positions and levels on the course's start date, or today if the course has not started.
 */
export async function loadPositionsAtStart(
  tx: {db: Reader; today: Day},
  {startsOn}: Pick<Course, 'startsOn'>,
  ids: string[],
) {
  const posts = await loadOfficialPositionsOnDate(tx.db, ids, startsOn < tx.today ? startsOn : tx.today)
  return new Map(
    posts.map((it) => [it.officialId, {unitId: it.agencyId, post: it.post, positionLevel: it.positionLevel}]),
  )
}

/**
 * Updates the participants' positions and results, and the training entries in their personnel files, to match the
 * course.
 */
async function syncParticipants(
  tx: Tx,
  course: Course,
  all: CourseParticipant[],
  results: Map<string, ParticipantResult>,
  why: string | null,
) {
  const ids = all.map(({officialId}) => officialId)
  const posts = await loadPositionsAtStart(tx, course, ids)
  const filed = []
  const updates = []
  for (const was of all) {
    const changes = {...posts.get(was.officialId), ...results.get(was.id)}
    const is = {...was, ...changes}
    if (hasChangedFields(was, changes)) {
      updates.push({row: was, next: {...is, version: was.version + 1}})
      const payload = {...courseParticipants.changed(was, changes), ...(why && {reason: why})}
      courseParticipants.tell(tx, is, results.has(was.id) ? 'judged' : 'changed', payload)
    }
    filed.push({...is, passed: is.result === 'passed'})
  }
  await updateManyRows(tx.db, 'courseParticipant', updates)
  const organiser = course.organiser ?? thai(`course.provider.${course.provider}`)
  await syncTrainingEntries(tx, {...course, organiser}, filed, why ?? thai('course.filed.result'))
}

/**
 * Returns a cancelled or held course to `planned`, removing all results and their entries in the personnel files. Users
 * cannot remove their own result.
 */
export async function reopenCourse(tx: Tx, id: string, reason: string, version: number): Promise<void> {
  const course = await courses.lockForUpdate(tx, id, 'edit', version)
  await assertDevelopmentYearOpen(tx.db, course)
  if (course.state === 'planned') throw conflict('course.problem.planned')
  const withResult = (await listCourseParticipants(tx.db, id)).filter(({result}) => result !== 'named')
  for (const person of withResult) tx.require('judge', participantSubject, person)
  await courses.change(tx, course, {state: 'planned', cost: null, reason: null}, 'reopened', {reason})
  await syncParticipants(
    tx,
    course,
    withResult,
    new Map(withResult.map((it) => [it.id, {result: 'named', certificate: null}])),
    reason,
  )
}

/**
 * Strips the list number from a name pasted from a letter. The name may be followed by a position number in brackets.
 */
const parseNameLine = (line: string) => ({line, name: line.replace(/^[\d๐-๙]+[.)\s]\s*/, '')})

type Nominee = {id: string; unitId: string; status: string}

/** Returns a function that gives the reason why one of these officials cannot be nominated for a course on `day`. */
export async function createNomineeCheck(
  {db, ability}: {db: Reader; ability: Ability},
  unitId: string,
  day: Day,
  officials: readonly Nominee[],
) {
  const hasLeavers = officials.some(({status}) => status === leftServiceStatus)
  const formerStaff = hasLeavers ? await loadStaffIdsOnDate(db, unitId, day) : null
  return (official: Nominee) => {
    if (!can(ability, 'name', participantSubject, official)) return 'refusal.forbidden'
    return official.status !== leftServiceStatus || formerStaff?.has(official.id) ? null : 'course.problem.notServing'
  }
}

/**
 * Resolves a list of names, one per line, to officials in the user's units. An official who has left is found only if
 * in service on `day`.
 * @throws Refusal invalid, listing every unknown or ambiguous line
 */
export async function resolveNomineeIds(tx: Tx, {unitId}: {unitId: string}, list: string, day: Day): Promise<string[]> {
  const rows = list.split(/[\r\n]+/).flatMap((line) => (line.trim() ? [parseNameLine(line.trim())] : []))
  if (rows.length > maxPlaces) throw invalidField('names', 'course.problem.tooMany', {most: maxPlaces})
  const names = rows.map(({name}) => name)
  const called = await findOfficialsByName(tx.db, unitId, names)
  const people = await loadOfficialSummaries(tx.db, [...new Set([...called.values()].flat().map(({id}) => id))])
  const findRefusal = await createNomineeCheck(tx, unitId, day, [...people.values()])
  const mayName = (id: string) => {
    const official = people.get(id)
    return official && findRefusal(official) === null
  }
  const found = rows.map(({line, name}) => ({
    line,
    ids: (called.get(name) ?? []).filter((it) => mayName(it.id)),
  }))
  const listed = (wrong: typeof found) => wrong.map(({line}) => line.slice(0, 100)).join(', ')
  const unknown = listed(found.filter(({ids}) => ids.length === 0))
  const several = listed(found.filter(({ids}) => ids.length > 1))
  const key = unknown && several ? 'both' : unknown ? 'unknown' : 'several'
  if (unknown || several) throw invalidField('names', `course.problem.${key}`, {unknown, several})
  return found.flatMap(({ids}) => pluckIds(ids))
}

/**
 * Nominates officials for a course, skipping those already nominated.
 * @throws Refusal not-found, forbidden, invalid, conflict
 */
export async function nominateParticipants(
  tx: Tx,
  id: string,
  planned: readonly string[],
  names: string,
): Promise<void> {
  const course = await lockCourse(tx, id, 'read', null)
  if (!canSome(tx.ability, 'name', participantSubject)) throw forbidden()
  await assertDevelopmentYearOpen(tx.db, course)
  const existing = await listCourseParticipants(tx.db, id)
  const named = new Set(existing.map(({officialId}) => officialId))
  const all = new Set([...planned, ...(await resolveNomineeIds(tx, course, names, course.startsOn))])
  if (all.size === 0) {
    const offered = await listCourseCandidates(tx.db, tx.ability, course)
    throw invalidField('names', offered.length > 0 ? 'course.problem.nobody' : 'form.required')
  }
  const added = [...all].filter((each) => !named.has(each))
  for (const official of (await loadOfficialSummaries(tx.db, added)).values())
    tx.require('name', participantSubject, official)
  const rows = [...(await loadPositionsAtStart(tx, course, added))].map(([officialId, post]) => ({officialId, ...post}))
  await courseParticipants.addAll(
    tx,
    rows.map((row) => ({...row, courseId: id, result: 'named' as const})),
    'named',
  )
}

export async function withdrawCourseNomination(tx: Tx, courseId: string, id: string): Promise<void> {
  const course = await lockCourse(tx, courseId, 'read', null)
  const participant = await courseParticipants.lockForUpdate(tx, id, 'name', null)
  if (participant.courseId !== courseId) throw notFound()
  await assertDevelopmentYearOpen(tx.db, course)
  if (participant.result !== 'named') throw conflict('course.problem.judged')
  // Record the name in the course's history, because it cannot be looked up once the participant's row is deleted.
  const {name} = (await loadOfficialSummaries(tx.db, [participant.officialId])).get(participant.officialId) ?? {}
  courses.tell(tx, course, 'withdrawn', {after: {participant: name}})
  await courseParticipants.remove(tx, participant, 'withdrawn')
}
