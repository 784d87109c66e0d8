// Actions with which users add and remove their own second factors.
import {isDuplicateKeyError, type Tx} from '#core'
import {conflict, invalidField, type Keys, newId, orNotFound} from '#lib'
import {endAccountSessions} from '../session/session.store.ts'
import {deriveTotpKey, encryptTotpKey, findTotpStep, hashRecoveryCode, newRecoveryCodes} from './codes.ts'
import {insertFactors, isSecondFactorRequired, type MfaSession, removeFactors, updateSessionRow} from './mfa.store.ts'
import {excludeRecoveryCodes, isWithinMinutes, maxPasskeys, recentAuthMinutes} from './mfa.ts'
import {type PasskeyChallenge, verifyPasskeyRegistration} from './passkey.ts'
import {lockSessionFactors, markSessionVerified, recordFactorEvent, type SessionVerification} from './proof.actions.ts'
import type {AccountFactor} from './tables.ts'

/**
 * The result of adding a second factor. `codes` holds the recovery codes that are created with the first factor and
 * shown once.
 */
export type AddFactorResult = SessionVerification & {codes: string[] | null}

/**
 * Whether the session may add or remove second factors, which requires recent authentication. A session that still
 * awaits its second factor may only add the account's first factor.
 */
export const canChangeFactors = (session: MfaSession, factors: AccountFactor[], now: string): boolean =>
  session.awaitsSecond
    ? factors.length === 0
    : isWithinMinutes(recentAuthMinutes, session.provenAt ?? session.createdAt, now)

async function lockFactorsToChange(tx: Tx, session: MfaSession): Promise<AccountFactor[]> {
  const factors = await lockSessionFactors(tx, session)
  if (!canChangeFactors(session, factors, tx.now)) throw conflict('factor.problem.meanwhile')
  return factors
}

const newFactor = (
  {now}: Tx,
  accountId: string,
  input: Pick<AccountFactor, 'kind'> & Partial<AccountFactor>,
): AccountFactor => ({
  ...{name: null, secretSealed: null, lastStep: null, lookupHash: null, credential: null, usedAt: null},
  ...{id: newId(), accountId, createdAt: now, ...input},
})

/**
 * Sets up an authenticator app for the account, replacing any earlier app. `code` is the code that the new app
 * currently shows.
 * @throws Refusal invalid at `code`
 */
export async function addAuthenticatorApp(
  tx: Tx,
  keys: Keys,
  session: MfaSession,
  code: string,
): Promise<AddFactorResult> {
  const {accountId} = session
  const before = await lockFactorsToChange(tx, session)
  const key = deriveTotpKey(keys, session)
  const lastStep = findTotpStep(key, code, tx.now)
  if (lastStep === null) throw invalidField('code', 'factor.problem.wrongCode')
  await removeFactors(tx.db, accountId, {kind: 'app'})
  const secretSealed = encryptTotpKey(keys, accountId, key)
  await insertFactors(tx.db, [newFactor(tx, accountId, {kind: 'app', secretSealed, lastStep})])
  await updateSessionRow(tx.db, session.id, {appVersion: (session.appVersion ?? 0) + 1})
  const replaces = before.some(({kind}) => kind === 'app')
  if (replaces) await endAccountSessions(tx.db, accountId, session.id)
  recordFactorEvent(tx, accountId, replaces ? 'app-replaced' : 'app-added')
  return finishAddingFactor(tx, session, before)
}

/**
 * Verifies the browser's WebAuthn response and registers the passkey.
 * @throws Refusal invalid if verification fails; conflict if there are too many passkeys or this passkey is already
 * registered
 */
export async function addPasskey(
  tx: Tx,
  session: MfaSession,
  {answer, name}: {answer: string; name: string},
  passkeyChallenge: PasskeyChallenge,
): Promise<AddFactorResult> {
  const before = await lockFactorsToChange(tx, session)
  if (before.filter(({kind}) => kind === 'passkey').length >= maxPasskeys) throw conflict('factor.problem.tooMany')
  const made = await verifyPasskeyRegistration(answer, passkeyChallenge)
  if (!made) throw invalidField('', 'factor.problem.wrongPasskey')
  await insertFactors(tx.db, [newFactor(tx, session.accountId, {kind: 'passkey', name, ...made})]).catch((error) => {
    throw isDuplicateKeyError(error) ? conflict('factor.problem.known') : error
  })
  recordFactorEvent(tx, session.accountId, 'passkey-added', {after: {name}})
  return finishAddingFactor(tx, session, before)
}

/**
 * Marks the session as verified after a factor was added. For the account's first factor, also creates recovery codes
 * and ends all other sessions.
 */
async function finishAddingFactor(tx: Tx, session: MfaSession, before: AccountFactor[]): Promise<AddFactorResult> {
  const isFirst = before.length === 0
  if (isFirst) await endAccountSessions(tx.db, session.accountId, session.id)
  return {
    codes: isFirst ? await issueRecoveryCodes(tx, session.accountId) : null,
    ...(await markSessionVerified(tx, session)),
  }
}

async function issueRecoveryCodes(tx: Tx, accountId: string): Promise<string[]> {
  const codes = newRecoveryCodes()
  await removeFactors(tx.db, accountId, {kind: 'recovery'})
  await insertFactors(
    tx.db,
    codes.map((code) => newFactor(tx, accountId, {kind: 'recovery', lookupHash: hashRecoveryCode(accountId, code)})),
  )
  recordFactorEvent(tx, accountId, 'codes-made')
  return codes
}

/**
 * Replaces the remaining recovery codes with a new set.
 * @throws Refusal conflict if the account has no second factor
 */
export async function renewRecoveryCodes(tx: Tx, session: MfaSession): Promise<string[]> {
  if ((await lockFactorsToChange(tx, session)).length === 0) throw conflict('factor.problem.none')
  return issueRecoveryCodes(tx, session.accountId)
}

/**
 * Removes an app or passkey, and also the recovery codes if no other factor remains. Ends the account's other sessions,
 * because the device may have been lost.
 * @throws Refusal not-found; conflict when removing the last factor of an account that requires a second factor
 */
export async function removeFactor(tx: Tx, session: MfaSession, id: string): Promise<void> {
  const {accountId} = session
  const devices = excludeRecoveryCodes(await lockFactorsToChange(tx, session))
  const found = orNotFound(devices.find((each) => each.id === id))
  const isLast = devices.length === 1
  if (isLast && (await isSecondFactorRequired(tx.db, accountId, tx.today))) throw conflict('factor.problem.last')
  await removeFactors(tx.db, accountId, isLast ? {} : {id})
  await endAccountSessions(tx.db, accountId, session.id)
  recordFactorEvent(tx, accountId, `${found.kind}-removed`, found.name ? {before: {name: found.name}} : {})
}
