// Loads the visitor of a second-factor page, who is either signed in or still awaits the second factor.

import type {Deps} from '#core'
import {conflict, Refusal} from '#lib'
import {type Ctx, callerOf, show, translatorFor} from '#web'
import {accountById} from '../account.store.ts'
import {publicUrl} from '../account-link.page.ts'
import {asOwner} from '../sign-in.actions.ts'
import {localPath} from '../sign-in.ts'
import {mayChange} from './mfa.actions.ts'
import {factorsOf, sessionById} from './mfa.store.ts'
import {leadingTo, paths} from './mfa.ts'
import {askingAt} from './passkey.ts'

/**
 * Loads the session, account and factors that a second-factor page needs.
 * @throws Refusal unauthenticated without a browser session
 */
export async function visitOf(ctx: Ctx, deps: Deps) {
  const {sessionAtGate, account, body} = ctx.state
  const session = await sessionById(deps.db, sessionAtGate ?? account?.sessionId ?? '')
  const owner = session && (await accountById(deps.db, session.accountId))
  if (!session || !owner) throw new Refusal('unauthenticated', {key: 'refusal.unauthenticated'})
  const factors = await factorsOf(deps.db, owner.id)
  return {
    session,
    owner,
    factors,
    atGate: session.awaitsSecond === 1,
    isFresh: mayChange(session, factors, deps.clock.now()),
    caller: asOwner(callerOf(ctx), owner),
    asking: askingAt(publicUrl(ctx, deps), deps.keys, session),
    to: localPath(body.to ?? ctx.query.to),
  }
}

export type Visit = Awaited<ReturnType<typeof visitOf>>

/**
 * Returns the path of the identity verification page. That page then redirects to `back` or, during sign-in, to the
 * page first requested.
 */
export const proofFor = ({atGate, to}: Visit, back = paths.own): string => leadingTo(paths.proof, atGate ? to : back)

/**
 * Loads the second-factor context for a change that requires recent authentication.
 * @throws Refusal conflict, pointing to the verification page, if the user has not authenticated recently
 */
export async function requireRecentProof(ctx: Ctx, deps: Deps, back = paths.own): Promise<Visit> {
  const visit = await visitOf(ctx, deps)
  if (!visit.isFresh) throw conflict('factor.problem.meanwhile', {location: proofFor(visit, back)})
  return visit
}

/** Renders newly created recovery codes. No other page ever shows them. */
export function showCodes(ctx: Ctx, deps: Deps, {atGate, owner, to}: Visit, codes: string[]): null {
  const title = translatorFor(ctx)('factor.codes.title')
  const onward = atGate ? to : paths.own
  const model = {title, crumbs: [], accountName: owner.accountName, codes: codes.join('\n'), onward}
  show(ctx, deps, 'mfa/codes', model)
  return null
}
