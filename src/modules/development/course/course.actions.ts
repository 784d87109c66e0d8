import {type Action, can, canSome, differs, type Tx, translator} from '#core'
import {conflict, forbidden, idsOf, invalid, invalidField, notFound} from '#lib'
import {leftService, officialsCalled, postsHeldOn, recordTraining} from '#modules/personnel'
import {type Day, fiscalYearOf, fullName} from '#thai'
import {field, type Input, type Versioned} from '#web'
import {optionalChoice, problemAt} from '#web/fields'
import {officialsOf} from '../names.store.ts'
import {backwards} from '../requested-year.ts'
import {staffOn} from '../year/year.store.ts'
import {assertOpen, isClosed} from '../year/year.ts'
import {candidatesFor, participantsFor, participantsOf} from './course.store.ts'
import {
  type Course,
  courses,
  type Participant,
  participantSubject,
  participants,
  providers,
  results,
  trainingKinds,
} from './course.ts'

const thai = translator('th')
const mostPlaces = 500

export const courseFields = {
  title: field.text(240),
  need: field.text(240, {optional: true, help: true}),
  provider: field.radios(providers, 'course.provider'),
  organiser: field.text(240, {optional: true, help: true}),
  letter: field.text(240, {optional: true, help: true}),
  trainingKind: field.radios(trainingKinds, 'trail.value.trainingKind'),
  startsOn: field.date(),
  endsOn: field.date(),
  hours: field.integer(1, 5000),
  venue: field.text(240, {optional: true}),
  audience: field.text(240, {optional: true, help: true}),
  places: field.integer(1, mostPlaces),
  budget: field.money({zero: true}, {help: true}),
  funds: field.text(240, {optional: true}),
}

type CourseInput = Input<typeof courseFields>

/**
 * Validates a course's dates, organiser and number of places.
 * @param named the number of places already taken
 */
export const checkCourse = (input: Partial<CourseInput>, named: number) => [
  ...backwards(input),
  ...(input.provider === 'other' && input.organiser === null ? [problemAt('organiser', 'form.required')] : []),
  ...((input.places ?? named) < named ? [problemAt('places', 'course.problem.fewer', {named})] : []),
]

async function columnsOf(tx: Tx, unitId: string, input: CourseInput) {
  const fiscalYear = fiscalYearOf(input.startsOn)
  if (await isClosed(tx.db, unitId, fiscalYear)) throw invalidField('startsOn', 'development.problem.closed')
  return {...input, unitId, fiscalYear}
}

/**
 * Adds a course to the development plan of its fiscal year.
 * @returns the course's ID
 * @throws Refusal forbidden, invalid
 */
export const planCourse = async (tx: Tx, unitId: string, input: CourseInput): Promise<string> =>
  courses.add(tx, 'edit', {...(await columnsOf(tx, unitId, input)), state: 'planned'})

/** Locks a course that was not cancelled. @throws Refusal not-found, forbidden, conflict */
async function lockCourse(tx: Tx, id: string, action: Action<'Course'>, version: number | null): Promise<Course> {
  const course = await courses.lockForUpdate(tx, id, action, version)
  if (course.state === 'cancelled') throw conflict('course.problem.cancelled')
  return course
}

/** Corrects a course, and updates the training entries in the personnel files of those who passed it. */
export async function correctCourse(tx: Tx, id: string, typed: CourseInput, version: number): Promise<void> {
  const course = await lockCourse(tx, id, 'edit', version)
  await assertOpen(tx.db, course)
  const named = await participantsOf(tx.db, id)
  // Nominations do not change the course's version, so the places are counted again under the lock.
  const problems = checkCourse(typed, named.filter(takesPlace).length)
  if (problems.length > 0) throw invalid(problems)
  const input = await columnsOf(tx, course.unitId, typed)
  if (course.state === 'held' && input.endsOn > tx.today) throw invalidField('endsOn', 'course.problem.held')
  await courses.change(tx, course, input)
  const corrected = {...course, ...input}
  await settle(tx, corrected, named, new Map(), thai('course.filed.course'))
}

export const takesPlace = ({result}: Participant): boolean => result !== 'absent'

