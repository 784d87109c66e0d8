// Authenticates a request as the owner of its token, within the token's scope.
import {awaitBriefly, type Deps, nameInTrail} from '#core'
import {forbidden, Refusal} from '#lib'
import {actorOn, wasSeenRecently} from '#services/accounts'
import {type Ctx, chosenLang} from '#web'
import {areaOf, descriptionPath} from './reach.ts'
import {touchToken, usableToken} from './token.store.ts'
import {areasIn, type TokenTable} from './token.ts'

/** @throws Refusal unauthenticated, the same for every token that does not work; forbidden: outside its scope */
export async function admit(ctx: Ctx, deps: Deps, secret: string): Promise<void> {
  const now = deps.clock.now()
  const today = deps.clock.today()
  const token = await usableToken(deps.db, secret, today)
  if (!token) {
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
  const why = hindrance(deps, token, ctx.method, ctx.path)
  if (why) throw forbidden(`token.refused.${why}`)
  // This ability is never cached, because what tokens may not access can change while nobody's roles do.
  const {db} = deps
  const actor = {...(await actorOn(db, {id: accountId, name: ownerName, officialId}, today)), token: {id, name}}
  ctx.state.caller = {...ctx.state.caller, actor, ability: await deps.abilityOf(actor, db)}
  ctx.state.reaches = (path) => hindrance(deps, token, 'GET', path) === null
}

function hindrance({modules}: Deps, token: TokenTable, method: string, path: string) {
  const reads = method === 'GET' || method === 'HEAD'
  if (reads && path === descriptionPath) return null
  const area = areaOf(modules, method, path)
  if (area === null) return 'closed'
  if (!areasIn(token).includes(area)) return 'area'
  return reads || token.access === 'write' ? null : 'readOnly'
}
