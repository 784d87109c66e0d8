// The document templates for a permit application: the note of receipt, the letter explaining a delay, and the result
// letter.
import type {Caller, Reader} from '#core'
import {notFound, orNotFound} from '#lib'
import {headingBlock, textBlock} from '#services/approvals'
import {archiveIssuedDocument, type DocumentTemplate, unarchivedDocumentsQuery} from '#services/documents'
import {formatBaht} from '#thai'
import {
  buildServiceCounterDocument,
  buildServiceCounterLetters,
  formatLongThaiDocumentDate,
  labelledValuesBlock,
  numberedParagraphs,
  type ServiceCounterDocumentPart,
  serviceCounterPrintViewName,
} from '../counter/paper.ts'
import {letterNumberingReason} from '../letters/numbering.ts'
import {matterNumber} from '../matter/matter.ts'
import {
  listPermitDelays,
  loadPermitManual,
  permitDelayById,
  permitDelays,
  permitRequestById,
  permitRequests,
} from './permission.store.ts'
import {hasResultLetter, parseJsonStringList, permitRequestPath, permitRequestSubject} from './permission.ts'
import {buildPermitDelayLetters, buildPermitResultLetter} from './permission.wording.ts'
import type {PermitManualTable, PermitRequestTable} from './tables.ts'

const documentContext = (request: PermitRequestTable) => ({
  unitId: request.unitId,
  reference: `คำขอที่ ${matterNumber(request)}`,
  back: permitRequestPath(request.id),
})

/**
 * Loads an application that the caller may edit.
 * @throws Refusal not-found, forbidden
 */
async function requireEditable(db: Reader, {ability}: Caller, id: string) {
  const request = await permitRequests.require(db, ability, id, 'edit')
  if (request.destroyedOn) throw notFound()
  return {request, record: {subject: permitRequestSubject, subjectId: id, unitId: request.unitId}}
}

const noFurtherDocumentsText = 'เจ้าหน้าที่จะไม่เรียกเอกสารหรือหลักฐานอื่นเพิ่มเติมอีก'