export async function cancelCourse(tx: Tx, id: string, reason: string, version: number): Promise<void> {
  const course = await lockCourse(tx, id, 'edit', version)
  await assertOpen(tx.db, course)
  if (course.state === 'held') throw conflict('course.problem.hasResults')
  await courses.change(tx, course, {state: 'cancelled', reason}, 'cancelled')
}

/**
 * Builds a result field and a certificate field for each participant. Someone nominated while the form was open is
 * missing from the submission and gets no result.
 */
export const resultRows = (people: readonly (Participant & Parameters<typeof fullName>[0])[], sent: object) =>
  field.rows({
    keys: idsOf(people),
    fieldsOf(id) {
      const person = people.find((it) => it.id === id)
      const values = {name: person ? fullName(person) : ''}
      const result = field.select(results, 'course.result', {label: 'course.resultOf', values, blank: null})
      return {
        result: `result-${id}` in sent ? field.omissible(result) : field.parsedBy(result, optionalChoice(results)),
        certificate: field.text(240, {label: 'course.certificateOf', values, optional: true, width: 'medium'}),
      }
    },
  })

export const resultFields = {
  cost: field.money({zero: true}),
  rows: resultRows([], {}),
  reason: field.textarea(2000, {rows: 2, optional: true, help: true}),
}

/** Validates that a reason is given when an existing result is changed. */
export function checkResults({rows = [], reason}: Partial<Input<typeof resultFields>>, people: readonly Participant[]) {
  const corrects = people.some(
    (it) =>
      it.result !== 'named' && rows.some(({key, result}) => key === it.id && result !== null && result !== it.result),
  )
  return corrects && reason === null ? [problemAt('reason', 'form.required')] : []
}

type ParticipantResult = Pick<Participant, 'result' | 'certificate'>

/**
 * Records or corrects a course's results, even after the year is closed. Participants without a result in the input are
 * left unchanged.
 */
export async function recordResults(tx: Tx, id: string, input: Versioned<typeof resultFields>): Promise<void> {
  const course = await lockCourse(tx, id, 'edit', input.version)
  if (course.endsOn > tx.today) throw conflict('course.problem.notOver')
  const people = await participantsFor(tx.db, tx.ability, 'judge', id)
  const problems = checkResults(input, people)
  if (problems.length > 0) throw invalid(problems)
  const results = new Map<string, ParticipantResult>()
  for (const {key, result, certificate} of input.rows)
    if (result && people.some((it) => it.id === key)) results.set(key, {result, certificate})
  await courses.change(tx, course, {state: 'held', cost: input.cost}, 'judged')
  await settle(tx, course, await participantsOf(tx.db, id), results, input.reason)
}

/**
 * Loads the officials' units, positions and levels on the course's start date, or today if the course has not started.
 */
async function postsAt(tx: Tx, {startsOn}: Course, ids: string[]) {
  const posts = await postsHeldOn(tx.db, ids, startsOn < tx.today ? startsOn : tx.today)
  return new Map(
    posts.map((it) => [it.officialId, {unitId: it.agencyId, post: it.post, positionLevel: it.positionLevel}]),
  )
}

/**
 * Updates the participants' positions and results, and the training entries in their personnel files, to match the
 * course.
 */
async function settle(
  tx: Tx,
  course: Course,
  all: Participant[],
  results: Map<string, ParticipantResult>,
  why: string | null,
) {
  const ids = all.map(({officialId}) => officialId)
  const posts = await postsAt(tx, course, ids)
  const filed = []
  for (const was of all) {
    const changes = {...posts.get(was.officialId), ...results.get(was.id)}
    const is = {...was, ...changes}
    if (differs(was, changes))
      await participants.change(tx, was, changes, results.has(was.id) ? 'judged' : 'changed', why ? {reason: why} : {})
    filed.push({...is, passed: is.result === 'passed'})
  }
  const organiser = course.organiser ?? thai(`course.provider.${course.provider}`)
  await recordTraining(tx, {...course, organiser}, filed, why ?? thai('course.filed.result'))
}

