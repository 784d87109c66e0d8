// The printed performance agreement (คำรับรองการปฏิบัติราชการ), with its indicators on a landscape page. Official
// documents are always in Thai.

import {type Deps, type Reader, translator} from '#core'
import {readJson} from '#lib'
import {loadUnitDirectoryOnDate} from '#modules/personnel'
import {
  buildBodyAsSubmitted,
  decisionById,
  findExpectedSigner,
  findOpenDecision,
  findPendingSigner,
  listPartySignatures,
  parseNamesAtSubmission,
  type RequestDocument,
} from '#services/approvals'
import {
  blockToPlainLines,
  type DocumentBody,
  type DocumentTemplate,
  loadBodyWithCustomWording,
  toDocumentView,
  unarchivedDocumentsQuery,
} from '#services/documents'
import {type Day, formatDay, isSameName} from '#thai'
import {
  agreementDocumentType,
  agreementPath,
  agreementSubject,
  getAgreementSigners,
  hasExternalReceivingParty,
} from '../agreement/agreement.ts'
import {listAgreementChanges} from '../agreement/change.store.ts'
import {buildAgreementClauses, requireAgreementAuthor} from '../agreement/clauses.ts'
import {formatIndicatorNumber, formatWeight, scoreUnitsPerPoint} from '../decimal.ts'
import {getFrameworkVersion} from '../framework/framework.ts'
import {describeIndicatorMeasurement} from '../indicator/measurement.ts'
import {levelPointsByScale} from '../indicator/score.ts'
import type {AgreementTable, IndicatorTable} from '../tables.ts'
import {findAgreementPaperSigner, loadAgreementWithIndicators} from './paper.store.ts'

export const translateToThai = translator('th')
export const formatAgreementDate = (day: Day): string => formatDay(day, 'th', 'long')

const buildSignatureBlock = (name: string, post: string, as: string, signedOn: Day | null) => ({
  name,
  post,
  as,
  signed: signedOn === null ? 'วันที่ ........................................' : `วันที่ ${formatAgreementDate(signedOn)}`,
})

/**
 * Returns an agreement with the names, positions and dates of the actual signatures on its latest version. The signers
 * may differ from the parties that the draft named.
 */
async function withActualSigners(db: Reader, agreement: AgreementTable): Promise<AgreementTable> {
  const change = (await listAgreementChanges(db, agreement.id)).find(({state}) => state === 'signed')
  const signed = {
    ...agreement,
    ...(change && {
      receiverName: (await findAgreementPaperSigner(db, agreement.id, change.id)) ?? agreement.receiverName,
      makerSignedOn: change.makerSignedOn,
      receiverSignedOn: change.signedOn,
    }),
  }
  const {decisionId} = change ?? agreement
  const signers = getAgreementSigners(agreement, decisionId ? await listPartySignatures(db, decisionId) : [])
  for (const party of ['maker', 'receiver'] as const) {
    const signer = signers[party]
    if (!signer || !signed[`${party}SignedOn`]) continue
    // If the named party signed in person, keep the position title that was entered in the agreement.
    if (!change && !signer.isStandIn && isSameName(signer.name, agreement[`${party}Name`])) continue
    signed[`${party}Name`] = signer.name
    signed[`${party}Post`] = signer.post
  }
  return signed
}

/** Describes an agreement for the choice of its signer. Returns null if the printout offers no choice. */
export function describeAgreementToSign(agreement: AgreementTable): RequestDocument | null {
  const {id, state, unitId, framework, fiscalYear} = agreement
  const isGovernorsDraft = state === 'draft' && getFrameworkVersion(framework, fiscalYear).receiver.side !== 'head'
  return state === 'proposed' || isGovernorsDraft ? {matter: agreementDocumentType, subjectId: id, unitId} : null
}

/**
 * Returns an unsigned agreement with the person who is expected to sign last on a party's behalf.
 * @param findSigner finds that person, by default for the next printout
 */
export async function withExpectedStandIn(
  deps: Deps,
  db: Reader,
  agreement: AgreementTable,
  findSigner = findExpectedSigner,
): Promise<AgreementTable> {
  const toSign = describeAgreementToSign(agreement)
  const signer = toSign && (await (agreement.state === 'draft' ? findSigner : findPendingSigner)(deps, db, toSign))
  if (!signer?.name || signer.capacity === 'holder') return agreement
  const party = hasExternalReceivingParty(agreement) ? 'maker' : 'receiver'
  return {...agreement, [`${party}Name`]: signer.name, [`${party}Post`]: signer.lines.slice(1).join(' ')}
}

