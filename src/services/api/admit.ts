// Authenticates a request as the owner of its token, within the token's scope.
import {awaitBriefly, type Deps, nameInTrail, system, transact} from '#core'
import {forbidden, notFound, Refusal} from '#lib'
import {actorOn, lacksDemandedFactor, wasSeenRecently} from '#services/accounts'
import {type Ctx, chosenLang, routeAt} from '#web'
import {areaOf, descriptionPath, isOpened} from './reach.ts'
import {endWithoutFactor} from './token.actions.ts'
import {touchToken, usableToken} from './token.store.ts'
import {areasIn, type TokenTable} from './token.ts'

/** @throws Refusal unauthenticated, the same for every token that does not work; forbidden: outside its scope */
export async function admit(ctx: Ctx, deps: Deps, secret: string): Promise<void> {
  const now = deps.clock.now()
  const today = deps.clock.today()
  const token = await usableToken(deps.db, secret, today)
  // A role or a setting that begins on a later day has no event on that day which would end the token.
  const lacksFactor = token && (await lacksDemandedFactor(deps.db, token.accountId, today))
  if (lacksFactor) await transact(deps, {...ctx.state.caller, actor: system}, endWithoutFactor)
  if (!token || lacksFactor) {
    ctx.set('WWW-Authenticate', 'Bearer error="invalid_token"')
    throw new Refusal('unauthenticated', {key: 'token.refused.unknown'})
  }
  const {id, name, accountId, ownerName, lang, officialId, lastUsedAt} = token
  ctx.state.lang = chosenLang(ctx) ?? lang
  if (lastUsedAt === null || !wasSeenRecently(lastUsedAt, now))
    await awaitBriefly(
      deps,
      touchToken(deps.db, id, now).catch(() => {}),
    )
  const named = nameInTrail({name: ownerName, token})
  ctx.state.account = {id: accountId, name: named, lang, officialId, sessionId: ''}
  const why = await hindrance(deps, token, ctx.method, ctx.path)
  if (why) throw why === 'missing' ? notFound() : forbidden(`token.refused.${why}`)
  // This ability is never cached, because what tokens may not access can change while nobody's roles do.
  const {db} = deps
  const actor = {...(await actorOn(db, {id: accountId, name: ownerName, officialId}, today)), token: {id, name}}
  ctx.state.caller = {...ctx.state.caller, actor, ability: await deps.abilityOf(actor, db)}
  ctx.state.reaches = async (path) => (await hindrance(deps, token, 'GET', path)) === null
}

async function hindrance(deps: Deps, token: TokenTable, method: string, path: string) {
  const reads = method === 'GET' || method === 'HEAD'
  if (reads && path === descriptionPath) return null
  const area = areaOf(deps.modules, method, path)
  if (area === null) return 'closed'
  if (!areasIn(token).includes(area)) return 'area'
  if (!reads && token.access !== 'write') return 'readOnly'
  // The route decides, not the path: a new `/officials/secrets` must not pass as `/officials/:id`.
  const route = await routeAt(deps, method, path)
  if (route === null) return 'missing'
  return isOpened(reads ? 'GET' : method, route) ? null : 'closed'
}
