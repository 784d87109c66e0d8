// The editable wording of a docket step's document, and of the covering memorandum with which an order is submitted.

import {headingBlock, textBlock} from '#services/approvals'
import {buildBodyFromStandardWording, type DocumentBlock, type Wording} from '#services/documents'
import {cleanText} from '#thai'
import type {Dossier} from '../docket/dossier.ts'
import type {DocketStepTable} from '../docket/tables.ts'
import {readStepDocument, type StepDocument} from './step.ts'

/** The key that identifies an order's covering memorandum in the editor for document wording. */
export const coveringMemoWordingKey = 'docket-memo'

/**
 * Builds the body of a step's document in Mukda's default wording. Documents with the same `name` share one
 * office-defined default.
 */
export function buildStepDocumentBody({docket}: Dossier, name: string, parts: Omit<Wording, 'kind' | 'unitId'>) {
  const {document, wording} = buildBodyFromStandardWording({kind: `docket.${name}`, unitId: docket.unitId, ...parts})
  return {...document, wording}
}

export const parseStoredStepDocument = ({paper}: Pick<DocketStepTable, 'paper'>): StepDocument | null =>
  paper === null ? null : readStepDocument(paper)

export const collectTexts = (part: unknown): string[] =>
  typeof part === 'object' ? Object.values(part ?? {}).flatMap(collectTexts) : [cleanText(String(part))]

/** Lists the texts that a step's document prints. */
export const collectDocumentTexts = (document: StepDocument | null): string[] =>
  collectTexts({...document, forSigner: null, wording: null, urgency: null})

const extractAuthorityClause = (block: DocumentBlock) =>
  block.kind === 'text' ? /^อาศัยอำนาจ(.*?)( ผู้ว่าราชการจังหวัด| จึง|$)/s.exec(block.text)?.[1] : undefined

/**
 * Builds an order's covering memorandum from the order's own text, which states the facts first and the legal authority
 * afterwards.
 */
export function buildOrderCoveringMemo(kind: DocketStepTable['kind'], unitId: string, order: StepDocument) {
  const {title, opening, blocks, closing, forSigner} = order
  const whole = [...(opening ? [textBlock(opening)] : []), ...blocks, ...(closing ? [textBlock(closing)] : [])]
  const law = whole.map(extractAuthorityClause).find(Boolean)
  const note = forSigner ? {ข้อพิจารณา: forSigner} : null
  // Decide how to present the note for the signer. For an amendment or revocation, the note is the submitting officer's
  // opinion. For any other order, it quotes a sub-commission's resolution, which the signer must follow.
  const isOpinion = kind === 'amended' || kind === 'revoked'
  const {document, wording} = buildBodyFromStandardWording({
    kind: `docket.${kind}.${note ? 'noted-memo' : 'memo'}`,
    unitId,
    shipped: `
      ขอเสนอคำสั่ง เรื่อง {ชื่อคำสั่ง} เพื่อโปรดพิจารณา ดังนี้
      # 1. ข้อเท็จจริง
      {ข้อเท็จจริง}
      # 2. ข้อกฎหมาย
      {ข้อกฎหมาย}
      # 3. ข้อพิจารณา
      ${note ? '{ข้อพิจารณา}' : 'จากข้อเท็จจริงและข้อกฎหมายข้างต้น เห็นควรมีคำสั่ง เรื่อง {ชื่อคำสั่ง}'}
      # 4. ข้อเสนอ
      จึงเรียนมาเพื่อโปรดพิจารณา หากเห็นชอบโปรดลงนามในคำสั่งที่แนบมาพร้อมนี้`,
    required: {ชื่อคำสั่ง: title, ...(!isOpinion && note)},
    optional: {
      ข้อเท็จจริง: whole.slice(0, Math.max(whole.findIndex(extractAuthorityClause), 1)),
      ข้อกฎหมาย: law ? `การออกคำสั่งนี้อาศัยอำนาจ${law}` : 'ตามที่ระบุในคำสั่งที่แนบ',
      ...(isOpinion && note),
    },
  })
  return {document: {...document, attached: [headingBlock('คำสั่งที่เสนอให้ลงนาม'), ...whole]}, wording}
}
