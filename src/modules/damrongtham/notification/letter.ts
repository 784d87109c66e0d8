// The letter that notifies a petitioner. It is archived without the petitioner's name and address.

import type {Deps, Reader} from '#core'
import {orNotFound} from '#lib'
import {linesToBlocks} from '#services/approvals'
import {
  buildBodyFromStandardWording,
  type DocumentTemplate,
  signedDocumentPart,
  toDocumentView,
  unarchivedDocumentsQuery,
} from '#services/documents'
import {loadOfficeNames} from '#services/signatures'
import {type Day, formatDay} from '#thai'
import {requireMatterLetterEditor} from '../letters/authorship.ts'
import {loadCentreLetterSigning} from '../letters/signing.ts'
import {matterNumber, matterPath} from '../matter/matter.ts'
import {findNotificationForLetter} from './notification.store.ts'
import {petitionerLetterPath} from './notification.ts'

const templateName = 'petitioner-letter'

const subjectLabels = {progress: 'ความคืบหน้า', result: 'ผลการดำเนินการ'}

const defaultWording = `
  ตามที่ท่านได้ยื่นเรื่องต่อศูนย์ดำรงธรรม{จังหวัด} ซึ่งรับไว้เป็นเรื่องที่ {เลขที่เรื่อง} เมื่อวันที่ {วันที่รับเรื่อง} นั้น จังหวัดขอแจ้ง{ความคืบหน้าหรือผล} ดังนี้
  {ข้อความที่แจ้ง}
  จึงเรียนมาเพื่อทราบ`

export async function buildPetitionerLetter(deps: Deps, db: Reader, id: string) {
  const telling = await findNotificationForLetter(db, id)
  if (!telling) return null
  const {unit} = await loadOfficeNames(deps, db, telling.unitId)
  const number = matterNumber(telling)
  const about = subjectLabels[telling.what]
  const received = formatDay(telling.receivedOn, 'th', 'long')
  const {unitId, matterId, onDay: day} = telling
  const {document, wording} = buildBodyFromStandardWording({
    kind: templateName,
    unitId,
    shipped: defaultWording,
    required: {ความคืบหน้าหรือผล: about, ข้อความที่แจ้ง: linesToBlocks(telling.words)},
    optional: {จังหวัด: unit, เลขที่เรื่อง: number, วันที่รับเรื่อง: received},
  })
  const signing = await loadCentreLetterSigning(deps, db, {unitId, matterId, day})
  const model = {
    title: `แจ้ง${about}เรื่องร้องทุกข์`,
    crumbs: [],
    back: matterPath(telling.matterId),
    letter: telling.letter,
    province: unit,
    ...signing.model,
    date: formatDay(telling.onDay, 'th', 'long'),
    to: `ผู้ร้อง เรื่องที่ ${number}`,
    address: null,
    document: toDocumentView(document),
  }
  return {model, wording, signing, named: []}
}

export const petitionerLetterTemplate: DocumentTemplate = {
  name: templateName,
  view: 'damrongtham/telling/letter',
  draw: buildPetitionerLetter,
  async requireAuthor(deps, db, caller, id) {
    const {matterId, withdrawnOn} = orNotFound(await findNotificationForLetter(db, id))
    const author = await requireMatterLetterEditor(deps, db, caller, matterId)
    return {...author, href: petitionerLetterPath(matterId, id), stage: withdrawnOn ? 'frozen' : 'unsigned'}
  },
  hasPrivateScan: true,
  unkept: unarchivedDocumentsQuery(templateName, 'telling', 'onDay', {way: 'letter'}),
}

/** Completes a form that has `petitionerLetterSignerField`. `day` names the form's field for the letter's date. */
export const petitionerLetterPart = (deps: Deps, day: string, number?: string) =>
  signedDocumentPart<{id: string; unitId: string}>(deps, petitionerLetterTemplate, {
    day: (_, input) => (input.way === 'letter' ? (input[day] as Day | null) : null),
    ...(number && {number}),
    signing: ({id, unitId}) => loadCentreLetterSigning(deps, deps.db, {unitId, matterId: id, day: deps.clock.today()}),
  })