/**
 * Returns the ID of the approval request that stores the agreement's text as it was submitted, or null for a draft.
 * Later amendments to the indicators do not change that text.
 */
async function freezingRequestId(db: Reader, {id, state, decisionId}: AgreementTable) {
  if (state === 'draft') return null
  return state === 'proposed' ? (await findOpenDecision(db, agreementSubject, id))?.id : decisionId
}

export const agreementDocumentTemplate: DocumentTemplate = {
  name: 'performance-agreement',
  view: 'performance/paper/agreement',
  async draw(deps, db, id, on) {
    const found = await loadAgreementWithIndicators(db, id)
    if (!found) return null
    const {officialId, unitId, makerName} = found.agreement
    const name = (await loadUnitDirectoryOnDate(db, on)).get(unitId)?.label ?? makerName
    const signed = await withExpectedStandIn(deps, db, await withActualSigners(db, found.agreement))
    const requestId = await freezingRequestId(db, signed)
    const request = requestId ? await decisionById(db, requestId) : undefined
    const {document, wording} = buildBodyAsSubmitted(
      buildAgreementClauses(signed, []),
      request && parseNamesAtSubmission(request),
    )
    const body = (await loadBodyWithCustomWording(db, wording, id, {requestId})) ?? document
    return {
      model: agreementDocument(signed, found.indicators, officialId === null ? name : makerName, body),
      wording: signed.state === 'draft' ? wording : undefined,
      named: officialId === null ? [{kind: 'Unit', id: unitId, name}] : [],
    }
  },
  requireAuthor: requireAgreementAuthor,
  unkept: unarchivedDocumentsQuery('performance-agreement', 'agreement', 'signedOn'),
}

function agreementDocument(
  agreement: AgreementTable,
  indicators: readonly IndicatorTable[],
  unit: string,
  body: DocumentBody,
) {
  const {fiscalYear, makerName, makerPost, receiverName, receiverPost, scale, edition} = agreement
  const paragraphs = [body.opening, ...body.blocks.flatMap(blockToPlainLines), body.closing].filter(Boolean)
  return {
    title: `คำรับรองการปฏิบัติราชการ ${unit} ปีงบประมาณ พ.ศ. ${fiscalYear}`,
    crumbs: [],
    back: agreementPath(agreement.id),
    unit,
    year: fiscalYear,
    edition: edition > 1 ? `ฉบับแก้ไขครั้งที่ ${edition - 1}` : null,
    document: toDocumentView(body),
    clauses: paragraphs.map((paragraph) => paragraph.replace(/^\d+\. /, '')),
    sides: [
      buildSignatureBlock(receiverName, receiverPost, 'ผู้รับคำรับรอง', agreement.receiverSignedOn),
      buildSignatureBlock(makerName, makerPost, 'ผู้ทำคำรับรอง', agreement.makerSignedOn),
    ],
    levels: levelPointsByScale[scale].map((points) => String(points / scoreUnitsPerPoint)),
    items: indicators.map((indicator) => annexRow(indicator, levelPointsByScale[scale].length)),
    measurements: indicators.flatMap((row) =>
      describeIndicatorMeasurement(row, translateToThai).map((line) => `ตัวชี้วัดที่ ${row.number}: ${line}`),
    ),
    total: formatWeight(indicators.reduce((sum, {weight}) => sum + weight, 0)),
  }
}

/**
 * Builds an indicator's row in the annex. A yes-or-no indicator earns only the lowest or the highest score, so the
 * levels between are blank.
 */
function annexRow({number, name, measure, weight, direction, targets, dataSource}: IndicatorTable, levels: number) {
  const values = readJson(targets)
  const at = (level: number): string => {
    if (direction !== 'yes-no') return values[level] === undefined ? '-' : formatIndicatorNumber(values[level])
    return level === 0 ? translateToThai('layout.no') : level === levels - 1 ? translateToThai('layout.yes') : '-'
  }
  return {
    place: number,
    name,
    measure,
    weight: formatWeight(weight),
    targets: Array.from({length: levels}, (_, level) => at(level)),
    dataSource: dataSource ?? '-',
  }
}