/**
 * Returns a cancelled or held course to `planned`, removing all results and their entries in the personnel files. Users
 * cannot remove their own result.
 */
export async function reopenCourse(tx: Tx, id: string, reason: string, version: number): Promise<void> {
  const course = await courses.lockForUpdate(tx, id, 'edit', version)
  await assertOpen(tx.db, course)
  if (course.state === 'planned') throw conflict('course.problem.planned')
  const withResult = (await participantsOf(tx.db, id)).filter(({result}) => result !== 'named')
  for (const person of withResult) tx.require('judge', participantSubject, person)
  await courses.change(tx, course, {state: 'planned', cost: null, reason: null}, 'reopened', {reason})
  await settle(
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
const readLine = (line: string) => ({line, name: line.replace(/^[\d๐-๙]+[.)\s]\s*/, '')})

/**
 * Resolves a list of names, one per line, to officials in the user's units. An official who has left is found only if
 * in service on `day`.
 * @throws Refusal invalid, listing every unknown or ambiguous line
 */
export async function officialsIn(tx: Tx, {unitId}: {unitId: string}, list: string, day: Day): Promise<string[]> {
  const rows = list.split(/[\r\n]+/).flatMap((line) => (line.trim() ? [readLine(line.trim())] : []))
  if (rows.length > mostPlaces) throw invalidField('names', 'course.problem.tooMany', {most: mostPlaces})
  const names = rows.map(({name}) => name)
  const called = await officialsCalled(tx.db, unitId, names)
  const people = await officialsOf(tx.db, [...new Set([...called.values()].flat().map(({id}) => id))])
  const hasLeavers = [...people.values()].some(({status}) => status === leftService)
  const formerStaff = hasLeavers ? await staffOn(tx.db, unitId, day) : null
  const mayName = (id: string) => {
    const official = people.get(id)
    const hasServed = official?.status !== leftService || formerStaff?.has(id)
    return official && hasServed && can(tx.ability, 'name', participantSubject, official)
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
  return found.flatMap(({ids}) => idsOf(ids))
}

/**
 * Nominates officials for a course, skipping those already nominated.
 * @throws Refusal not-found, forbidden, invalid, conflict
 */
export async function namePeople(tx: Tx, id: string, planned: readonly string[], names: string): Promise<void> {
  const course = await lockCourse(tx, id, 'read', null)
  if (!canSome(tx.ability, 'name', participantSubject)) throw forbidden()
  await assertOpen(tx.db, course)
  const there = await participantsOf(tx.db, id)
  const named = there.map(({officialId}) => officialId)
  const all = new Set([...planned, ...(await officialsIn(tx, course, names, course.startsOn))])
  if (all.size === 0) {
    const offered = await candidatesFor(tx.db, tx.ability, course)
    throw invalidField('names', offered.length > 0 ? 'course.problem.nobody' : 'form.required')
  }
  const added = [...all].filter((each) => !named.includes(each))
  const free = Math.max(0, course.places - there.filter(takesPlace).length)
  if (added.length > free) throw invalidField('names', 'course.problem.full', {free, count: added.length})
  for (const official of (await officialsOf(tx.db, added)).values()) tx.require('name', participantSubject, official)
  const rows = [...(await postsAt(tx, course, added))].map(([officialId, post]) => ({officialId, ...post}))
  await participants.addAll(
    tx,
    rows.map((row) => ({...row, courseId: id, result: 'named' as const})),
    'named',
  )
}

export async function withdrawName(tx: Tx, courseId: string, id: string): Promise<void> {
  const course = await lockCourse(tx, courseId, 'read', null)
  const participant = await participants.lockForUpdate(tx, id, 'name', null)
  if (participant.courseId !== courseId) throw notFound()
  await assertOpen(tx.db, course)
  if (participant.result !== 'named') throw conflict('course.problem.judged')
  // Record the name in the course's history, because it cannot be looked up once the participant's row is deleted.
  const {name} = (await officialsOf(tx.db, [participant.officialId])).get(participant.officialId) ?? {}
  courses.tell(tx, course, 'withdrawn', {after: {participant: name}})
  await participants.remove(tx, participant, 'withdrawn')
}
