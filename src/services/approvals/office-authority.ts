// Determines who was authorised to sign a document. This is checked when a user enters a signature that was made on
// paper.

import {asUntypedDatabase, type Office, type TableName, translator} from '#core'
import type {
  AuthorisedSigner,
  DocumentInterestedParties,
  PaperEntryTarget,
  SignerCheckContext,
  SigningPolicy,
} from '#services/from-paper'
import {addYears} from '#thai'
import {type DocumentBody, toDocumentView} from './approval-request.ts'
import {loadApprovalKind} from './decision.ts'
import {listEligibleSigners} from './paper-signers.ts'
import {findPrintedOrExpectedSigner} from './request-document.ts'
import {formatMandatePosition} from './signature.ts'
import type {AffectedUnitIds} from './signing-authority.ts'

/**
 * Describes a document whose authorised signers are wanted. A delegate counts as authorised only if the delegation
 * covers the document type (`matter`), the `amount` and the `concernedUnits`.
 */
type AuthorityQuery = {
  offices: readonly Office[]
  unitId: string | null
  matter: string
  amount?: number | null
  concernedUnits?: AffectedUnitIds
  /** The record, if the document is signed through an approval request of the type `matter`. */
  subjectId?: string
}

/**
 * Builds the policy on who may sign for a unit in one of the given `offices`, such as governor or unit head. A person
 * qualifies through their position, an account role, an acting order or a delegation.
 */
export const buildSigningPolicyForOffices = (
  typing: SignerCheckContext,
  {offices, unitId, matter, amount = null, concernedUnits, subjectId}: AuthorityQuery,
): SigningPolicy => ({
  agencyId: (offices.includes('unit-head') && unitId) || undefined,
  async holders(day) {
    const found: AuthorisedSigner[] = []
    for (const office of new Set(offices)) {
      const step = {office, unitId: unitId ?? '', matter, amount, concernedUnits, proposedBy: null}
      for (const holder of await listEligibleSigners(typing, typing.db, step, day)) {
        const post = holder.mandate
          ? formatMandatePosition(holder.mandate)
          : translator('th')(`decision.office.${office}`)
        found.push({...holder, office, post})
      }
    }
    return found
  },
  async findExpectedName(day) {
    const [office] = offices
    if (subjectId === undefined || !office || !unitId) return null
    const document = {offices: [office], unitId, matter, subjectId, day} as const
    return (await findPrintedOrExpectedSigner(typing, typing.db, document)).name
  },
})

/**
 * Builds the signing policy for a document that a unit's head normally signs. The holders of the higher positions in
 * `above` may also sign it.
 */
export async function loadUnitHeadSigningPolicy(
  typing: SignerCheckContext,
  unitId: string,
  matter: string,
  above: Office[] = [],
): Promise<SigningPolicy> {
  const unit = await typing.db
    .selectFrom('unit')
    .leftJoin('unit as parent', 'parent.id', 'unit.parentId')
    .select(['unit.kind', 'parent.kind as parentKind'])
    .where('unit.id', '=', unitId)
    .executeTakeFirst()
  const offices: Office[] = unit?.kind === 'province' ? ['governor'] : ['unit-head']
  if ([unit?.kind, unit?.parentKind].includes('provincial-office')) offices.push('head-of-office')
  return buildSigningPolicyForOffices(typing, {offices: [...offices, ...above], unitId, matter})
}

/** Returns a memorandum for display, together with the attached document that it submits for signature. */
export const documentWithAttachments = (document: DocumentBody) =>
  toDocumentView({...document, blocks: [...document.blocks, ...(document.attached ?? [])]})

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
    return {
      ...buildSigningPolicyForOffices(typing, {
        offices,
        matter,
        subjectId,
        unitId: drawn?.unitId ?? unitId,
        amount: drawn?.amount ?? null,
      }),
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
    .selectFrom('paperRecord as entry')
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
