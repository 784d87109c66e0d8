import {z} from 'zod'
import {type Action, differs, type Tx, translator} from '#core'
import {conflict, invalidField} from '#lib'
import {postsHeldOn, recordTraining} from '#modules/personnel'
import {fiscalYearOf} from '#thai'
import * as field from '#web/fields'
import {problemAt, readForm, withCrossChecks} from '#web/fields'
import {type Body, backwards, version} from '../requested-year.ts'
import {assertOpen, isClosed} from '../year/year.ts'
import {participantsFor, participantsOf} from './course.store.ts'
import {type Course, courses, type Participant, participants, providers, results, trainingKinds} from './course.ts'

const thai = translator('th')
export const mostPlaces = 500

const row = field.optionalText(240)
const courseForm = (named: number) =>
  withCrossChecks(
    z.object({
      title: field.requiredText(240),
      need: row,
      provider: field.choice(providers),
      organiser: row,
      letter: row,
      trainingKind: field.choice(trainingKinds),
      startsOn: field.thaiDate(),
      endsOn: field.thaiDate(),
      hours: field.wholeNumber(1, 5000),
      venue: row,
      audience: row,
      places: field.wholeNumber(1, mostPlaces),
      budget: field.baht({zero: true}),
      funds: row,
    }),
    (input) => [
      ...backwards(input),
      ...(input.provider === 'other' && input.organiser === null ? [problemAt('organiser', 'form.required')] : []),
      ...((input.places ?? named) < named ? [problemAt('places', 'course.problem.fewer', {named})] : []),
    ],
  )

async function readCourse(tx: Tx, unitId: string, body: Body, named = 0) {
  const input = readForm(courseForm(named), body)
  const fiscalYear = fiscalYearOf(input.startsOn)
  if (await isClosed(tx.db, unitId, fiscalYear)) throw invalidField('startsOn', 'development.problem.closed')
  return {...input, unitId, fiscalYear}
}

/** @returns its id @throws Refusal forbidden, invalid */
export const planCourse = async (tx: Tx, unitId: string, body: Body): Promise<string> =>
  courses.add(tx, 'edit', {...(await readCourse(tx, unitId, body)), state: 'planned'})

/** Locks a course that was not cancelled. @throws Refusal not-found, forbidden, conflict */
export async function lockCourse(tx: Tx, id: string, action: Action<'Course'>, seen: unknown): Promise<Course> {
  const course = await courses.lockForUpdate(tx, id, action, seen === null ? null : version.parse(seen))
  if (course.state === 'cancelled') throw conflict('course.problem.cancelled')
  return course
}

/** The files of those who passed follow. */
export async function correctCourse(tx: Tx, id: string, body: Body): Promise<void> {
  const course = await lockCourse(tx, id, 'edit', body.version ?? 0)
  await assertOpen(tx.db, course)
  const named = await participantsOf(tx.db, id)
  const input = await readCourse(tx, course.unitId, body, named.filter(takesPlace).length)
  if (course.state === 'held' && input.endsOn > tx.today) throw invalidField('endsOn', 'course.problem.held')
  await courses.change(tx, course, input)
  const corrected = {...course, ...input}
  await settle(tx, corrected, named, new Map(), thai('course.filed.course'))
}

export const takesPlace = ({result}: Participant): boolean => result !== 'absent'

export async function cancelCourse(tx: Tx, id: string, body: Body): Promise<void> {
  const course = await lockCourse(tx, id, 'edit', body.version ?? 0)
  const {reason} = readForm(z.object({reason: field.requiredText(2000)}), body)
  await assertOpen(tx.db, course)
  if (course.state === 'held') throw conflict('course.problem.hasResults')
  await courses.change(tx, course, {state: 'cancelled', reason}, 'cancelled')
}

export const resultField = ({id}: {id: string}): string => `result-${id}`
export const certificateField = ({id}: {id: string}): string => `certificate-${id}`

type Judged = Pick<Participant, 'result' | 'certificate'>

/**
 * Records or corrects the results, also after the year is closed. Somebody who was named while the form was open is not
 * in it, and stays as he is.
 */
export async function recordResults(tx: Tx, id: string, body: Body): Promise<void> {
  const course = await lockCourse(tx, id, 'edit', body.version ?? 0)
  if (course.endsOn > tx.today) throw conflict('course.problem.notOver')
  const people = (await participantsFor(tx.db, tx.ability, 'judge', id)).filter((it) => resultField(it) in body)
  const own = people.flatMap((it) => [
    [resultField(it), field.choice(results)],
    [certificateField(it), row],
  ])
  const corrects = people.some((it) => it.result !== 'named' && body[resultField(it)] !== it.result)
  const reason = corrects ? field.requiredText(2000) : field.optionalText(2000)
  const typed = readForm(z.object({...Object.fromEntries(own), cost: field.baht({zero: true}), reason}), body)
  const input = typed as Record<string, unknown> & {cost: number; reason: string | null}
  const judged = people.map((it): [string, Judged] => [
    it.id,
    {result: input[resultField(it)], certificate: input[certificateField(it)]} as Judged,
  ])
  await courses.change(tx, course, {state: 'held', cost: input.cost}, 'judged')
  await settle(tx, course, await participantsOf(tx.db, id), new Map(judged), input.reason)
}

/** Who these officials were on the first day of the course, or are today if it is still to come. */
export async function postsAt(tx: Tx, {startsOn}: Course, ids: string[]) {
  const posts = await postsHeldOn(tx.db, ids, startsOn < tx.today ? startsOn : tx.today)
  return new Map(
    posts.map((it) => [it.officialId, {unitId: it.agencyId, post: it.post, positionLevel: it.positionLevel}]),
  )
}

/** Brings posts, results and the entries in the files into step with the course. */
async function settle(tx: Tx, course: Course, all: Participant[], judged: Map<string, Judged>, why: string | null) {
  const ids = all.map(({officialId}) => officialId)
  const posts = await postsAt(tx, course, ids)
  const filed = []
  for (const was of all) {
    const changes = {...posts.get(was.officialId), ...judged.get(was.id)}
    const is = {...was, ...changes}
    if (differs(was, changes))
      await participants.change(tx, was, changes, judged.has(was.id) ? 'judged' : 'changed', why ? {reason: why} : {})
    filed.push({...is, passed: is.result === 'passed'})
  }
  const organiser = course.organiser ?? thai(`course.provider.${course.provider}`)
  await recordTraining(tx, {...course, organiser}, filed, why ?? thai('course.filed.result'))
}
