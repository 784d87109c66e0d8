import {type Action, can, type Deps, type Translate} from '#core'
import {forbidden, notFound} from '#lib'
import type {Ctx} from '#web'
import {links} from './link.store.ts'
import {linkPath, linkSubject, linksPath} from './link.ts'
import type {LinkTable} from './tables.ts'

/** The link of the address. @throws Refusal not-found; forbidden */
export async function openLink(ctx: Ctx, {db}: Deps, action: Action<'Link'> = 'open'): Promise<LinkTable> {
  const {ability} = ctx.state.caller
  const link = await links.one(db, ability, String(ctx.params.id))
  if (!link) throw notFound()
  if (!can(ability, action, linkSubject, link)) throw forbidden()
  return link
}

export const linkCrumbs = ({id, letter}: LinkTable, t: Translate) => [
  {label: t('link.many'), href: linksPath},
  {label: letter ?? t('link.draft'), href: linkPath(id)},
]
