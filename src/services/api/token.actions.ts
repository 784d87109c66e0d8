import {type Deps, type Recorded, translator, type Work} from '#core'
import {conflict, hashToken, newToken, notFound} from '#lib'
import {accountById, changedHands, lacksDemandedFactor} from '#services/accounts'
import {mailLink, queueMail} from '#services/mail'
import {liveTokensOf} from './token.store.ts'
import {mostTokens, type TokenInput, tokenPrefix, tokens, tokensAddress} from './token.ts'

/** `secret` is shown once and kept nowhere. */
export type MadeToken = {id: string; secret: string}

/**
 * People make tokens only for themselves. One from the command line stands on its owner's first page until he has seen it.
 * @throws Refusal forbidden; conflict: the account is closed, has enough of them, or lacks a second factor that is due
 */
export async function makeToken(work: Work, deps: Deps, accountId: string, given: TokenInput): Promise<MadeToken> {
  const owner = await accountById(work.db, accountId)
  if (!owner) throw notFound()
  if (owner.closedAt !== null) throw conflict('identity.account.closedAlready')
  if ((await liveTokensOf(work.db, accountId, work.today)).length >= mostTokens) throw conflict('token.tooMany')
  if (work.actor.accountId === accountId && (await lacksDemandedFactor(work.db, accountId, work.today)))
    throw conflict('factor.problem.demanded')
  const secret = tokenPrefix + newToken()
  const id = await tokens.add(
    work,
    'make',
    {
      ...given,
      accountId,
      areas: JSON.stringify([...new Set(given.areas)]),
      tokenHash: hashToken(secret),
      knownAt: work.actor.accountId === accountId ? work.now : null,
    },
    'made',
  )
  const t = translator(owner.lang)
  const text = t('token.mail.text', {link: mailLink(deps, tokensAddress)})
  await queueMail(work, deps, {to: {accountId}, subject: t('token.mail.subject'), text})
  return {id, secret}
}

/** @returns the id of its owner */
export async function revokeToken(work: Work, id: string): Promise<string> {
  const token = await tokens.held(work, id, 'revoke', null)
  if (token.endedAt !== null) throw conflict('token.endedAlready')
  const isOwn = token.accountId === work.actor.accountId
  await tokens.change(work, token, {endedAt: work.now, knownAt: token.knownAt ?? (isOwn ? work.now : null)}, 'revoked')
  return token.accountId
}

/** Its owner says that he has seen a token that was made for him. */
export async function knowToken(work: Work, id: string): Promise<void> {
  const token = await tokens.held(work, id, 'know', null)
  if (token.knownAt === null) await tokens.change(work, token, {knownAt: work.now}, 'known')
}

/** Tokens end for good when their account is closed or may have changed hands. */
export async function endWithAccount(work: Work, events: readonly Recorded[]): Promise<void> {
  for (const accountId of changedHands(events))
    for (const token of await liveTokensOf(work.db, accountId, work.today))
      await tokens.change(work, token, {endedAt: work.now}, 'ended')
  await work.flush()
}
