// The document templates for a permit application: the note of receipt, the letter explaining a delay, and the result
// letter.
import type {Caller, Reader} from '#core'
import {notFound, orNotFound} from '#lib'
import {heading, text} from '#services/approvals'
import {archiveIssued, type DocumentTemplate, unarchivedIn} from '#services/documents'
import {formatBaht} from '#thai'
import {documentOf, documentView, drawLetters, facts, type Leaf, longDay, numbered} from '../counter/paper.ts'
import {assertSignedBetween, numberingReason} from '../letters/numbering.ts'
import {matterNumber} from '../matter/matter.ts'
import {delayOf, delays, delaysOf, manualOf, requestOf, requests} from './permission.store.ts'
import {hasResultLetter, listIn, requestPath, requestSubject} from './permission.ts'
import {delayLetters, resultLetter} from './permission.wording.ts'
import type {ManualTable, RequestTable} from './tables.ts'

const about = (request: RequestTable) => ({
  unitId: request.unitId,
  reference: `คำขอที่ ${matterNumber(request)}`,
  back: requestPath(request.id),
})

/**
 * Loads an application that the caller may edit. API tokens are rejected, because a scan may show the applicant's
 * otherwise encrypted address.
 * @throws Refusal not-found, forbidden
 */
async function requireEditable(db: Reader, {ability, actor}: Caller, id: string) {
  const request = await requests.require(db, ability, id, 'edit')
  if (request.destroyedOn || actor.token) throw notFound()
  return {request, record: {subject: requestSubject, subjectId: id, unitId: request.unitId}}
}

const nothingElse = 'เจ้าหน้าที่จะไม่เรียกเอกสารหรือหลักฐานอื่นเพิ่มเติมอีก'

function note(request: RequestTable, manual: ManualTable): [Leaf] {
  const {applicant, receivedOn, supplyBy, dueOn} = request
  const gaps = listIn(request.gaps)
  const brought = listIn(manual.papers).filter((document) => !gaps.includes(document))
  return [
    {
      title: gaps.length > 0 ? 'บันทึกความบกพร่องของคำขอและรายการเอกสารที่ต้องยื่นเพิ่มเติม' : 'บันทึกรับคำขอและตรวจสอบเอกสาร',
      on: receivedOn,
      blocks: [
        facts({
          ผู้ยื่นคำขอ: applicant,
          เรื่อง: manual.title,
          หน่วยงานผู้พิจารณา: manual.agency,
          // An application that is entered late can predate the manual's edition, in which case the note does not cite
          // that edition.
          คู่มือสำหรับประชาชน:
            manual.publishedOn > receivedOn ? null : `ฉบับที่ ${manual.edition} ประกาศเมื่อ ${longDay(manual.publishedOn)}`,
          ระยะเวลา: `${manual.days} วัน นับแต่เอกสารครบถ้วน`,
          ค่าธรรมเนียม: manual.fee === 0 ? 'ไม่มี' : `${formatBaht(manual.fee)} บาท`,
        }),
        ...(brought.length > 0 ? [heading('เอกสารที่ได้รับแล้ว'), ...numbered(brought)] : []),
        ...(supplyBy
          ? [
              heading('เอกสารที่ยังขาดหรือต้องแก้ไข'),
              ...numbered(gaps),
              text(`โปรดยื่นภายในวันที่ ${longDay(supplyBy)} มิฉะนั้นจะคืนคำขอ เมื่อยื่นครบตามบันทึกนี้แล้ว ${nothingElse}`),
            ]
          : [text(`คำขอและเอกสารครบถ้วน กำหนดพิจารณาแล้วเสร็จภายในวันที่ ${longDay(dueOn ?? receivedOn)} และ${nothingElse}`)]),
      ],
      signers: [
        ['ผู้ยื่นคำขอ', applicant],
        ['เจ้าหน้าที่ผู้รับคำขอ', request.recordedByName],
      ],
    },
  ]
}

