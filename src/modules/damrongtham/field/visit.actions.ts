import type {Deps, ReasonOnlyInput, Tx} from '#core'
import {conflict} from '#lib'
import {filesOfRecord} from '#services/files'
import {field, type Input} from '#web'
import {optionalText} from '#web/fields'
import {addMatterNote, lockEditableMatter, saveFormerTextAsNote} from '../matter/matter.actions.ts'
import {matters} from '../matter/matter.store.ts'
import {isMatterOpen} from '../matter/matter.ts'
import {pictureFields, savePictures} from './pictures.ts'
import {siteVisits} from './visit.store.ts'
import {describeVisit, parseCoordinates, visitSubject} from './visit.ts'

export const maxVisitPlaceLength = 240

export const visitFields = {
  visitedOn: field.actDay({label: 'matter.field.visitedOn'}),
  place: field.text(maxVisitPlaceLength),
  coordinates: field.custom(
    {kind: 'text', max: 60, help: true, optional: true},
    optionalText(60)
      .refine((typed) => typed === null || parseCoordinates(typed) !== null, 'siteVisit.problem.coordinates')
      .transform((typed) => typed && parseCoordinates(typed)),
  ),
  visitors: field.textarea(2000, {help: true, rows: 3}),
  found: field.textarea(16_000, {help: true, rows: 8}),
  ...pictureFields,
}
export type VisitInput = Input<typeof visitFields>

type Keys = Pick<Deps, 'keys'>

/**
 * Records a site visit, with its pictures, on an open matter.
 * @throws Refusal not-found; forbidden; conflict if the matter has ended
 */
export async function recordVisit(tx: Tx, {keys}: Keys, matterId: string, {files, remove, ...input}: VisitInput) {
  const matter = await matters.lockForUpdate(tx, matterId, 'edit', null)
  if (!isMatterOpen(matter)) throw conflict('siteVisit.problem.ended')
  const {unitId} = matter
  const subjectId = await siteVisits.add(tx, {...input, matterId}, 'visited', {unitId})
  await savePictures(tx, {files, remove}, {subject: visitSubject, subjectId, unitId, sealWith: keys})
}

/**
 * Corrects a site visit. The audit trail does not store a visit's text, so the previous text is saved as a note on the
 * matter.
 * @throws Refusal not-found; forbidden; conflict
 */
export const visitCorrection = siteVisits.correction({
  parent: lockEditableMatter,
  async apply(tx, visit, {files, remove, ...input}: VisitInput, {deps, parent: matter}) {
    const {unitId} = matter
    await siteVisits.change(tx, visit, input, 'visit-corrected', {unitId})
    await savePictures(tx, {files, remove}, {subject: visitSubject, subjectId: visit.id, unitId, sealWith: deps.keys})
    const names = {place: 'สถานที่', coordinates: 'พิกัด', visitors: 'ผู้ลงพื้นที่', found: 'ข้อเท็จจริงที่พบ'}
    const former = (['place', 'coordinates', 'visitors', 'found'] as const)
      .filter((name) => visit[name] !== null && visit[name] !== input[name])
      .map((name) => `${names[name]}: ${visit[name]}`)
    if (former.length > 0)
      await addMatterNote(tx, deps, matter, {kind: 'note', words: ['บันทึกการลงพื้นที่ก่อนแก้ไข', ...former].join('\n')})
  },
})

/**
 * Withdraws a site visit, and moves its text and files into a note on the matter.
 * @throws Refusal not-found; forbidden
 */
export const visitWithdrawal = siteVisits.withdrawal({
  parent: lockEditableMatter,
  version: 'none',
  async apply(tx, visit, {reason}: ReasonOnlyInput, {deps, parent: matter}) {
    await saveFormerTextAsNote(
      tx,
      deps,
      matter,
      describeVisit(visit),
      await filesOfRecord(tx.db, visitSubject, visit.id),
    )
    await siteVisits.remove(tx, visit, 'entry-withdrawn', {unitId: matter.unitId, reason})
  },
})
