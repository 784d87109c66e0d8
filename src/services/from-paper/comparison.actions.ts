// The form is tried out, rolled back and stored; once compared it is sent again in the typist's name. So it passes every
// guard twice, and no module needs a state for 'signed, but not yet compared'.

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
import {conflict, forbidden, idsOf, Refusal} from '#lib'
import {actorOfAccount} from '#services/accounts'
import {deleteFiles, filesOfRecord, storeFile, uploadsFrom} from '#services/files'
import type {Day} from '#thai'
import {type Ctx, callerOf, done, resubmit, type Upload} from '#web'
import {storedForm, waitingWith, withParts} from './comparison.store.ts'
import {
  type Claim,
  type ComparisonTable,
  comparisonPath,
  comparisonSubject,
  comparisons,
  type Excluded,
  lastComparer,
  type StoredForm,
  teams,
} from './comparison.ts'
import type {Person} from './signer.ts'

type OwnMatter = Pick<ComparisonTable, 'act' | 'label' | 'subject' | 'subjectId' | 'unitId' | 'href'> & {
  isSecret: boolean
  concerned: readonly Person[]
  claim: Claim
}

const ownMatters = new WeakMap<Writer, OwnMatter[]>()

/** By the actor that `confirmComparison` makes for the typist, which no request of his own can have. */
const confirmations = new WeakMap<Actor, {id: string; name: string; recordedOn: Day}>()

/** Today, or the day on which a form that is being confirmed was first sent. */
export const typedOn = (tx: Tx): Day => confirmations.get(tx.actor)?.recordedOn ?? tx.today

/** The name of the second person who is confirming this form, if there is one. */
export const comparerOf = (tx: Tx): string | null => confirmations.get(tx.actor)?.name ?? null

/** Keeps the transaction from committing unless it was compared. @returns the name of who compared it */
export function awaitComparison(tx: Tx, matter: OwnMatter): string | null {
  ownMatters.set(tx.db, [...(ownMatters.get(tx.db) ?? []), matter])
  return comparerOf(tx)
}

/** A further correction would make the waiting one stale. @throws Refusal conflict, with a link if he may open it */
export async function requireNoneWaiting(
  deps: Deps,
  caller: Caller,
  {act, subjectId}: Pick<ComparisonTable, 'act' | 'subjectId'>,
) {
  const waiting = await waitingWith(deps.db, {act, subjectId})
  if (waiting.length === 0 || confirmations.has(caller.actor)) return
  const [readable] = await withParts(deps, caller, waiting)
  const remedy = readable && {label: 'paperComparison.openWaiting', href: comparisonPath(readable.id)}
  throw conflict('paperComparison.problem.anotherWaits', {remedy})
}

class NotCompared extends Error {
  readonly matters: OwnMatter[]
  constructor(matters: OwnMatter[]) {
    super('a signature on an own matter needs a second person')
    this.matters = matters
  }
}

/** A name may be verified in the meantime without changing what was typed. */
function digestOf(matters: readonly OwnMatter[]): string {
  const typed = matters.map(({act, subjectId, claim}) => {
    const facts = claim.facts.filter(({repeatsDocument}) => !repeatsDocument)
    return [act, subjectId, {...claim, unverified: 0, facts}]
  })
  return hash('sha256', JSON.stringify(typed))
}

/** A listener, because it runs when the form has passed all its own checks. */
export const requireComparison: Listener = {
  async listen(tx) {
    const matters = ownMatters.get(tx.db)
    const confirmed = confirmations.get(tx.actor)
    if (!confirmed || tx.caller.submission !== confirmed.id) {
      if (matters) throw new NotCompared(matters)
      return
    }
    // listeners may run in several rounds
    if (matters?.length === 0) return
    ownMatters.set(tx.db, [])
    const {digest} = await closeComparison(tx, confirmed.id, 'confirmed', {closedByName: confirmed.name})
    if (matters && digestOf(matters) !== digest) throw conflict('decision.problem.changedSince')
    await tx.flush()
  },
}