const noteTemplate: DocumentTemplate = {
  name: 'permission-note',
  view: documentView,
  async draw(deps, db, id) {
    const request = await requestOf(db, id)
    return request ? documentOf(deps, db, about(request), note(request, await manualOf(db, request.manualId))) : null
  },
  async requireAuthor(_, db, caller, id) {
    const {record} = await requireEditable(db, caller, id)
    return {record, href: `${requestPath(id)}/papers/note`, stage: 'frozen'}
  },
  hasPrivateScan: true,
  unkept: unarchivedIn('permission-note', 'permissionRequest', 'receivedOn'),
}

const reason = numberingReason

const resultTemplate: DocumentTemplate = {
  name: 'permission-result',
  view: documentView,
  async draw(deps, db, id, on) {
    const request = await requestOf(db, id)
    const letter = request && resultLetter(request, await manualOf(db, request.manualId))
    if (!request || !letter) return null
    return drawLetters(deps, db, {...about(request), name: resultTemplate.name, subjectId: id, on}, letter)
  },
  async requireAuthor(_, db, caller, id) {
    const {request, record} = await requireEditable(db, caller, id)
    if (!hasResultLetter(request)) throw notFound()
    return {record, href: `${requestPath(id)}/papers/result`, stage: 'unsigned'}
  },
  async recordNumber(tx, deps, id, {letter, signedOn}) {
    const request = await requests.lockForUpdate(tx, id, 'edit', null)
    assertSignedBetween(request.decidedOn, signedOn)
    await requests.change(tx, request, {letter, toldOn: signedOn}, 'corrected', {reason})
    await archiveIssued(tx, deps, resultTemplate, id, {on: signedOn, reason, isSamePaper: true})
  },
  hasPrivateScan: true,
  unkept: unarchivedIn('permission-result', 'permissionRequest', 'toldOn', {
    decision: ['granted', 'refused', 'returned'],
  }),
}

const delayTemplate: DocumentTemplate = {
  name: 'permission-delay',
  view: documentView,
  async draw(deps, db, id, on) {
    const delay = await delayOf(db, id)
    const request = delay && (await requestOf(db, delay.requestId))
    if (!delay || !request) return null
    const letters = delayLetters(request, await manualOf(db, request.manualId), delay)
    return drawLetters(deps, db, {...about(request), name: delayTemplate.name, subjectId: id, on}, letters)
  },
  async requireAuthor(_, db, caller, id) {
    const {requestId} = orNotFound(await delayOf(db, id))
    const {record} = await requireEditable(db, caller, requestId)
    const round = (await delaysOf(db, [requestId])).findIndex((each) => each.id === id) + 1
    if (round === 0) throw notFound()
    return {record, href: `${requestPath(requestId)}/papers/delay?round=${round}`, stage: 'unsigned'}
  },
  async recordNumber(tx, deps, id, {letter, signedOn}) {
    const request = await requests.lockForUpdate(tx, orNotFound(await delayOf(tx.db, id)).requestId, 'edit', null)
    const all = await delaysOf(tx.db, [request.id])
    const at = all.findIndex((each) => each.id === id)
    assertSignedBetween(
      all[at - 1]?.explainedOn ?? request.dueOn,
      signedOn,
      all[at + 1]?.explainedOn ?? request.decidedOn,
    )
    const changes = {letter, explainedOn: signedOn}
    await delays.change(tx, orNotFound(all[at]), changes, 'corrected', {unitId: request.unitId, reason})
    await requests.update(tx, request, {})
    await archiveIssued(tx, deps, delayTemplate, id, {on: signedOn, reason, isSamePaper: true})
  },
  hasPrivateScan: true,
  unkept: unarchivedIn('permission-delay', 'permissionDelay', 'explainedOn'),
}

export const requestTemplates = {note: noteTemplate, result: resultTemplate, delay: delayTemplate}
