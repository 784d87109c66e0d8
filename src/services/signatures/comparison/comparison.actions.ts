// Some forms that record a signed paper document take effect only after a second person has compared them with the
// scan. Such a form is first run to validate it, then rolled back, and its input is stored. When the second person
// confirms it, the input is submitted again as the original user. Every check therefore runs twice, and no module needs
// a status for 'signed, but not yet verified'.

import {hash} from 'node:crypto'
import {
  type Actor,
  type Caller,
  type Deps,
  hasRole,
  type Listener,
  type Module,
  type Tx,
  transact,
  type Writer,
} from '#core'
import {conflict, forbidden, pluckIds, Refusal} from '#lib'
import {findAccountActor} from '#services/accounts'
import {deleteFiles, filesOfRecord, readFilesAsUploads, storeFile} from '#services/files'
import type {Day} from '#thai'
import {type Ctx, getCallerWithSubmissionId, redirectAfterChange, replayFormSubmission, type Upload} from '#web'
import type {PersonIdentity} from '../signer/policy.ts'
import {filterVisibleComparisons, listPendingComparisons, loadFormAwaitingComparison} from './comparison.store.ts'
import {
  type ComparisonTable,
  comparisonPath,
  comparisonSubject,
  type ExcludedScanVerifiers,
  type FormAwaitingVerification,
  fallbackScanVerifierRole,
  paperComparisonRows,
  sameUnitRoleGroups,
  type UnverifiedPaperSignature,
} from './comparison.ts'
import {upgradeStoredForm, withoutStoredScans} from './stored-form.ts'

type EntryToCompare = Pick<ComparisonTable, 'act' | 'label' | 'subject' | 'subjectId' | 'unitId' | 'href'> & {
  isSecret: boolean
  concerned: readonly PersonIdentity[]
  claim: UnverifiedPaperSignature
}

const entriesToCompare = new WeakMap<Writer, EntryToCompare[]>()

/**
 * The scan comparisons that are being confirmed right now. `confirmScanComparison` resubmits a stored form with a new actor
 * object for the user who entered the form, and that object is the key. The user's ordinary requests have other actor
 * objects, so they are never mistaken for a confirmation.
 */
const confirmations = new WeakMap<Actor, {id: string; name: string; recordedOn: Day}>()

/**
 * Returns the date on which the form was entered: today or, while a second person is confirming it, the date of its
 * first submission.
 */
export const getFormEntryDate = (tx: Tx): Day => confirmations.get(tx.actor)?.recordedOn ?? tx.today

/**
 * Some forms take effect only after a second user has checked them against the scanned document. Returns that user's
 * name if this transaction is such a confirmation, and otherwise null.
 */
export const getScanVerifierName = (tx: Tx): string | null => confirmations.get(tx.actor)?.name ?? null

/**
 * Marks the transaction as one that cannot commit until a second person has compared the entered data with the scanned
 * document.
 * @returns the second person's name if the form is being confirmed now, and otherwise null
 */
export function requireScanComparison(tx: Tx, matter: EntryToCompare): string | null {
  entriesToCompare.set(tx.db, [...(entriesToCompare.get(tx.db) ?? []), matter])
  return getScanVerifierName(tx)
}

/**
 * Rejects a correction while a form for the same action on the same record still waits for a second person to compare
 * it with its scan. The correction would make the waiting form out of date.
 * @throws Refusal conflict, with a link to the waiting form if the caller may open it
 */
export async function assertNoPendingComparison(
  deps: Deps,
  caller: Caller,
  {act, subjectId}: Pick<ComparisonTable, 'act' | 'subjectId'>,
) {
  const waiting = await listPendingComparisons(deps.db, {act, subjectId})
  if (waiting.length === 0 || confirmations.has(caller.actor)) return
  const [readable] = await filterVisibleComparisons(deps, caller, waiting)
  const remedy = readable && {label: 'paperComparison.openWaiting', href: comparisonPath(readable.id)}
  throw conflict('paperComparison.problem.anotherWaits', {remedy})
}

class NotCompared extends Error {
  readonly matters: EntryToCompare[]
  constructor(matters: EntryToCompare[]) {
    super('a signature on an own matter needs a second person')
    this.matters = matters
  }
}

/**
 * Hashes the signature details that the user entered, to detect whether they change before a second person confirms
 * them. The `unverified` flag is left out, because the signer's name may be verified in the meantime although the
 * entered data is unchanged.
 */
function hashEntries(matters: readonly EntryToCompare[]): string {
  const typed = matters.map(({act, subjectId, claim}) => {
    const facts = claim.facts.filter(({repeatsDocument}) => !repeatsDocument)
    return [act, subjectId, {...claim, unverified: 0, facts}]
  })
  return hash('sha256', JSON.stringify(typed))
}

/**
 * Some forms take effect only after a second person has compared them with the scanned document. This listener rolls
 * back such a form's first submission. When the second person confirms the form, it marks the comparison as done. It
 * runs only after the form has passed its own validation.
 */
export const scanVerificationGuardListener: Listener = {
  async listen(tx) {
    const matters = entriesToCompare.get(tx.db)
    const confirmed = confirmations.get(tx.actor)
    if (!confirmed || tx.caller.submission !== confirmed.id) {
      if (matters) throw new NotCompared(matters)
      return
    }
    // A listener may be called several times in one transaction. This one sets `entriesToCompare` to an empty list on
    // its first call, so that later calls stop here.
    if (matters?.length === 0) return
    entriesToCompare.set(tx.db, [])
    const {digest} = await closeScanComparison(tx, confirmed.id, 'confirmed', {closedByName: confirmed.name})
    if (matters && ![matters, matters.map(withoutStoredScans)].map(hashEntries).includes(digest))
      throw conflict('decision.problem.changedSince')
    await tx.flush()
  },
}

