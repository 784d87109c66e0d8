// Proves who is there: at the gate, and again before factors are changed.

import {type Caller, type Deps, inWork, type Work} from '#core'
import {conflict, hashToken, invalidField, type Message, networkOf, newToken} from '#lib'
import {passwordHashOf} from '../account.store.ts'
import {verifyPassword} from '../password.ts'
import {counted, tooSoon} from '../sign-in.actions.ts'
import {type Counted, countAttempt, forgive} from '../sign-in-failure.store.ts'
import {isAppCode, keyOf, recoveryHash, stepOf} from './codes.ts'
import {
  changeFactor,
  changeSession,
  heldFactorsOf,
  isDemanded,
  removeFactors,
  type Session,
  sessionById,
} from './factor.store.ts'
import {type Asking, signerOf} from './passkey.ts'
import {seeResets} from './reset.store.ts'
import type {Factor} from './tables.ts'

/** `token`: the new one of a session that has just passed the gate. */
export type Proven = {token: string | null; said?: Message}

export const tell = (work: Work, accountId: string, verb: string, more: object = {}): void =>
  work.record({type: `identity.factor.${verb}`, subject: 'Account', subjectId: accountId, ...more})

/** The factors of a session's account, locked. @throws Refusal conflict when another request has changed the session */
export async function heldFor(work: Work, session: Session): Promise<Factor[]> {
  const factors = await heldFactorsOf(work.db, session.accountId)
  if ((await sessionById(work.db, session.id))?.provenAt !== session.provenAt)
    throw conflict('factor.problem.meanwhile')
  return factors
}

/** Notes a proof. A session at the gate passes it and gets a new token: a copy of the old one opens nothing. */
export async function proven(work: Work, session: Session): Promise<Proven> {
  const token = session.awaitsSecond ? newToken() : null
  const passed = token && {awaitsSecond: 0, tokenHash: hashToken(token)}
  await changeSession(work.db, session.id, {provenAt: work.now, lastSeenAt: work.now, ...passed})
  if (token && (await seeResets(work.db, session.accountId, work.now))) tell(work, session.accountId, 'reset-seen')
  return {token}
}

const passedWith = (work: Work, {accountId}: Session, way: string) =>
  work.record({type: `identity.sign-in.${way}-proven`, subject: 'SignIn', subjectId: accountId})

/** Counts an attempt as failed before its answer is known. @throws Refusal too-many */
const count = (deps: Deps, caller: Caller, key: Counted) =>
  inWork(deps, caller, async (work) => {
    const seconds = await countAttempt(work.db, [key], work.now)
    if (seconds > 0) throw tooSoon(seconds)
  })

/**
 * Six digits can be guessed, so they are counted for the account, from wherever they come. Recovery codes are counted
 * by network as well, and passkeys not at all: whoever knows the password cannot keep the owner out.
 * @throws Refusal invalid at `code`; too-many
 */
export async function proveByCode(deps: Deps, caller: Caller, session: Session, code: string): Promise<Proven> {
  const {accountId} = session
  const key = isAppCode(code)
    ? counted(deps, 'code', `app ${accountId}`)
    : counted(deps, 'code', `recovery ${accountId} ${networkOf(caller.address ?? '')}`)
  await count(deps, caller, key)
  return inWork(deps, caller, async (work) => {
    const factors = await heldFor(work, session)
    const said = isAppCode(code) ? await takeAppCode(deps, work, factors, code) : await spend(work, factors, code)
    await forgive(work.db, [key], [], work.now)
    passedWith(work, session, isAppCode(code) ? 'app' : 'recovery')
    return {...(await proven(work, session)), ...(said && {said})}
  })
}

async function takeAppCode({keys}: Deps, work: Work, factors: Factor[], code: string): Promise<null> {
  const app = factors.find(({kind}) => kind === 'app')
  const key = app && keyOf(keys, app)
  const step = key ? stepOf(key, code, work.now) : null
  if (!app || step === null) throw invalidField('code', 'factor.problem.wrongCode')
  if (step <= (app.lastStep ?? 0)) throw invalidField('code', 'factor.problem.usedCode')
  await changeFactor(work.db, app.id, {lastStep: step, usedAt: work.now})
  return null
}

async function spend(work: Work, factors: Factor[], code: string): Promise<Message> {
  const codes = factors.filter(({kind}) => kind === 'recovery')
  const found = codes.find(({accountId, lookupHash}) => lookupHash === recoveryHash(accountId, code))
  if (!found) throw invalidField('code', 'factor.problem.wrongRecovery')
  await removeFactors(work.db, found.accountId, {id: found.id})
  tell(work, found.accountId, 'recovery-used')
  return {key: 'factor.said.recovered', values: {left: codes.length - 1}}
}

/** @throws Refusal invalid */
export async function proveByPasskey(work: Work, session: Session, answer: string, asking: Asking | null) {
  const factors = await heldFor(work, session)
  const signer = asking && (await signerOf(answer, asking, factors))
  if (!signer) throw invalidField('', 'factor.problem.wrongPasskey')
  await changeFactor(work.db, signer.id, {credential: signer.credential, usedAt: work.now})
  passedWith(work, session, 'passkey')
  return proven(work, session)
}

/** The fresh proof of somebody who has no factor yet. @throws Refusal invalid at `password`; too-many */
export async function proveByPassword(deps: Deps, caller: Caller, session: Session, password: string) {
  const key = counted(deps, 'code', `old password ${session.accountId}`)
  await count(deps, caller, key)
  const right = await verifyPassword(await passwordHashOf(deps.db, session.accountId), password)
  if (!right) throw invalidField('password', 'factor.problem.wrongPassword')
  return inWork(deps, caller, async (work) => {
    if (session.awaitsSecond || (await heldFor(work, session)).length > 0) throw conflict('factor.problem.meanwhile')
    await forgive(work.db, [key], [], work.now)
    return proven(work, session)
  })
}

/** Lets somebody through the gate who has no factor and need not have one. @throws Refusal conflict */
export async function goOnWithout(work: Work, session: Session): Promise<Proven> {
  if ((await heldFor(work, session)).length > 0 || (await isDemanded(work.db, session.accountId, work.today)))
    throw conflict('factor.problem.demanded')
  return proven(work, session)
}