function buildReceiptNote(request: PermitRequestTable, manual: PermitManualTable): [ServiceCounterDocumentPart] {
  const {applicant, receivedOn, supplyBy, dueOn} = request
  const gaps = parseJsonStringList(request.gaps)
  const brought = parseJsonStringList(manual.papers).filter((document) => !gaps.includes(document))
  return [
    {
      title: gaps.length > 0 ? 'บันทึกความบกพร่องของคำขอและรายการเอกสารที่ต้องยื่นเพิ่มเติม' : 'บันทึกรับคำขอและตรวจสอบเอกสาร',
      on: receivedOn,
      blocks: [
        labelledValuesBlock({
          ผู้ยื่นคำขอ: applicant,
          เรื่อง: manual.title,
          หน่วยงานผู้พิจารณา: manual.agency,
          // The receipt normally cites the edition of the citizens' manual. Omit the citation if that edition was
          // published after the application was received, which can happen when staff enter an old application.
          คู่มือสำหรับประชาชน:
            manual.publishedOn > receivedOn
              ? null
              : `ฉบับที่ ${manual.edition} ประกาศเมื่อ ${formatLongThaiDocumentDate(manual.publishedOn)}`,
          ระยะเวลา: `${manual.days} วัน นับแต่เอกสารครบถ้วน`,
          ค่าธรรมเนียม: manual.fee === 0 ? 'ไม่มี' : `${formatBaht(manual.fee)} บาท`,
        }),
        ...(brought.length > 0 ? [headingBlock('เอกสารที่ได้รับแล้ว'), ...numberedParagraphs(brought)] : []),
        ...(supplyBy
          ? [
              headingBlock('เอกสารที่ยังขาดหรือต้องแก้ไข'),
              ...numberedParagraphs(gaps),
              textBlock(
                `โปรดยื่นภายในวันที่ ${formatLongThaiDocumentDate(supplyBy)} มิฉะนั้นจะคืนคำขอ เมื่อยื่นครบตามบันทึกนี้แล้ว ${noFurtherDocumentsText}`,
              ),
            ]
          : [
              textBlock(
                `คำขอและเอกสารครบถ้วน กำหนดพิจารณาแล้วเสร็จภายในวันที่ ${formatLongThaiDocumentDate(dueOn ?? receivedOn)} และ${noFurtherDocumentsText}`,
              ),
            ]),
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
  view: serviceCounterPrintViewName,
  async draw(deps, db, id) {
    const request = await permitRequestById(db, id)
    return request
      ? buildServiceCounterDocument(
          deps,
          db,
          documentContext(request),
          buildReceiptNote(request, await loadPermitManual(db, request.manualId)),
        )
      : null
  },
  async requireAuthor(_, db, caller, id) {
    const {record} = await requireEditable(db, caller, id)
    return {record, href: `${permitRequestPath(id)}/papers/note`, stage: 'frozen'}
  },
  hasPrivateScan: true,
  unkept: unarchivedDocumentsQuery('permission-note', 'permissionRequest', 'receivedOn'),
}

const reason = letterNumberingReason

const resultTemplate: DocumentTemplate = {
  name: 'permission-result',
  view: serviceCounterPrintViewName,
  async draw(deps, db, id, on) {
    const request = await permitRequestById(db, id)
    const letter = request && buildPermitResultLetter(request, await loadPermitManual(db, request.manualId))
    if (!request || !letter) return null
    return buildServiceCounterLetters(
      deps,
      db,
      {...documentContext(request), name: resultTemplate.name, subjectId: id, on},
      letter,
    )
  },
  async requireAuthor(_, db, caller, id) {
    const {request, record} = await requireEditable(db, caller, id)
    if (!hasResultLetter(request)) throw notFound()
    return {record, href: `${permitRequestPath(id)}/papers/result`, stage: 'unsigned'}
  },
  async recordNumber(tx, deps, id, {letter, signedOn}) {
    const request = await permitRequests.lockForUpdate(tx, id, 'edit', null)
    await permitRequests.change(tx, request, {letter, toldOn: signedOn}, 'corrected', {reason})
    await archiveIssuedDocument(tx, deps, resultTemplate, id, {on: signedOn, reason, isSamePaper: true})
  },
  hasPrivateScan: true,
  unkept: unarchivedDocumentsQuery('permission-result', 'permissionRequest', 'toldOn', {
    decision: ['granted', 'refused', 'returned'],
  }),
}

const delayTemplate: DocumentTemplate = {
  name: 'permission-delay',
  view: serviceCounterPrintViewName,
  async draw(deps, db, id, on) {
    const delay = await permitDelayById(db, id)
    const request = delay && (await permitRequestById(db, delay.requestId))
    if (!delay || !request) return null
    const letters = buildPermitDelayLetters(request, await loadPermitManual(db, request.manualId), delay)
    return buildServiceCounterLetters(
      deps,
      db,
      {...documentContext(request), name: delayTemplate.name, subjectId: id, on},
      letters,
    )
  },
  async requireAuthor(_, db, caller, id) {
    const {requestId} = orNotFound(await permitDelayById(db, id))
    const {record} = await requireEditable(db, caller, requestId)
    const round = (await listPermitDelays(db, [requestId])).findIndex((each) => each.id === id) + 1
    if (round === 0) throw notFound()
    return {record, href: `${permitRequestPath(requestId)}/papers/delay?round=${round}`, stage: 'unsigned'}
  },
  hasSecondLetter: true,
  async recordNumber(tx, deps, id, {letter, secondLetter = null, signedOn}) {
    const request = await permitRequests.lockForUpdate(
      tx,
      orNotFound(await permitDelayById(tx.db, id)).requestId,
      'edit',
      null,
    )
    const delay = orNotFound((await listPermitDelays(tx.db, [request.id])).find((each) => each.id === id))
    const changes = {letter, secondLetter, explainedOn: signedOn}
    await permitDelays.change(tx, delay, changes, 'corrected', {unitId: request.unitId, reason})
    await permitRequests.update(tx, request, {})
    await archiveIssuedDocument(tx, deps, delayTemplate, id, {on: signedOn, reason, isSamePaper: true})
  },
  hasPrivateScan: true,
  unkept: unarchivedDocumentsQuery('permission-delay', 'permissionDelay', 'explainedOn'),
}

export const permitTemplates = {note: noteTemplate, result: resultTemplate, delay: delayTemplate}
