import {type Action, can} from '../../platform/access/ability.ts'
import type {Ctx} from '../../platform/http/context.ts'
import type {Translate} from '../../platform/messages/index.ts'
import {forbidden, notFound} from '../../platform/refusal.ts'
import type {Parts} from '../../platform/slice.ts'
import {links} from './link.store.ts'
import {linkAddress, linkSubject, linksAddress} from './link.ts'
import type {LinkTable} from './tables.ts'

/** The link of the address. @throws Refusal not-found; forbidden */
export async function openLink(ctx: Ctx, {db}: Parts, action: Action<'Link'> = 'open'): Promise<LinkTable> {
  const {ability} = ctx.state.caller
  const link = await links.one(db, ability, String(ctx.params.id))
  if (!link) throw notFound()
  if (!can(ability, action, linkSubject, link)) throw forbidden()
  return link
}

export const linkCrumbs = ({id, letter}: LinkTable, t: Translate) => [
  {label: t('link.many'), href: linksAddress},
  {label: letter ?? t('link.draft'), href: linkAddress(id)},
]

export const versionOf = (ctx: Ctx): number => Number(ctx.state.body.version)
