// Authenticates a request as the owner of its token, within the token's scope.
import {awaitWriteOrContinueInBackground, type Deps, formatActorNameForAuditTrail, systemActor, transact} from '#core'
import {forbidden, notFound, Refusal} from '#lib'
import {buildAccountActor, lacksRequiredFactor, wasSessionUsedRecently} from '#services/accounts'
import {type Ctx, findRoutePattern, getRequestedLanguage} from '#web'
import {revokeTokensMissingRequiredMfa} from './token.actions.ts'
import {findUsableToken, updateTokenLastUsedAt} from './token.store.ts'
import {parseTokenAreas, type TokenTable} from './token.ts'
import {findRequiredTokenArea, isRouteOpenToTokens, openApiPath} from './token-access.ts'

/**
 * Authenticates an API token and sets the request's caller to the token's owner.
 * @throws Refusal unauthenticated, with one message for all unusable tokens; forbidden outside the token's scope
 */
export async function authenticateToken(ctx: Ctx, deps: Deps, secret: string): Promise<void> {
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
  const why = await findDenialReason(deps, token, ctx.method, ctx.path)
  if (why) throw why === 'missing' ? notFound() : forbidden(`token.refused.${why}`)
  // A token's ability is never cached, because the restrictions on tokens can change without any change of roles.
  const {db} = deps
  const actor = {
    ...(await buildAccountActor(db, {id: accountId, name: ownerName, officialId}, today)),
    token: {id, name},
  }
  ctx.state.caller = {...ctx.state.caller, actor, ability: await deps.abilityOf(actor, db)}
  ctx.state.reaches = async (path) => (await findDenialReason(deps, token, 'GET', path)) === null
}

async function findDenialReason(deps: Deps, token: TokenTable, method: string, path: string) {
  const reads = method === 'GET' || method === 'HEAD'
  if (reads && path === openApiPath) return null
  const area = findRequiredTokenArea(deps.modules, method, path)
  if (area === null) return 'closed'
  if (!parseTokenAreas(token).includes(area)) return 'area'
  if (!reads && token.access !== 'write') return 'readOnly'
  // The allowlist is checked against the matched route, not the path, so that a new route `/officials/secrets` cannot
  // pass as `/officials/:id`.
  const route = await findRoutePattern(deps, method, path)
  if (route === null) return 'missing'
  return isRouteOpenToTokens(reads ? 'GET' : method, route) ? null : 'closed'
}
