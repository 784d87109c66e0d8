// The print pages of what the audit unit lays before the governor. They are kept once he has decided.

import type {Deps, Reader} from '#core'
import {formerOfficialNames} from '#modules/personnel'
import {grantsHeldOn} from '#services/accounts'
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
import type {DocumentTemplate, Drawn} from '#services/documents'
import type {Day} from '#thai'

type Content = Pick<ApprovalRequest, 'unitId' | 'title' | 'document'>
type Memorandum = {
  matter: string
  subject: string
  /** Not for a paper that can be recorded after its approval: whoever types it counts as its proposer. */
  namesProposer?: boolean
  back(id: string): string
  /** As it would be proposed today. */
  draw(db: Reader, id: string, today: Day, deps: Deps): Promise<Content | null>
}

export const memorandum = ({matter, subject, namesProposer, back, draw}: Memorandum): DocumentTemplate => ({
  name: matter,
  view: 'audit/print',
  async draw(deps, db, id, on) {
    const today = deps.clock.today()
    const approvalRequests = (await decisionsOf(db, subject, id)).filter(
      (approvalRequest) => approvalRequest.matter === matter,
    )
    const proposed = approvalRequests.find(({state}) => (on ? isIssuedState(state) : state === 'open'))
    const content = proposed ? {...proposed, document: contentOf(proposed)} : await draw(db, id, today, deps)
    // a paper that is drawn anew after its decision keeps its day
    const decided = approvalRequests.find(({state, title}) => isIssuedState(state) && title === content?.title)
    const day = (proposed ?? decided)?.proposedOn ?? today
    const signerName = namesProposer && proposed ? proposed.proposedByName : null
    return content && memoToGovernor(deps, db, content, {day, back: back(id), signerName})
  },
  unkept: unarchivedDecided(matter),
})

/** The name to print above the post of the unit's head. Among several nobody is guessed. */
export async function chiefAuditorName(db: Reader, day: Day): Promise<string | null> {
  const [chief, ...others] = await grantsHeldOn(db, 'chief-auditor', day)
  if (!chief || others.some(({accountId}) => accountId !== chief.accountId)) return null
  const [former] = chief.officialId ? (await formerOfficialNames(db, [chief.officialId], day)).values() : []
  return former ?? chief.name
}

type MemoDetails = {day: Day; back: string; letter?: string | null; signerName?: string | null}

/** A memorandum of the audit unit, signed by its head. */
export async function memoToGovernor(
  deps: Deps,
  db: Reader,
  {unitId, title, document}: Content,
  {day, back, letter = null, signerName = null}: MemoDetails,
): Promise<Drawn> {
  const names = await officeNames(deps, db, unitId, day)
  const from = await letterheadOf(deps, db, unitId, day)
  const sheet = memo({title, day, to: postOf('governor', names), from, document, letter})
  signerName ??= await chiefAuditorName(db, day)
  const model = {...sheet, signer: postOf('unit-head', names), signerName, back}
  return {model, named: [{kind: 'Unit', id: unitId, name: from}]}
}
