// The print templates of the memoranda that the audit unit submits to the governor. A memorandum is archived once the
// governor has decided.

import type {Caller, Deps, Reader} from '#core'
import {
  type ApprovalRequest,
  buildMemorandumModel,
  isSuccessfulDecisionState,
  listRecordDecisions,
  loadLetterhead,
  parseDecisionContent,
  unarchivedApprovalsQuery,
} from '#services/approvals'
import {
  type BuiltDocument,
  type DocumentAuthorGuard,
  type DocumentBlock,
  type DocumentBody,
  type DocumentTemplate,
  loadBodyWithCustomWording,
  toSignatureModel,
  type Wording,
} from '#services/documents'
import {formatOfficePosition, formatSignerNameLine, loadOfficeNames} from '#services/signatures'
import {type Day, isSameName} from '#thai'
import {loadChiefAuditorSigning} from './letter-signing.ts'

type MemorandumContent = Pick<ApprovalRequest, 'unitId' | 'title' | 'document' | 'wording'>
type MemorandumOptions = {
  /** Set if the form at `from-paper` under the record's page records an approval without a request. */
  hasPaperForm?: boolean
  matter: string
  subject: string
  /**
   * If true, the user who submitted the memorandum is printed as its signer. Leave this off for documents that may be
   * entered in Mukda after their approval. Whoever types them in counts as the submitter, and would wrongly appear as
   * the signer.
   */
  namesProposer?: boolean
  back(id: string): string
  /** Marks the passages that some readers of the printed memorandum may not see. Its author sees them all. */
  markRestricted?(blocks: readonly DocumentBlock[]): DocumentBlock[]
  /** Builds the memorandum's content as it would be submitted today. */
  draw(db: Reader, id: string, today: Day, deps: Deps): Promise<MemorandumContent | null>
  /**
   * Loads the record and checks that the caller may submit it.
   * @throws Refusal not-found, forbidden
   */
  requireProposer(db: Reader, caller: Caller, id: string, deps: Deps): Promise<{unitId: string; isDraft: boolean}>
}

type MemorandumTemplate = DocumentTemplate & {requireAuthor: DocumentAuthorGuard}

/** Changes the blocks of a memorandum's body, and those of the required placeholders from which it can be reworded. */
function mapContentBlocks(
  {document, wording, ...rest}: MemorandumContent,
  change: (blocks: readonly DocumentBlock[]) => DocumentBlock[],
): MemorandumContent {
  const required = Object.entries(wording?.required ?? {}).map(([name, value]) => [
    name,
    typeof value === 'string' ? value : change(value),
  ])
  return {
    ...rest,
    document: {...document, blocks: change(document.blocks)},
    wording: wording && {...wording, required: Object.fromEntries(required)},
  }
}

export const defineAuditMemorandum = ({
  matter,
  subject,
  namesProposer,
  hasPaperForm,
  back,
  markRestricted,
  draw,
  requireProposer,
}: MemorandumOptions): MemorandumTemplate => ({
  name: matter,
  view: 'audit/print',
  async draw(deps, db, id, on) {
    const today = deps.clock.today()
    const approvalRequests = (await listRecordDecisions(db, subject, id)).filter(
      (approvalRequest) => approvalRequest.matter === matter,
    )
    const proposed = approvalRequests.find(({state}) => (on ? isSuccessfulDecisionState(state) : state === 'open'))
    const plain: MemorandumContent | null = proposed
      ? {...proposed, document: parseDecisionContent(proposed)}
      : await draw(db, id, today, deps)
    const content = plain && markRestricted ? mapContentBlocks(plain, markRestricted) : plain
    // A memorandum that is regenerated after the decision keeps its original date.
    const decided = approvalRequests.find(
      ({state, title}) => isSuccessfulDecisionState(state) && title === content?.title,
    )
    const day = (proposed ?? decided)?.proposedOn ?? today
    const signerName = namesProposer && proposed ? proposed.proposedByName : null
    if (!content) return null
    const wording = content.wording && {...content.wording, followsDefault: true}
    const memo = await buildMemoToGovernor(deps, db, {...content, wording}, {day, back: back(id), signerName})
    // Whoever submits such a memorandum signs it, so its draft offers no choice of a signer.
    return namesProposer ? {...memo, signing: undefined} : memo
  },
  async requireAuthor(deps, db, caller, id) {
    const {unitId, isDraft} = await requireProposer(db, caller, id, deps)
    return {
      record: {subject, subjectId: id, unitId},
      href: `${back(id)}/print`,
      signatureForm: hasPaperForm ? `${back(id)}/from-paper` : undefined,
      stage: isDraft ? 'draft' : 'frozen',
      may: () => true,
    }
  },
  unkept: unarchivedApprovalsQuery(matter),
})

/**
 * Returns a report's body with the office's edits to the standard text applied. Used by records that store their own
 * copy of the submitted report.
 * @param requestId applies the edits as they were when this approval request was submitted
 */
export const applyOfficeTemplateEdits = async (
  db: Reader,
  {document, wording}: {document: DocumentBody; wording: Wording},
  subjectId: string,
  requestId?: string,
): Promise<DocumentBody> => (await loadBodyWithCustomWording(db, wording, subjectId, {requestId})) ?? document

type MemoDetails = {day: Day; back: string; letter?: string | null; signerName?: string | null}

/** Builds a memorandum to the governor from the head of the audit unit. With `signerName`, nobody else can sign it. */
export async function buildMemoToGovernor(
  deps: Deps,
  db: Reader,
  {unitId, title, document, wording}: MemorandumContent,
  {day, back, letter = null, signerName = null}: MemoDetails,
): Promise<BuiltDocument> {
  const names = await loadOfficeNames(deps, db, unitId, day)
  const from = await loadLetterhead(deps, db, unitId, day)
  const sheet = buildMemorandumModel({title, day, to: formatOfficePosition('governor', names), from, document, letter})
  const signing = await loadChiefAuditorSigning(deps, db, unitId, day)
  const named = [{kind: 'Unit', id: unitId, name: from}]
  if (signerName === null) return {model: {...sheet, ...signing.model, back}, wording, signing, named}
  const signer = signing.signers.find(({name}) => name !== null && isSameName(name, signerName))
  const position = signer?.lines.slice(1) ?? [formatOfficePosition('unit-head', names)]
  const signature = toSignatureModel({name: signerName, lines: [formatSignerNameLine(signerName), ...position]})
  return {model: {...sheet, ...signature, back}, wording, named}
}
