// The printed request: the memorandum, what is proposed, and the slip for handwritten signatures with a link back to
// the record.
//
// The slip's steps stand side by side, so that a short slip shares the memorandum's page. A slip is never split, and
// repeats the request's subject because it may start on a new page.

import {buildQrCodeDataUrl, readSignatureLines} from '#services/documents'
import {formatOfficePosition, type SignatureBlockUnitNames, type Signer} from '#services/signatures'
import {formatDay} from '#thai'
import {type DocumentBlock, type DocumentBody, linesToBlocks, toBlockViews, toDocumentView} from './approval-request.ts'
import {decisionPath, listLatestApprovalSteps, parseDecisionContent, parseNamesAtSubmission} from './decision.ts'
import {buildExpectedSignature} from './request-signer.ts'
import {findSigningSnapshot} from './signed-snapshot.ts'
import type {DecisionStepTable, DecisionTable} from './tables.ts'

const outcomeLabels = {
  agree: 'เห็นชอบ',
  disagree: 'ไม่เห็นชอบ',
  sign: 'ลงนาม',
  decline: 'ไม่ลงนาม',
  approve: 'อนุมัติ',
  reject: 'ไม่อนุมัติ',
  note: 'ทราบ',
  order: 'สั่งการตามที่เสนอ',
  return: 'ให้นำกลับไปแก้ไข',
} as const

const choices = {
  opinion: ['เห็นชอบ', 'ไม่เห็นชอบ', 'ให้นำกลับไปแก้ไข'],
  signature: ['ลงนาม', 'ไม่ลงนาม', 'ให้นำกลับไปแก้ไข'],
  decision: ['อนุมัติ', 'ไม่อนุมัติ', 'ให้นำกลับไปแก้ไข'],
  information: ['ทราบ', 'ให้นำกลับไปแก้ไข'],
  orders: ['ทราบ และสั่งการตามที่เสนอ', 'ทราบ', 'ให้นำกลับไปแก้ไข'],
}

type PrintPageData = {
  decision: DecisionTable
  steps: readonly DecisionStepTable[]
  /** Who may sign, by the id of the step. The expected signer comes first. */
  signers: ReadonlyMap<string, Signer[]>
  names: SignatureBlockUnitNames
  from: string
  origin: string
  letter: string | null
  datedOn: string
  isChangedBySigner: boolean
  warnings: string[]
  particulars: DocumentBlock[]
  /** Adapts the request's text to the lines under its signatures. */
  nameSigners(text: DocumentBody, signatures: string[][]): Promise<DocumentBody> | undefined
}

export async function requestPrintPage({
  decision,
  steps,
  signers,
  names,
  from,
  origin,
  letter,
  datedOn,
  isChangedBySigner,
  warnings,
  particulars,
  nameSigners,
}: PrintPageData) {
  const route = listLatestApprovalSteps(steps).filter(({state}) => state !== 'dropped' && state !== 'passed-over')
  const slip = route.map((step) => buildSlipEntry(step, names, signers.get(step.id)?.[0]))
  const submitted = parseDecisionContent(decision)
  const content =
    (await nameSigners(
      submitted,
      slip.map(({lines}) => lines),
    )) ?? submitted
  const last = route.at(-1)
  const frozen = parseNamesAtSubmission(decision)
  return {
    ...buildMemorandumModel({
      title: decision.title,
      day: datedOn,
      to: last ? formatOfficePosition(last.office, names) : '',
      from: frozen?.proposerUnit || from,
      letter,
      document: withNote({...content, blocks: [...particulars, ...content.blocks]}, decision.note),
    }),
    attached: toBlockViews(parseDecisionContent(decision).attached ?? []),
    back: decisionPath(decision.id),
    signer: decision.proposedByName,
    signerPost: frozen?.proposerPost || 'ผู้เสนอ',
    covers: frozen?.covers ?? null,
    isChangedBySigner,
    warnings,
    // Use a different heading for the warnings if the request was signed on paper. Mukda knows only the warnings at the
    // time when the signature was entered, which may differ from those on the printout that the signer saw.
    warningsTitle: decision.state !== 'open' && last?.onPaper ? 'ข้อควรทราบขณะบันทึกผลการลงนาม' : 'ข้อควรทราบก่อนลงนาม',
    // An approval request decided in an older Mukda version has no stored snapshot, so it is reprinted in that
    // version's layout. That layout omits two labels: the subject line on the signature slip, and the line that follows
    // a quoted draft.
    hasPartLabels: decision.state === 'open' || Boolean(frozen?.signedSnapshot),
    hasCompactSlip: decision.state === 'open' || Boolean(findSigningSnapshot(decision)?.hasCompactSlip),
    slip,
    reference: {
      draftCode: frozen?.draftCode ?? null,
      hash: decision.contentHash.slice(0, 16),
      since: formatDay(decision.proposedOn, 'th', 'long'),
      qr: buildQrCodeDataUrl(`${origin}${decisionPath(decision.id)}`),
    },
  }
}

/**
 * Inserts the submitter's note before the document's closing request and its heading. An approver who signs on paper
 * would not otherwise see the note.
 */
function withNote(document: DocumentBody, note: string | null): DocumentBody {
  const {blocks} = document
  const at = blocks.at(-1)?.kind === 'heading' ? blocks.length - 1 : blocks.length
  return {...document, blocks: blocks.toSpliced(at, 0, ...linesToBlocks(note && `ความเห็นของผู้เสนอ: ${note}`))}
}

/**
 * The content of a memorandum. Until the registry number `letter` is known, it is left blank to be written in by hand.
 */
type Memo = {title: string; day: string; to: string; from: string; document: DocumentBody; letter?: string | null}

/** Builds the view model of an official memorandum (บันทึกข้อความ). `from` is the letterhead of the sending unit. */
export const buildMemorandumModel = ({title, day, to, from, document, letter = null}: Memo) => ({
  title,
  crumbs: [],
  letter,
  from,
  date: formatDay(day, 'th', 'long'),
  to,
  document: toDocumentView(document),
})

function buildSlipEntry(step: DecisionStepTable, names: SignatureBlockUnitNames, signer?: Signer) {
  const signed = step.state === 'done'
  return {
    post: formatOfficePosition(step.office, names),
    choices: signed ? [] : choices[step.kind],
    outcome: step.outcome ? outcomeLabels[step.outcome] : null,
    words: step.words,
    lines: signed && step.signature ? readSignatureLines(step.signature) : buildExpectedSignature(step, signer, names),
    when: step.signedOn ? formatDay(step.signedOn, 'th', 'long') : null,
    how: signed ? (step.onPaper === 1 ? 'ลงนามบนกระดาษ' : 'ลงนามในระบบ') : null,
  }
}
