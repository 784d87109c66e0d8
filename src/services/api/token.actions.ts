import {type Deps, type RecordedEvent, type Tx, translator} from '#core'
import {conflict, hashToken, newToken, orNotFound} from '#lib'
import {
  accountById,
  isSecondFactorRequired,
  lacksRequiredFactor,
  listAccountsNewlyUsingTwoFactor,
  listAccountsWithAccessReset,
} from '#services/accounts'
import {buildAbsoluteMailUrl, queueMail} from '#services/mail'
import type {TokenInput} from './token.fields.ts'
import {listActiveTokenOwners, listActiveTokens} from './token.store.ts'
import {apiTokens, maxTokensPerAccount, tokenPrefix, tokensPath} from './token.ts'

/** A newly created API token. `secret` is shown once and never stored. */
type CreatedToken = {id: string; secret: string}

/**
 * Creates an API token and emails a notification to its owner. Users create tokens only for themselves. A token created
 * on the command line is shown on the owner's home page until acknowledged.
 * @throws Refusal forbidden; conflict if the account is closed, has too many tokens, or lacks a required second factor
 */
export async function createApiToken(tx: Tx, deps: Deps, accountId: string, input: TokenInput): Promise<CreatedToken> {
  const owner = orNotFound(await accountById(tx.db, accountId))
  if (owner.closedAt !== null) throw conflict('identity.account.closedAlready')
  if ((await listActiveTokens(tx.db, accountId, tx.today)).length >= maxTokensPerAccount)
    throw conflict('token.tooMany')
  if (await lacksRequiredFactor(tx.db, accountId, tx.today)) throw conflict('factor.problem.demanded')
  const secret = tokenPrefix + newToken()
  const id = await apiTokens.add(
    tx,
    'make',
    {
      ...input,
      accountId,
      areas: JSON.stringify([...new Set(input.areas)]),
      tokenHash: hashToken(secret),
      knownAt: tx.actor.accountId === accountId ? tx.now : null,
    },
    'made',
  )
  const t = translator(owner.lang)
  const text = t('token.mail.text', {link: buildAbsoluteMailUrl(deps, tokensPath)})
  await queueMail(tx, deps, {to: {accountId}, subject: t('token.mail.subject'), text})
  return {id, secret}
}

/** Revokes an API token and returns its owner's account id. */
export async function revokeToken(tx: Tx, id: string): Promise<string> {
  const token = await apiTokens.lockForUpdate(tx, id, 'revoke', null)
  if (token.endedAt !== null) throw conflict('token.endedAlready')
  const isOwn = token.accountId === tx.actor.accountId
  await apiTokens.change(tx, token, {endedAt: tx.now, knownAt: token.knownAt ?? (isOwn ? tx.now : null)}, 'revoked')
  return token.accountId
}

/** Records that the owner has acknowledged a token created for them on the command line. */
export async function acknowledgeApiToken(tx: Tx, id: string): Promise<void> {
  const token = await apiTokens.lockForUpdate(tx, id, 'know', null)
  if (token.knownAt === null) await apiTokens.change(tx, token, {knownAt: tx.now}, 'known')
}

async function revokeAccountTokens(tx: Tx, accountId: string, verb: 'ended' | 'ended-for-factor'): Promise<void> {
  for (const token of await listActiveTokens(tx.db, accountId, tx.today))
    await apiTokens.change(tx, token, {endedAt: tx.now}, verb)
  await tx.flush()
}

/**
 * Permanently revokes the tokens of accounts that were closed, may have a new owner, or have only now set up a required
 * second factor.
 */
export async function revokeTokensOnAccessChange(tx: Tx, events: readonly RecordedEvent[]): Promise<void> {
  for (const accountId of listAccountsWithAccessReset(events)) await revokeAccountTokens(tx, accountId, 'ended')
  for (const accountId of listAccountsNewlyUsingTwoFactor(events))
    if (await isSecondFactorRequired(tx.db, accountId, tx.today))
      await revokeAccountTokens(tx, accountId, 'ended-for-factor')
}

/**
 * Revokes the tokens of accounts that lack a required second factor, so that a token created with only a password
 * cannot bypass the requirement.
 */
export async function revokeTokensMissingRequiredMfa(tx: Tx): Promise<void> {
  for (const {accountId} of await listActiveTokenOwners(tx.db, tx.today))
    if (await lacksRequiredFactor(tx.db, accountId, tx.today))
      await revokeAccountTokens(tx, accountId, 'ended-for-factor')
}
