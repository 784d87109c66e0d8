import type {Deps, Work} from '#core'
import {conflict} from '#lib'
import type {State, Upload} from '#web'
import {readForm} from '#web/fields'
import {addNote} from '../matter/matter.actions.ts'
import {matters} from '../matter/matter.store.ts'
import {isOpen} from '../matter/matter.ts'
import {keepPictures, pictureProblems} from './pictures.ts'
import {visits} from './visit.store.ts'
import {visitInput, visitSubject} from './visit.ts'

type Keys = Pick<Deps, 'keys'>
type Sent = {body: State['body']; uploads: readonly Upload[]}

/** @throws Refusal not-found; forbidden; conflict: the matter has ended; invalid */
export async function recordVisit(work: Work, {keys}: Keys, matterId: string, sent: Sent): Promise<void> {
  const matter = await matters.held(work, matterId, 'keep', null)
  if (!isOpen(matter)) throw conflict('siteVisit.problem.ended')
  const {unitId, receivedOn} = matter
  const given = readForm(visitInput(receivedOn, work.today), sent.body, await pictureProblems(work, sent))
  const subjectId = await visits.add(work, {...given, matterId}, 'visited', {unitId})
  await keepPictures(work, sent, {subject: visitSubject, subjectId, unitId, sealWith: keys})
}

/** The trail does not hold what was found, so the former words are kept as a note. @throws Refusal as above */
export async function correctVisit(work: Work, {keys}: Keys, matterId: string, id: string, sent: Sent): Promise<void> {
  const matter = await matters.held(work, matterId, 'keep', null)
  const visit = await visits.locked(work, id, Number(sent.body.version), {matterId})
  const {unitId, receivedOn} = matter
  const given = readForm(visitInput(receivedOn, work.today), sent.body, await pictureProblems(work, sent))
  await visits.change(work, visit, given, 'visit-corrected', {unitId})
  await keepPictures(work, sent, {subject: visitSubject, subjectId: id, unitId, sealWith: keys})
  const names = {place: 'สถานที่', coordinates: 'พิกัด', visitors: 'ผู้ลงพื้นที่', found: 'ข้อเท็จจริงที่พบ'}
  const former = (['place', 'coordinates', 'visitors', 'found'] as const)
    .filter((name) => visit[name] !== null && visit[name] !== given[name])
    .map((name) => `${names[name]}: ${visit[name]}`)
  if (former.length > 0)
    await addNote(work, {keys}, matter, {kind: 'note', words: ['บันทึกการลงพื้นที่ก่อนแก้ไข', ...former].join('\n')})
}
