// Names people for a course, and takes a name back.

import {can, canSome, type Tx} from '#core'
import {conflict, forbidden, idsOf, invalidField, notFound} from '#lib'
import {leftService, officialsCalled} from '#modules/personnel'
import {officialsOf} from '../names.store.ts'
import {assertOpen} from '../year/year.ts'
import {lockCourse, mostPlaces, postsAt, takesPlace} from './course.actions.ts'
import {candidatesFor, participantsOf} from './course.store.ts'
import {courses, participantSubject, participants} from './course.ts'

/** A line as it is pasted from a letter: perhaps numbered, perhaps with the number of the post in brackets. */
const readLine = (line: string) => ({line, name: line.replace(/^[\d๐-๙]+[.)\s]\s*/, '')})

/** Somebody outside the actor's units is as unknown as nobody. @throws Refusal invalid, with every line that is wrong */
export async function officialsIn(tx: Tx, {unitId}: {unitId: string}, list: string): Promise<string[]> {
  const rows = list.split(/[\r\n]+/).flatMap((line) => (line.trim() ? [readLine(line.trim())] : []))
  if (rows.length > mostPlaces) throw invalidField('names', 'course.problem.tooMany', {most: mostPlaces})
  const names = rows.map(({name}) => name)
  const called = await officialsCalled(tx.db, unitId, names)
  const people = await officialsOf(tx.db, [...new Set([...called.values()].flat().map(({id}) => id))])
  const mayName = (id: string) => {
    const official = people.get(id)
    return official && official.status !== leftService && can(tx.ability, 'name', participantSubject, official)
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

/** Whoever is named already stays named once. @throws Refusal not-found, forbidden, invalid, conflict */
export async function namePeople(tx: Tx, id: string, planned: readonly string[], names: string): Promise<void> {
  const course = await lockCourse(tx, id, 'read', null)
  if (!canSome(tx.ability, 'name', participantSubject)) throw forbidden()
  await assertOpen(tx.db, course)
  const there = await participantsOf(tx.db, id)
  const named = there.map(({officialId}) => officialId)
  const all = new Set([...planned, ...(await officialsIn(tx, course, names))])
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
  // the row that gave the record its name is gone afterwards
  const {name} = (await officialsOf(tx.db, [participant.officialId])).get(participant.officialId) ?? {}
  courses.tell(tx, course, 'withdrawn', {after: {participant: name}})
  await participants.remove(tx, participant, 'withdrawn')
}
