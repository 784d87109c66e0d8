// Finds the caller from the session cookie: session, account, grants, ability. The session is looked up on every
// request.

import {awaitWriteOrContinueInBackground, buildAbility, type Deps, type Module, mandateAgencyKey} from '#core'
import {Refusal} from '#lib'
import {getRequestedLanguage, type Middleware} from '#web'
import {getCachedActorAndAbility} from '../account/account-actor.ts'
import {isWithinMinutes, secondFactorTimeoutMinutes} from '../mfa/mfa.ts'
import {createSessionActivityRecorder, createSessionFinder, wasSessionUsedRecently} from './session.store.ts'

export const sessionCookie = 'mukda_session'

/** Sets `state.account` and `state.caller` from the session cookie; without one, nobody is signed in. */
export function authenticate(deps: Deps): Middleware {
  const sessionOf = createSessionFinder(deps)
  const touch = createSessionActivityRecorder(deps)
  return async function findCaller(ctx, next) {
    const token = ctx.cookies.get(sessionCookie)
    if (!token) return next()
    const now = deps.clock.now()
    const today = deps.clock.today()
    const session = await sessionOf(token, now)
    if (!session) return next()
    if (session.awaitsSecond) {
      if (isWithinMinutes(secondFactorTimeoutMinutes, session.createdAt, now))
        ctx.state.sessionAtGate = session.sessionId
      ctx.state.lang = getRequestedLanguage(ctx) ?? session.lang
      return next()
    }
    if (!wasSessionUsedRecently(session.lastSeenAt, now))
      await awaitWriteOrContinueInBackground(deps, touch(session, now))
    const {id, name, lang, officialId, sessionId} = session
    const found = await getCachedActorAndAbility(deps, session, today)
    ctx.state.account = {id, name, lang, officialId, sessionId}
    ctx.state.caller = {...ctx.state.caller, ...found}
    ctx.state.lang = getRequestedLanguage(ctx) ?? lang
    return next()
  }
}

/**
 * Creates middleware that rejects requests from users who are not signed in.
 * @throws Refusal unauthenticated
 */
export const requireSignIn = (): Middleware =>
  function requireAccount(ctx, next) {
    if (ctx.state.account) return next()
    throw new Refusal('unauthenticated', {
      key: ctx.state.sessionAtGate ? 'factor.problem.due' : 'refusal.unauthenticated',
    })
  }

/**
 * Creates the function that builds an actor's ability. Each scope is resolved by the module that owns its type, and
 * then every module adds its permission rules.
 */
export function createAbilityBuilder(modules: Module[], deps: Pick<Deps, 'db' | 'clock'>): Deps['abilityOf'] {
  const resolvers = new Map(modules.flatMap((module) => Object.entries(module.scopes ?? {})))
  const define = modules.flatMap(({abilities, records = {}}) =>
    [abilities, ...Object.values(records).map((kind) => kind.abilities)].filter((each) => each !== undefined),
  )
  return async (actor, db = deps.db) => {
    const reach = new Map<string, string[]>()
    const places = actor.mandates.flatMap((mandate) =>
      mandate.agencyIds.map((unitId) => ({id: mandateAgencyKey(mandate, unitId), scopeKind: 'unit', scopeId: unitId})),
    )
    const today = deps.clock.today()
    const scopes = [...resolvers].map(async ([kind, resolve]) => {
      const grants = [...actor.grants, ...places].filter(({scopeKind}) => scopeKind === kind)
      if (grants.length === 0) return
      for (const [id, units] of await resolve(db, grants, today)) reach.set(id, units)
    })
    const [ties] = await Promise.all([
      Promise.all(modules.map((module) => module.ties?.(db, actor, today) ?? {})),
      ...scopes,
    ])
    return buildAbility(define, actor, reach, Object.assign({}, ...ties))
  }
}