/** Stores a form that needs a second person, and leads to its page. */
export const keepForComparison: NonNullable<Module['middleware']> = (deps) => async (request, next) => {
  try {
    await next()
  } catch (error) {
    if (!(error instanceof NotCompared)) throw error
    const ctx = request as Ctx
    if (ctx.state.caller.actor.token) throw forbidden('token.refused.closed')
    const location = await transact(deps, callerOf(ctx), (tx) => storeComparison(tx, deps, ctx, error.matters))
    await done(ctx, location, {key: 'paperComparison.stored'})
  }
}

/** The same entry, sent again, takes the place of the one that waits. @returns the path of its page */
async function storeComparison(tx: Tx, {keys}: Deps, {url, state}: Ctx, matters: OwnMatter[]): Promise<string> {
  const {claim, isSecret, concerned, ...about} = matters.at(-1) as OwnMatter
  const {accountId, officialId, name} = tx.actor
  const recordedBy = accountId ?? ''
  const digest = digestOf(matters)
  for (const {id} of await waitingWith(tx.db, {recordedBy, digest})) await closeComparison(tx, id, 'withdrawn')
  const roles = teams.filter((team) => hasRole(tx.actor, ...team)).flat()
  if (!isSecret || !hasRole(tx.actor, 'chief-auditor')) roles.push(lastComparer)
  const excluded = JSON.stringify({people: [{accountId, officialId, name}, ...concerned], roles} satisfies Excluded)
  const row = {...about, signer: claim.signer, doneOn: claim.doneOn, secret: Number(isSecret), digest, excluded}
  const id = await comparisons.add(tx, {...row, recordedBy, recordedOn: tx.today, state: 'waiting'}, 'requested')
  const owner = {subject: comparisonSubject, subjectId: id, sealWith: keys}
  const form: StoredForm = {url, body: state.body, uploads: [], claims: matters.map((each) => each.claim)}
  for (const upload of state.uploads)
    form.uploads.push({field: upload.field, id: await storeFile(tx, {...owner, ...upload})})
  const bytes = Buffer.from(JSON.stringify(form))
  await storeFile(tx, {...owner, id, name: 'form.json', mediaType: 'application/json', bytes})
  return comparisonPath(id)
}

type Closing = Partial<Pick<ComparisonTable, 'closedByName' | 'reason'>>

/** The caller checks the permission. An entry that never counted keeps its form and scans, as evidence. @throws Refusal conflict */
export async function closeComparison(tx: Tx, id: string, state: ComparisonTable['state'], more: Closing = {}) {
  const row = await comparisons.locked(tx, id, null)
  if (row.state !== 'waiting') throw conflict('paperComparison.problem.closed')
  await comparisons.change(tx, row, {state, closedOn: tx.today, closedByName: tx.actor.name, ...more}, state)
  if (state === 'confirmed') await deleteFiles(tx.db, idsOf(await filesOfRecord(tx.db, comparisonSubject, id)))
  return row
}

/** The caller checks that he may compare it. @throws Refusal conflict: the form would no longer be accepted */
export async function confirmComparison(
  ctx: Ctx,
  deps: Deps,
  {id, recordedBy, recordedOn, state}: ComparisonTable,
): Promise<void> {
  if (state !== 'waiting') throw conflict('paperComparison.problem.closed')
  const form = await storedForm(deps, id)
  const actor = await actorOfAccount(deps.db, recordedBy, deps.clock.today())
  if (!form || !actor) throw conflict('paperComparison.problem.overtaken')
  confirmations.set(actor, {id, recordedOn, name: ctx.state.caller.actor.name})
  const files = await filesOfRecord(deps.db, comparisonSubject, id)
  const uploads: Upload[] = []
  for (const {field, id: fileId} of form.uploads)
    for await (const upload of uploadsFrom(
      deps,
      files.filter((file) => file.id === fileId),
    ))
      uploads.push({...upload, field})
  // the typist has answered its questions, which may be worded otherwise by now
  const {confirmed: _, ...body} = form.body
  const caller = {...ctx.state.caller, actor, ability: await deps.abilityOf(actor)}
  await resubmit(deps, ctx, form.url, {caller, uploads, body: {...body, submission: id}}).catch((error) => {
    // its reason is written for the typist, and may name what the second person cannot read
    throw error instanceof Refusal && error.kind !== 'busy' ? conflict('paperComparison.problem.overtaken') : error
  })
}