/** Middleware that stores a form which needs a second person's comparison, and redirects to the comparison's page. */
export const secondPersonComparisonMiddleware: NonNullable<Module['middleware']> = (deps) => async (request, next) => {
  try {
    await next()
  } catch (error) {
    if (!(error instanceof NotCompared)) throw error
    const ctx = request as Ctx
    if (ctx.state.caller.actor.token) throw forbidden('token.refused.closed')
    const location = await transact(deps, getCallerWithSubmissionId(ctx), (tx) =>
      storeComparison(tx, deps, ctx, error.matters),
    )
    await redirectAfterChange(ctx, location, {key: 'paperComparison.stored'})
  }
}

/**
 * Stores a submitted form and its uploads until a second person checks them against the scanned document. If this user
 * already has an identical submission waiting, it is replaced.
 * @returns the path of the page on which the check is made
 */
async function storeComparison(tx: Tx, {keys}: Deps, {url, state}: Ctx, matters: EntryToCompare[]): Promise<string> {
  const {claim, isSecret, concerned, ...about} = matters.at(-1) as EntryToCompare
  const {accountId, officialId, name} = tx.actor
  const recordedBy = accountId ?? ''
  const digest = hashEntries(matters)
  for (const {id} of await listPendingComparisons(tx.db, {recordedBy, digest}))
    await closeScanComparison(tx, id, 'withdrawn')
  const roles = sameUnitRoleGroups.filter((team) => hasRole(tx.actor, ...team)).flat()
  if (!isSecret || !hasRole(tx.actor, 'chief-auditor')) roles.push(fallbackScanVerifierRole)
  const excluded = JSON.stringify({
    people: [{accountId, officialId, name}, ...concerned],
    roles,
  } satisfies ExcludedScanVerifiers)
  const row = {...about, signer: claim.signer, doneOn: claim.doneOn, secret: Number(isSecret), digest, excluded}
  const id = await paperComparisonRows.add(
    tx,
    {...row, recordedBy, recordedOn: tx.today, state: 'waiting'},
    'requested',
  )
  const owner = {subject: comparisonSubject, subjectId: id, sealWith: keys}
  const form: FormAwaitingVerification = {url, body: state.body, uploads: [], claims: matters.map((each) => each.claim)}
  for (const upload of state.uploads)
    form.uploads.push({field: upload.field, id: await storeFile(tx, {...owner, ...upload})})
  const bytes = Buffer.from(JSON.stringify(form))
  await storeFile(tx, {...owner, id, name: 'form.json', mediaType: 'application/json', bytes})
  return comparisonPath(id)
}

type Closing = Partial<Pick<ComparisonTable, 'closedByName' | 'reason'>>

/**
 * Ends a second person's pending check of entered data against its scan. If the data was rejected or withdrawn, the
 * submitted form and scans are kept as evidence. The caller must check the permission.
 * @throws Refusal conflict if the check has already ended
 */
export async function closeScanComparison(tx: Tx, id: string, state: ComparisonTable['state'], more: Closing = {}) {
  const row = await paperComparisonRows.locked(tx, id, null)
  if (row.state !== 'waiting') throw conflict('paperComparison.problem.closed')
  await paperComparisonRows.change(tx, row, {state, closedOn: tx.today, closedByName: tx.actor.name, ...more}, state)
  if (state === 'confirmed') await deleteFiles(tx.db, pluckIds(await filesOfRecord(tx.db, comparisonSubject, id)))
  return row
}

/**
 * Saves a pending paper entry after a second person has checked it against the scan. It does so by resubmitting the
 * stored form as the user who first entered it. The calling code must check the permission.
 * @throws Refusal conflict if the form would no longer be accepted
 */
export async function confirmScanComparison(
  ctx: Ctx,
  deps: Deps,
  {id, recordedBy, recordedOn, state}: ComparisonTable,
): Promise<void> {
  if (state !== 'waiting') throw conflict('paperComparison.problem.closed')
  const stored = await loadFormAwaitingComparison(deps, id)
  const form = stored && (await upgradeStoredForm(deps.db, stored))
  const actor = await findAccountActor(deps.db, recordedBy, deps.clock.today())
  if (!form || !actor) throw conflict('paperComparison.problem.overtaken')
  confirmations.set(actor, {id, recordedOn, name: ctx.state.caller.actor.name})
  const files = await filesOfRecord(deps.db, comparisonSubject, id)
  const uploads: Upload[] = []
  for (const {field, id: fileId} of form.uploads)
    for await (const upload of readFilesAsUploads(
      deps,
      files.filter((file) => file.id === fileId),
    ))
      uploads.push({...upload, field})
  // `confirmed` is dropped, because the user has already answered the form's confirmation questions, whose wording may
  // have changed since.
  const {confirmed: _, ...body} = form.body
  const caller = {...ctx.state.caller, actor, ability: await deps.abilityOf(actor)}
  await replayFormSubmission(deps, ctx, form.url, {caller, uploads, body: {...body, submission: id}}).catch((error) => {
    // The saved form is resubmitted as its original author, but any error goes to the user who verifies the scan.
    // Replace it with a generic error, because it may reveal data that this user may not read.
    throw error instanceof Refusal && error.kind !== 'busy' ? conflict('paperComparison.problem.overtaken') : error
  })
}
