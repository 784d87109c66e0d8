// Loads the visitor of a second-factor page, who is either signed in or still awaits the second factor.

import type {Deps} from '#core'
import {conflict, Refusal} from '#lib'
import {type Ctx, getCallerWithSubmissionId, show, translatorFor} from '#web'
import {accountById} from '../account/account.store.ts'
import {getPublicBaseUrl} from '../link/account-link.page.ts'
import {buildNewlyAuthenticatedCaller} from '../sign-in/sign-in.actions.ts'
import {toSafeRedirectPath} from '../sign-in/sign-in.ts'
import {canChangeFactors} from './mfa.actions.ts'
import {listAccountFactors, sessionById} from './mfa.store.ts'
import {appendReturnPath, mfaPaths} from './mfa.ts'
import {buildPasskeyChallenge} from './passkey.ts'

/**
 * Loads the session, account and factors that a second-factor page needs.
 * @throws Refusal unauthenticated without a browser session
 */
export async function loadMfaContext(ctx: Ctx, deps: Deps) {
  const {sessionAtGate, account, body} = ctx.state
  const session = await sessionById(deps.db, sessionAtGate ?? account?.sessionId ?? '')
  const owner = session && (await accountById(deps.db, session.accountId))
  if (!session || !owner) throw new Refusal('unauthenticated', {key: 'refusal.unauthenticated'})
  const factors = await listAccountFactors(deps.db, owner.id)
  return {
    session,
    owner,
    factors,
    atGate: session.awaitsSecond === 1,
    isFresh: canChangeFactors(session, factors, deps.clock.now()),
    caller: buildNewlyAuthenticatedCaller(getCallerWithSubmissionId(ctx), owner),
    asking: buildPasskeyChallenge(getPublicBaseUrl(ctx, deps), deps.keys, session),
    to: toSafeRedirectPath(body.to ?? ctx.query.to),
  }
}

export type MfaContext = Awaited<ReturnType<typeof loadMfaContext>>

/**
 * Returns the path of the identity verification page. That page then redirects to `back` or, during sign-in, to the
 * page first requested.
 */
export const reauthenticationPath = ({atGate, to}: MfaContext, back = mfaPaths.own): string =>
  appendReturnPath(mfaPaths.proof, atGate ? to : back)

/**
 * Loads the second-factor context for a change that requires recent authentication.
 * @throws Refusal conflict, pointing to the verification page, if the user has not authenticated recently
 */
export async function requireRecentAuthentication(ctx: Ctx, deps: Deps, back = mfaPaths.own): Promise<MfaContext> {
  const visit = await loadMfaContext(ctx, deps)
  if (!visit.isFresh) throw conflict('factor.problem.meanwhile', {location: reauthenticationPath(visit, back)})
  return visit
}

/** Renders newly created recovery codes. No other page ever shows them. */
export function showRecoveryCodes(ctx: Ctx, deps: Deps, {atGate, owner, to}: MfaContext, codes: string[]): null {
  const title = translatorFor(ctx)('factor.codes.title')
  const onward = atGate ? to : mfaPaths.own
  const model = {title, crumbs: [], accountName: owner.accountName, codes: codes.join('\n'), onward}
  show(ctx, deps, 'mfa/codes', model)
  return null
}
