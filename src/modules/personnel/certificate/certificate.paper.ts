// The printed certificate: a draft that HR can reword, and the text that is stored when it is issued.

import {can, type Deps, type Reader} from '#core'
import {forbidden, orNotFound} from '#lib'
import {
  type DocumentSigner,
  type DocumentSigning,
  type DocumentTemplate,
  loadBodyWithCustomWording,
  loadDocumentSigning,
  pickDocumentSigner,
} from '#services/documents'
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
import {
  buildCertificateBody,
  type CertificatePayload,
  certificatePrintPath,
  certificatesPath,
  readCertificatePayload,
} from './certificate.ts'

const blank = '................'

/** The positions whose holders can sign a certificate. */
const offices = ['governor', 'head-of-office', 'unit-head'] as const

type CertificateDeps = Pick<Deps, 'abilityOf' | 'modules' | 'clock'>

/**
 * Loads who may sign an official's certificate. For staff of a group, the head of the group's parent office signs.
 * Nobody signs their own certificate.
 */
export const loadCertificateSigning = async (
  deps: CertificateDeps,
  db: Reader,
  {id, unitId}: Pick<OfficialRow, 'id' | 'unitId'>,
  day?: Day | null,
) =>
  loadDocumentSigning(deps, db, {
    offices,
    unitId: await findOfficeIdOfUnit(db, unitId),
    matter: 'personnel-documents',
    day,
    isBarred: ({officialId}) => officialId === id,
  })

const toParagraphs = ({text, indents}: Pick<CertificatePayload, 'text' | 'indents'>) =>
  text.map((each, at) => ({text: each, indent: indents?.[at] ?? 0}))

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
  const body = (await loadBodyWithCustomWording(db, wording, request.id)) ?? document
  const indents = [
    ...(body.opening ? [0] : []),
    ...body.blocks.map((block) => (block.kind === 'text' && block.indent) || 0),
  ]
  return {text: documentBodyToParagraphs(body), indents, wording}
}

/**
 * Builds a certificate's letterhead, date line and signature. The letterhead is the province's, or that of the unit
 * whose head signs. A draft's date is blank.
 */
export async function buildCertificateHeadAndSignature(
  db: Reader,
  row: OfficialRow,
  signer: DocumentSigner,
  on: Day | null,
) {
  const unit = await findOfficeIdOfUnit(db, row.unitId)
  const signature = signer.lines
  const office =
    signer.office === 'unit-head'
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
  return {
    title: `หนังสือรับรอง ที่ ${number} ${fullName(row)}`,
    crumbs: [],
    back,
    number,
    ...payload,
    paragraphs: payload ? toParagraphs(payload) : [],
  }
}

/**
 * Creates the document template for certificates. `signerId` overrides the signer who was chosen for a draft.
 */
export const certificateTemplate = (signerId?: string): DocumentTemplate => ({
  name: 'certificate',
  view: 'personnel/certificate/print',
  async draw(deps, db, id) {
    const request = await certificateById(db, id)
    if (!request) return null
    const named = [{kind: 'Official', id: request.officialId, name: fullName(request)}]
    const row = orNotFound((await officialsByIds(db, [request.officialId])).get(request.officialId))
    const all = await loadCertificateSigning(deps, db, row, request.issuedOn)
    if (request.issuedOn) return {model: certificateDocument(request, certificatesPath), named, signing: all}
    const requestedSigner = all.signers.find((each) => each.id === signerId)
    const signing: DocumentSigning = requestedSigner ? {...all, signers: [requestedSigner]} : all
    // The letterhead depends on the signer, so the choice is applied here.
    const signer = await pickDocumentSigner(db, {kind: 'certificate', subjectId: id}, signing)
    const frame = await buildCertificateHeadAndSignature(db, row, signer, null)
    const {wording, ...content} = await buildCertificateContent(db, row, request)
    const back = `${certificatesPath}/${id}/issue`
    const model = {
      title: `หนังสือรับรอง ${fullName(row)}`,
      crumbs: [],
      back,
      number: blank,
      ...content,
      paragraphs: toParagraphs(content),
      ...frame,
    }
    return {model, named, wording, signing}
  },
  async requireAuthor(_, db, {ability}, id) {
    const {officialId, unitId, state} = orNotFound(await findVisibleCertificate(db, ability, id))
    if (!can(ability, 'issue', 'Certificate', {id: officialId, unitId})) throw forbidden()
    const record = {subject: 'Certificate', subjectId: id, unitId}
    return {
      record,
      href: certificatePrintPath(id),
      signatureForm: `${certificatesPath}/${id}/issue`,
      stage: state === 'waiting' ? 'draft' : 'frozen',
    }
  },
  // Older certificates need no archiving, because they are shown from the text stored in their record.
  unkept: async () => [],
})
