// Determines who was authorised to sign a document. This is checked when a user enters a signature that was made on
// paper.

import {asUntypedDatabase, type TableName} from '#core'
import {
  buildSigningPolicyForOffices,
  type DocumentInterestedParties,
  type PaperEntryTarget,
  type SignerCheckContext,
  type SigningPolicy,
} from '#services/signatures'
import {addYears} from '#thai'
import {type DocumentBody, toDocumentView} from './approval-request.ts'
import {loadApprovalKind} from './decision.ts'
import {findPrintedOrExpectedSigner, type RequestDocument} from './request-document.ts'

/** Returns a memorandum for display, together with the attached document that it submits for signature. */
export const documentWithAttachments = (document: DocumentBody) =>
  toDocumentView({...document, blocks: [...document.blocks, ...(document.attached ?? [])]})

/** Finds the name that the printout of a document bears in the first of its `offices`, for a policy's `findExpectedName`. */
export async function findExpectedSignerName(
  context: SignerCheckContext,
  {unitId, offices = ['governor'], matter, subjectId, day}: Omit<RequestDocument, 'unitId'> & {unitId: string | null},
) {
  if (!unitId) return null
  const document = {offices: offices.slice(0, 1), unitId, matter, subjectId, day}
  return (await findPrintedOrExpectedSigner(context, context.db, document)).name
}

/**
 * Returns a function that loads who may sign a paper document of the type `matter`. These are the final approvers of
 * that type's approval routes. Pass the function as the `power` option of a handler that records paper signatures.
 */
export const createApprovalSigningPolicyLoader =
  (matter: string) =>
  async (typing: SignerCheckContext, {subjectId, unitId}: PaperEntryTarget): Promise<SigningPolicy> => {
    const kind = await loadApprovalKind(typing.modules, matter)
    const offices = kind.routes.flatMap(({steps}) => steps.at(-1)?.office ?? [])
    const drawn = await kind.draw(typing.db, subjectId, undefined, true)
    const query = {
      offices: [...new Set(offices)],
      matter,
      unitId: drawn?.unitId ?? unitId,
      amount: drawn?.amount ?? null,
    }
    return {
      ...buildSigningPolicyForOffices(typing, query),
      findExpectedName: (day) => findExpectedSignerName(typing, {...query, subjectId, day}),
      ...(drawn && {document: documentWithAttachments(drawn.document), ...(await kind.stake?.(typing, subjectId))}),
    }
  }

/**
 * Decides whether a user has a conflict of interest when entering a signed document that releases a unit from a duty.
 * Everyone has one, except users who work only in the governor's front office. A conflict means that a second person
 * must verify the entry.
 */
export const assessDutyWaiverConflictOfInterest = async ({
  actor: {grants},
}: SignerCheckContext): Promise<DocumentInterestedParties> => ({
  isOwnMatter: grants.length === 0 || grants.some(({role}) => role !== 'front-office'),
})

/**
 * Decides whether a unit has a conflict of interest when it records that its own plan was approved on paper. There is
 * none for the plan's first approval. There is one for an amendment, or for an approval entered again after a
 * withdrawal, because either could reduce the unit's duties.
 */
export const assessPlanApprovalConflictOfInterest = async (
  typing: SignerCheckContext,
  plan: Plan,
  isAmendment: boolean,
): Promise<DocumentInterestedParties> =>
  isAmendment || (await hadSignatureWithdrawn(typing, plan)) ? assessDutyWaiverConflictOfInterest(typing) : {}

type Plan = {subject: string; table: TableName; id: string}

/**
 * Whether a paper signature on this plan was entered and later withdrawn. A signature withdrawn in the past year from a
 * plan that has since been deleted also counts, because this plan may be its replacement.
 */
async function hadSignatureWithdrawn({db, clock}: SignerCheckContext, {subject, table, id}: Plan): Promise<boolean> {
  const withdrawn = await db
    .selectFrom('signature as entry')
    .leftJoin('decision', 'decision.id', 'entry.subjectId')
    .select(({fn}) => ['withdrawnOn', fn.coalesce('decision.subjectId', 'entry.subjectId').as('planId')])
    .where((where) => where('entry.subject', '=', subject).or('decision.subject', '=', subject))
    .where('signer', 'is not', null)
    .where('withdrawnOn', 'is not', null)
    .execute()
  const existing = await asUntypedDatabase(db)
    .selectFrom(table as 'any')
    .select('id')
    .execute()
  const since = addYears(clock.today(), -1)
  return withdrawn.some(
    ({planId, withdrawnOn}) =>
      planId === id || ((withdrawnOn ?? '') >= since && !existing.some((row) => row.id === planId)),
  )
}
