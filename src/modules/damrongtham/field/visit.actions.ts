import type {Deps, Tx} from '#core'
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
export async function recordVisit(tx: Tx, {keys}: Keys, matterId: string, sent: Sent): Promise<void> {
  const matter = await matters.lockForUpdate(tx, matterId, 'edit', null)
  if (!isOpen(matter)) throw conflict('siteVisit.problem.ended')
  const {unitId, receivedOn} = matter
  const input = readForm(visitInput(receivedOn, tx.today), sent.body, await pictureProblems(tx, sent))
  const subjectId = await visits.add(tx, {...input, matterId}, 'visited', {unitId})
  await keepPictures(tx, sent, {subject: visitSubject, subjectId, unitId, sealWith: keys})
}

/** The trail does not hold what was found, so the former words are kept as a note. @throws Refusal as above */
export async function correctVisit(tx: Tx, {keys}: Keys, matterId: string, id: string, sent: Sent): Promise<void> {
  const matter = await matters.lockForUpdate(tx, matterId, 'edit', null)
  const visit = await visits.locked(tx, id, Number(sent.body.version), {matterId})
  const {unitId, receivedOn} = matter
  const input = readForm(visitInput(receivedOn, tx.today), sent.body, await pictureProblems(tx, sent))
  await visits.change(tx, visit, input, 'visit-corrected', {unitId})
  await keepPictures(tx, sent, {subject: visitSubject, subjectId: id, unitId, sealWith: keys})
  const names = {place: 'สถานที่', coordinates: 'พิกัด', visitors: 'ผู้ลงพื้นที่', found: 'ข้อเท็จจริงที่พบ'}
  const former = (['place', 'coordinates', 'visitors', 'found'] as const)
    .filter((name) => visit[name] !== null && visit[name] !== input[name])
    .map((name) => `${names[name]}: ${visit[name]}`)
  if (former.length > 0)
    await addNote(tx, {keys}, matter, {kind: 'note', words: ['บันทึกการลงพื้นที่ก่อนแก้ไข', ...former].join('\n')})
}
