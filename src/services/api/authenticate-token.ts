// Authenticates a request as the owner of its token, within the token's scope.
import {
  awaitWriteOrContinueInBackground,
  type Deps,
  formatActorNameForAuditTrail,
  listEnabledModules,
  systemActor,
  transact,
} from '#core'
import {forbidden, Refusal} from '#lib'
import {buildAccountActor, lacksRequiredFactor, wasSessionUsedRecently} from '#services/accounts'
import {type Ctx, getRequestedLanguage} from '#web'
import {findOperation, openApiPath} from './find-operation.ts'
import type {Operation} from './operation.ts'
import {revokeTokensMissingRequiredMfa} from './token.actions.ts'
import {findUsableToken, updateTokenLastUsedAt} from './token.store.ts'
import {parseTokenAreas, type TokenTable} from './token.ts'

/**
 * Authenticates an API token and sets the request's caller to the token's owner.
 * @returns the operation that the request calls, or null if it reads the description
 * @throws Refusal unauthenticated, with one message for all unusable tokens; forbidden outside the token's scope
 */
export async function authenticateToken(ctx: Ctx, deps: Deps, secret: string): Promise<Operation | null> {
  const now = deps.clock.now()
  const today = deps.clock.today()
  const token = await findUsableToken(deps.db, secret, today)
  // The second-factor requirement is checked on every request, because a future-dated role or setting takes effect
  // without an event that would revoke the token.
  const lacksFactor = token && (await lacksRequiredFactor(deps.db, token.accountId, today))
  if (lacksFactor) await transact(deps, {...ctx.state.caller, actor: systemActor}, revokeTokensMissingRequiredMfa)
  if (!token || lacksFactor) {
    ctx.set('WWW-Authenticate', 'Bearer error="invalid_token"')
    throw new Refusal('unauthenticated', {key: 'token.refused.unknown'})
  }
  const {id, name, accountId, ownerName, lang, officialId, lastUsedAt} = token
  ctx.state.lang = getRequestedLanguage(ctx) ?? lang
  if (lastUsedAt === null || !wasSessionUsedRecently(lastUsedAt, now))
    await awaitWriteOrContinueInBackground(
      deps,
      updateTokenLastUsedAt(deps.db, id, now).catch(() => {}),
    )
  const named = formatActorNameForAuditTrail({name: ownerName, token})
  ctx.state.account = {id: accountId, name: named, lang, officialId, sessionId: ''}
  const called = await requireOperationInScope(ctx, deps, token)
  // A token's ability is never cached, because the restrictions on tokens can change without any change of roles.
  const {db} = deps
  const actor = {
    ...(await buildAccountActor(db, {id: accountId, name: ownerName, officialId}, today)),
    token: {id, name},
  }
  ctx.state.caller = {...ctx.state.caller, actor, ability: await deps.abilityOf(actor, db)}
  if (!called) return null
  if (!listEnabledModules(deps, ctx.state.caller).includes(called.module)) throw forbidden('refusal.moduleOff')
  return called.operation
}

/** Finds the operation that the request calls. Returns null for the description, which every token may read. */
async function requireOperationInScope(ctx: Ctx, deps: Deps, token: TokenTable) {
  const method = ctx.method === 'HEAD' ? 'GET' : ctx.method
  if (method === 'GET' && ctx.path === openApiPath) return null
  const called = await findOperation(deps, method, ctx.path)
  if (!called) throw forbidden('token.refused.closed')
  Object.assign(ctx, {params: called.params, routerPath: called.operation.path})
  if (!parseTokenAreas(token).includes(called.area)) throw forbidden('token.refused.area')
  if (method === 'POST' && token.access !== 'write') throw forbidden('token.refused.readOnly')
  return called
}
