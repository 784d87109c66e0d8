// Actions with which users add and remove their own second factors.
import {isDuplicate, type Tx} from '#core'
import {conflict, invalidField, type Keys, newId, orNotFound} from '#lib'
import {endSessions} from '../session.store.ts'
import {newRecoveryCodes, offeredKey, recoveryHash, sealKey, stepOf} from './codes.ts'
import {changeSession, insertFactors, isDemanded, removeFactors, type Session} from './mfa.store.ts'
import {devicesIn, freshMinutes, isWithin, mostPasskeys} from './mfa.ts'
import {type Asking, passkeyIn} from './passkey.ts'
import {lockFor, type Proven, proven, recordEvent} from './proof.actions.ts'
import type {Factor} from './tables.ts'

/**
 * The result of adding a second factor. `codes` holds the recovery codes that are created with the first factor and
 * shown once.
 */
export type Added = Proven & {codes: string[] | null}

/**
 * Whether the session may add or remove second factors, which requires recent authentication. A session that still
 * awaits its second factor may only add the account's first factor.
 */
export const mayChange = (session: Session, factors: Factor[], now: string): boolean =>
  session.awaitsSecond ? factors.length === 0 : isWithin(freshMinutes, session.provenAt ?? session.createdAt, now)

async function lockFactorsToChange(tx: Tx, session: Session): Promise<Factor[]> {
  const factors = await lockFor(tx, session)
  if (!mayChange(session, factors, tx.now)) throw conflict('factor.problem.meanwhile')
  return factors
}

const newFactor = ({now}: Tx, accountId: string, input: Pick<Factor, 'kind'> & Partial<Factor>): Factor => ({
  ...{name: null, secretSealed: null, lastStep: null, lookupHash: null, credential: null, usedAt: null},
  ...{id: newId(), accountId, createdAt: now, ...input},
})

/** Registers the app that shows this code, in place of any earlier one. @throws Refusal invalid at `code` */
export async function addApp(tx: Tx, keys: Keys, session: Session, code: string): Promise<Added> {
  const {accountId} = session
  const before = await lockFactorsToChange(tx, session)
  const key = offeredKey(keys, session)
  const lastStep = stepOf(key, code, tx.now)
  if (lastStep === null) throw invalidField('code', 'factor.problem.wrongCode')
  await removeFactors(tx.db, accountId, {kind: 'app'})
  const secretSealed = sealKey(keys, accountId, key)
  await insertFactors(tx.db, [newFactor(tx, accountId, {kind: 'app', secretSealed, lastStep})])
  await changeSession(tx.db, session.id, {appVersion: (session.appVersion ?? 0) + 1})
  const replaces = before.some(({kind}) => kind === 'app')
  if (replaces) await endSessions(tx.db, accountId, session.id)
  recordEvent(tx, accountId, replaces ? 'app-replaced' : 'app-added')
  return added(tx, session, before)
}

/**
 * Verifies the browser's WebAuthn response and registers the passkey.
 * @throws Refusal invalid if verification fails; conflict if there are too many passkeys or this passkey is already
 * registered
 */
export async function addPasskey(
  tx: Tx,
  session: Session,
  {answer, name}: {answer: string; name: string},
  asking: Asking,
): Promise<Added> {
  const before = await lockFactorsToChange(tx, session)
  if (before.filter(({kind}) => kind === 'passkey').length >= mostPasskeys) throw conflict('factor.problem.tooMany')
  const made = await passkeyIn(answer, asking)
  if (!made) throw invalidField('', 'factor.problem.wrongPasskey')
  await insertFactors(tx.db, [newFactor(tx, session.accountId, {kind: 'passkey', name, ...made})]).catch((error) => {
    throw isDuplicate(error) ? conflict('factor.problem.known') : error
  })
  recordEvent(tx, session.accountId, 'passkey-added', {after: {name}})
  return added(tx, session, before)
}

/**
 * Marks the session as verified after a factor was added. For the account's first factor, also creates recovery codes
 * and ends all other sessions.
 */
async function added(tx: Tx, session: Session, before: Factor[]): Promise<Added> {
  const isFirst = before.length === 0
  if (isFirst) await endSessions(tx.db, session.accountId, session.id)
  return {codes: isFirst ? await giveCodes(tx, session.accountId) : null, ...(await proven(tx, session))}
}

async function giveCodes(tx: Tx, accountId: string): Promise<string[]> {
  const codes = newRecoveryCodes()
  await removeFactors(tx.db, accountId, {kind: 'recovery'})
  await insertFactors(
    tx.db,
    codes.map((code) => newFactor(tx, accountId, {kind: 'recovery', lookupHash: recoveryHash(accountId, code)})),
  )
  recordEvent(tx, accountId, 'codes-made')
  return codes
}

/**
 * Replaces the remaining recovery codes with a new set.
 * @throws Refusal conflict if the account has no second factor
 */
export async function renewCodes(tx: Tx, session: Session): Promise<string[]> {
  if ((await lockFactorsToChange(tx, session)).length === 0) throw conflict('factor.problem.none')
  return giveCodes(tx, session.accountId)
}

/**
 * Removes an app or passkey, and also the recovery codes if no other factor remains. Ends the account's other sessions,
 * because the device may have been lost.
 * @throws Refusal not-found; conflict when removing the last factor of an account that requires a second factor
 */
export async function removeFactor(tx: Tx, session: Session, id: string): Promise<void> {
  const {accountId} = session
  const devices = devicesIn(await lockFactorsToChange(tx, session))
  const found = orNotFound(devices.find((each) => each.id === id))
  const isLast = devices.length === 1
  if (isLast && (await isDemanded(tx.db, accountId, tx.today))) throw conflict('factor.problem.last')
  await removeFactors(tx.db, accountId, isLast ? {} : {id})
  await endSessions(tx.db, accountId, session.id)
  recordEvent(tx, accountId, `${found.kind}-removed`, found.name ? {before: {name: found.name}} : {})
}
