// Finds the approval that is printed on an approved plan or report.
import type {Module, Reader} from '#core'
import {type DocumentApproval, listDocumentEditions, readSignatureLines} from '#services/documents'
import {listDecisionSteps, listRecordDecisions} from './decision.store.ts'
import {isSuccessfulDecisionState, loadApprovalKinds} from './decision.ts'
import type {DecisionTable} from './tables.ts'

const outcomes: Partial<Record<DecisionTable['state'], string>> = {
  approved: 'อนุมัติ',
  noted: 'ทราบ',
  ordered: 'ทราบ และสั่งการตามที่เสนอ',
}

/** Reads the final signature of a request. Returns null unless the request is approved, noted or ordered. */
export async function findRequestApproval(db: Reader, request: DecisionTable | undefined) {
  const outcome = request && outcomes[request.state]
  if (!outcome) return null
  const {signature, signedOn} = (await listDecisionSteps(db, request.id)).findLast(({state}) => state === 'done') ?? {}
  return signature && signedOn ? {outcome, lines: readSignatureLines(signature), signedOn} : null
}

/**
 * An edition belongs to the last request that was submitted before it was archived. If that request's approval was
 * withdrawn, a later request may have approved the same text, for which no further edition is archived.
 */
export const listEditionApprovals: NonNullable<Module['editionApprovals']> = async ({db, modules}, name, subjectId) => {
  const approvals = new Map<string, DocumentApproval>()
  const [matter, kind] = [...(await loadApprovalKinds(modules))].find(([, each]) => each.printed?.name === name) ?? []
  if (!kind) return approvals
  const requests = (await listRecordDecisions(db, kind.subject, subjectId)).filter((each) => each.matter === matter)
  const approved = requests.filter(({state}) => isSuccessfulDecisionState(state))
  const editions = await listDocumentEditions(db, name, subjectId)
  // An edition that was archived after an upgrade has the last approved text, whatever was pending at that time.
  const ownIds = editions.map(
    ({id, afterwards}) => (afterwards ? approved : requests).find((request) => request.id < id)?.id ?? '',
  )
  for (const [at, edition] of editions.entries()) {
    const ownId = ownIds[at] ?? ''
    const nextId = ownIds.find((id) => id > ownId)
    const request = approved.findLast(({id}) => id >= ownId && (nextId === undefined || id < nextId))
    const approval = await findRequestApproval(db, request)
    if (approval) approvals.set(edition.id, approval)
  }
  return approvals
}
