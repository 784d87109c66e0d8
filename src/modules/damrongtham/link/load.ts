import type {Action, Deps, Translate} from '#core'
import type {Ctx} from '#web'
import {serviceLinks} from './link.store.ts'
import {linkPath, linksPath} from './link.ts'
import type {LinkTable} from './tables.ts'

/**
 * Loads the referral whose ID is in the URL, and checks the user's permission for `action`.
 * @throws Refusal not-found; forbidden
 */
export async function requireServiceLink(ctx: Ctx, {db}: Deps, action: Action<'Link'> = 'open'): Promise<LinkTable> {
  return serviceLinks.require(db, ctx.state.caller.ability, String(ctx.params.id), action)
}

export const linkCrumbs = ({id, letter}: LinkTable, t: Translate) => [
  {label: t('link.many'), href: linksPath},
  {label: letter ?? t('link.draft'), href: linkPath(id)},
]
