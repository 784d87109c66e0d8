import {type Action, differs, type Tx, translator} from '#core'
import {conflict, idsOf, invalid, invalidField} from '#lib'
import {postsHeldOn, recordTraining} from '#modules/personnel'
import {fiscalYearOf, fullName} from '#thai'
import {field, type Input, type Versioned} from '#web'
import {optionalChoice, problemAt} from '#web/fields'
import {backwards} from '../requested-year.ts'
import {assertOpen, isClosed} from '../year/year.ts'
import {participantsFor, participantsOf} from './course.store.ts'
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
export const mostPlaces = 500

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

/** @param named how many places are taken */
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

/** @returns its id @throws Refusal forbidden, invalid */
export const planCourse = async (tx: Tx, unitId: string, input: CourseInput): Promise<string> =>
  courses.add(tx, 'edit', {...(await columnsOf(tx, unitId, input)), state: 'planned'})

/** Locks a course that was not cancelled. @throws Refusal not-found, forbidden, conflict */
export async function lockCourse(
  tx: Tx,
  id: string,
  action: Action<'Course'>,
  version: number | null,
): Promise<Course> {
  const course = await courses.lockForUpdate(tx, id, action, version)
  if (course.state === 'cancelled') throw conflict('course.problem.cancelled')
  return course
}

/** The files of those who passed follow. */
export async function correctCourse(tx: Tx, id: string, typed: CourseInput, version: number): Promise<void> {
  const course = await lockCourse(tx, id, 'edit', version)
  await assertOpen(tx.db, course)
  const named = await participantsOf(tx.db, id)
  // naming somebody leaves the version as it is, so the places are counted again under the lock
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

/** Two fields for each participant. Somebody who was named while the form was open is not in it, and has no result. */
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

/** To correct a result needs a reason. */
export function checkResults({rows = [], reason}: Partial<Input<typeof resultFields>>, people: readonly Participant[]) {
  const corrects = people.some(
    (it) =>
      it.result !== 'named' && rows.some(({key, result}) => key === it.id && result !== null && result !== it.result),
  )
  return corrects && reason === null ? [problemAt('reason', 'form.required')] : []
}

type ParticipantResult = Pick<Participant, 'result' | 'certificate'>

/** Records or corrects the results, also after the year is closed. Whoever has no result stays as he is. */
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

/** Who these officials were on the first day of the course, or are today if it is still to come. */
export async function postsAt(tx: Tx, {startsOn}: Course, ids: string[]) {
  const posts = await postsHeldOn(tx.db, ids, startsOn < tx.today ? startsOn : tx.today)
  return new Map(
    posts.map((it) => [it.officialId, {unitId: it.agencyId, post: it.post, positionLevel: it.positionLevel}]),
  )
}

/** Brings posts, results and the entries in the files into step with the course. */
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

/** Takes back a cancellation, or all results with their entries in the files. Nobody takes back his own result. */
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
