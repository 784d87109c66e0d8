// The printed certificate: a draft that HR can reword, and the text that is stored when it is issued.
import {can, type Deps, type Reader} from '#core'
import {forbidden, orNotFound} from '#lib'
import {type DocumentSigner, listDocumentSigners} from '#services/approvals'
import {type DocumentTemplate, loadBodyWithCustomWording} from '#services/documents'
import {formatDocumentNumber} from '#services/registers'
import {type Day, formatDay, fullName} from '#thai'
import {loadOfficialDatedRows} from '../official/official-file.store.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {servingElsewhereStatus} from '../official/official-status.ts'
import {findOngoingServiceBreak, listServiceBreaksFromFile} from '../official/tenure/index.ts'
import {officialsByIds} from '../order/order.store.ts'
import {documentBodyToParagraphs} from '../paragraphs.ts'
import {provinceOfUnit} from '../unit/unit.store.ts'
import {findOfficeIdOfUnit, loadUnitLetterheads} from '../unit/unit-directory.ts'
import {type CertificateRow, certificateById, findVisibleCertificate} from './certificate.store.ts'
import {buildCertificateBody, certificatePrintPath, certificatesPath, readCertificatePayload} from './certificate.ts'

const blank = '................'

/** The positions whose holders can sign a certificate. */
const offices = ['governor', 'head-of-office', 'unit-head'] as const

type CertificateDeps = Pick<Deps, 'abilityOf' | 'modules' | 'clock'>

/**
 * Lists the people who may sign a certificate today. For staff of a group, the head of the group's parent office signs.
 */
export async function listCertificateSigners(deps: CertificateDeps, db: Reader, {unitId}: {unitId: string}) {
  return listDocumentSigners(deps, db, {offices, unitId: await findOfficeIdOfUnit(db, unitId), matter: 'certificate'})
}

/** Builds the text that a certificate would have if it were issued now. */
export async function buildCertificateContent(db: Reader, row: OfficialRow, request: CertificateRow) {
  const unit = (await loadUnitLetterheads(db, [row.unitId])).get(row.unitId) ?? ''
  const {status} = await loadOfficialDatedRows(db, row.id)
  const breaks = listServiceBreaksFromFile(row.enteredOn, status)
  const movedOn =
    findOngoingServiceBreak(listServiceBreaksFromFile(row.enteredOn, status, servingElsewhereStatus))?.from ?? null
  const terms = {purpose: request.purpose, withSalary: request.withSalary === 1}
  const {document, wording} = buildCertificateBody(
    await provinceOfUnit(db, row.unitId),
    {row, unit, breaks, movedOn},
    terms,
  )
  return {
    text: documentBodyToParagraphs((await loadBodyWithCustomWording(db, wording, request.id)) ?? document),
    wording,
  }
}

/**
 * Builds a certificate's letterhead, date line and signature. The letterhead is the province's, or that of the unit
 * whose head signs. A draft's date is blank.
 */
export async function buildCertificateHeadAndSignature(
  db: Reader,
  row: OfficialRow,
  signer: DocumentSigner | undefined,
  on: Day | null,
) {
  const unit = await findOfficeIdOfUnit(db, row.unitId)
  const signature = signer?.lines ?? []
  const office =
    signer?.office === 'unit-head'
      ? ((await loadUnitLetterheads(db, [unit])).get(unit) ?? '')
      : (signature.at(-1) ?? '').replace(/^(ผู้ว่าราชการ|หัวหน้า)/, '')
  return {office, givenOn: `ให้ไว้ ณ วันที่ ${on ? formatDay(on, 'th', 'long') : blank}`, signature}
}

export const formatCertificateNumber = ({number, numberYear}: CertificateRow): string | null =>
  number === null ? null : formatDocumentNumber({number, year: numberYear ?? 0})

/** The certificate as it was issued, even if the official's file has changed since. */
export function certificateDocument(row: CertificateRow, back: string) {
  const payload = row.said === null ? null : readCertificatePayload(row.said)
  const number = `${formatCertificateNumber(row) ?? ''}${row.state === 'revoked' ? ' (ยกเลิกแล้ว)' : ''}`
  return {title: `หนังสือรับรอง ที่ ${number} ${fullName(row)}`, crumbs: [], back, number, ...payload}
}

/**
 * Creates the document template for certificates. `signerId` selects a draft's signer, which defaults to the first
 * eligible signer.
 */
export const certificateTemplate = (signerId?: string): DocumentTemplate => ({
  name: 'certificate',
  view: 'personnel/certificate/print',
  async draw(deps, db, id) {
    const request = await certificateById(db, id)
    if (!request) return null
    const named = [{kind: 'Official', id: request.officialId, name: fullName(request)}]
    if (request.issuedOn) return {model: certificateDocument(request, certificatesPath), named}
    const row = orNotFound((await officialsByIds(db, [request.officialId])).get(request.officialId))
    const signers = await listCertificateSigners(deps, db, row)
    const frame = await buildCertificateHeadAndSignature(
      db,
      row,
      signers.find((each) => each.id === signerId) ?? signers[0],
      null,
    )
    const {text, wording} = await buildCertificateContent(db, row, request)
    const back = `${certificatesPath}/${id}/issue`
    const model = {title: `หนังสือรับรอง ${fullName(row)}`, crumbs: [], back, number: blank, text, ...frame}
    return {model, named, wording}
  },
  async requireAuthor(_, db, {ability}, id) {
    const {officialId, unitId, state} = orNotFound(await findVisibleCertificate(db, ability, id))
    if (!can(ability, 'issue', 'Certificate', {id: officialId, unitId})) throw forbidden()
    const record = {subject: 'Certificate', subjectId: id, unitId}
    return {record, href: certificatePrintPath(id), stage: state === 'waiting' ? 'draft' : 'frozen'}
  },
  // Older certificates need no archiving, because they are shown from the text stored in their record.
  unkept: async () => [],
})
