// The print pages of what the audit unit lays before the governor. They are kept once he has decided.

import type {Caller, Deps, Reader} from '#core'
import {
  type ApprovalRequest,
  contentOf,
  decisionsOf,
  isIssuedState,
  letterheadOf,
  memo,
  officeNames,
  postOf,
  unarchivedDecided,
} from '#services/approvals'
import {
  type DocumentBody,
  type DocumentTemplate,
  type Drawn,
  type RequireAuthor,
  rewordedBody,
  type Wording,
} from '#services/documents'
import type {Day} from '#thai'
import {chiefAuditorName} from './chief-auditor.store.ts'

type Content = Pick<ApprovalRequest, 'unitId' | 'title' | 'document' | 'wording'>
type Memorandum = {
  matter: string
  subject: string
  /** Not for a paper that can be recorded after its approval: whoever types it counts as its proposer. */
  namesProposer?: boolean
  back(id: string): string
  /** As it would be proposed today. */
  draw(db: Reader, id: string, today: Day, deps: Deps): Promise<Content | null>
  /** Loads the record for somebody who may propose it. @throws Refusal not-found, forbidden */
  requireProposer(db: Reader, caller: Caller, id: string, deps: Deps): Promise<{unitId: string; isDraft: boolean}>
}

type MemorandumTemplate = DocumentTemplate & {requireAuthor: RequireAuthor}

export const memorandum = ({
  matter,
  subject,
  namesProposer,
  back,
  draw,
  requireProposer,
}: Memorandum): MemorandumTemplate => ({
  name: matter,
  view: 'audit/print',
  async draw(deps, db, id, on) {
    const today = deps.clock.today()
    const approvalRequests = (await decisionsOf(db, subject, id)).filter(
      (approvalRequest) => approvalRequest.matter === matter,
    )
    const proposed = approvalRequests.find(({state}) => (on ? isIssuedState(state) : state === 'open'))
    const content: Content | null = proposed
      ? {...proposed, document: contentOf(proposed)}
      : await draw(db, id, today, deps)
    // a paper that is drawn anew after its decision keeps its day
    const decided = approvalRequests.find(({state, title}) => isIssuedState(state) && title === content?.title)
    const day = (proposed ?? decided)?.proposedOn ?? today
    const signerName = namesProposer && proposed ? proposed.proposedByName : null
    if (!content) return null
    const wording = content.wording && {...content.wording, followsDefault: true}
    return memoToGovernor(deps, db, {...content, wording}, {day, back: back(id), signerName})
  },
  async requireAuthor(deps, db, caller, id) {
    const {unitId, isDraft} = await requireProposer(db, caller, id, deps)
    return {record: {subject, subjectId: id, unitId}, href: `${back(id)}/print`, stage: isDraft ? 'draft' : 'frozen'}
  },
  unkept: unarchivedDecided(matter),
})

/**
 * Returns a report's body in the office's wording, for a record that stores its own copy of what is proposed.
 * @param requestId use the wording with which this request was proposed
 */
export const inOfficeWording = async (
  db: Reader,
  {document, wording}: {document: DocumentBody; wording: Wording},
  subjectId: string,
  requestId?: string,
): Promise<DocumentBody> => (await rewordedBody(db, wording, subjectId, {requestId})) ?? document

type MemoDetails = {day: Day; back: string; letter?: string | null; signerName?: string | null}

/** A memorandum of the audit unit, signed by its head. */
export async function memoToGovernor(
  deps: Deps,
  db: Reader,
  {unitId, title, document, wording}: Content,
  {day, back, letter = null, signerName = null}: MemoDetails,
): Promise<Drawn> {
  const names = await officeNames(deps, db, unitId, day)
  const from = await letterheadOf(deps, db, unitId, day)
  const sheet = memo({title, day, to: postOf('governor', names), from, document, letter})
  signerName ??= await chiefAuditorName(db, unitId, day)
  const model = {...sheet, signer: postOf('unit-head', names), signerName, back}
  return {model, wording, named: [{kind: 'Unit', id: unitId, name: from}]}
}
