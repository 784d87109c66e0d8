import type {Deps, Tx} from '#core'
import {conflict} from '#lib'
import {filesOfRecord} from '#services/files'
import {addNote, noteMistake} from '../matter/matter.actions.ts'
import {matters} from '../matter/matter.store.ts'
import {isOpen} from '../matter/matter.ts'
import {savePictures} from './pictures.ts'
import type {VisitInput} from './visit.fields.ts'
import {visits} from './visit.store.ts'
import {describeVisit, type VisitTable, visitSubject} from './visit.ts'

type Keys = Pick<Deps, 'keys'>

/** @throws Refusal not-found; forbidden; conflict: the matter has ended */
export async function recordVisit(tx: Tx, {keys}: Keys, matterId: string, {files, remove, ...input}: VisitInput) {
  const matter = await matters.lockForUpdate(tx, matterId, 'edit', null)
  if (!isOpen(matter)) throw conflict('siteVisit.problem.ended')
  const {unitId} = matter
  const subjectId = await visits.add(tx, {...input, matterId}, 'visited', {unitId})
  await savePictures(tx, {files, remove}, {subject: visitSubject, subjectId, unitId, sealWith: keys})
}

/** The trail does not hold what was found, so the former words are kept as a note. @throws Refusal as above */
export async function correctVisit(
  tx: Tx,
  {keys}: Keys,
  {id, matterId}: VisitTable,
  {files, remove, ...input}: VisitInput,
  version: number,
) {
  const matter = await matters.lockForUpdate(tx, matterId, 'edit', null)
  const visit = await visits.locked(tx, id, version, {matterId})
  const {unitId} = matter
  await visits.change(tx, visit, input, 'visit-corrected', {unitId})
  await savePictures(tx, {files, remove}, {subject: visitSubject, subjectId: id, unitId, sealWith: keys})
  const names = {place: 'สถานที่', coordinates: 'พิกัด', visitors: 'ผู้ลงพื้นที่', found: 'ข้อเท็จจริงที่พบ'}
  const former = (['place', 'coordinates', 'visitors', 'found'] as const)
    .filter((name) => visit[name] !== null && visit[name] !== input[name])
    .map((name) => `${names[name]}: ${visit[name]}`)
  if (former.length > 0)
    await addNote(tx, {keys}, matter, {kind: 'note', words: ['บันทึกการลงพื้นที่ก่อนแก้ไข', ...former].join('\n')})
}

/** @throws Refusal not-found; forbidden */
export async function withdrawVisit(tx: Tx, keys: Keys, {id, matterId}: VisitTable, reason: string): Promise<void> {
  const matter = await matters.lockForUpdate(tx, matterId, 'edit', null)
  const visit = await visits.locked(tx, id, null)
  await noteMistake(tx, keys, matter, describeVisit(visit), await filesOfRecord(tx.db, visitSubject, id))
  await visits.remove(tx, visit, 'entry-withdrawn', {unitId: matter.unitId, reason})
}
