// The frame around every page: navigation, the reader's name, and a message after a change.
import {type Ability, type Caller, type Deps, langs, translator} from '#core'
import {cacheFor} from '#lib'
import type {Ctx} from '../http/context.ts'
import {takeFlash, takeSaved} from './flash.ts'
import type {NavEntry} from './navigation.ts'

const mostEntries = 7

export function layoutModel(ctx: Ctx, deps: Deps) {
  const {lang, account, caller} = ctx.state
  const t = translator(lang)
  const other = lang === 'th' ? 'en' : 'th'
  const roleKeys = [...new Set(caller.actor.grants.map((grant) => `role.${grant.role}`))]
  return {
    lang,
    otherLang: {label: t(`layout.language.${other}`), href: withLang(ctx, other)},
    product: t('layout.product'),
    banner: deps.config.demo ? t('layout.demoBanner', {today: deps.clock.today()}) : null,
    nav: account ? navigation(ctx, deps) : [],
    user: account ? {name: account.name, roleNames: roleKeys.map((key) => t(key))} : null,
    path: ctx.path,
    saved: takeSaved(ctx),
    formPage: ctx.method === 'POST' && ctx.status >= 400 && ctx.status < 500 ? shownUrl(ctx) : null,
    flash: takeFlash(ctx),
  }
}

/** A refused form is shown at its POST path, which may have no page, so the Referer says which page it came from. */
function shownAt(ctx: Ctx): {path: string; querystring: string} {
  const from = ctx.method === 'POST' ? URL.parse(ctx.get('Referer')) : null
  return from ? {path: from.pathname, querystring: from.search.slice(1)} : ctx
}

/** The page on which the request was made: that of its form, or the one asked for. */
export function shownUrl(ctx: Ctx): string {
  const {path, querystring} = shownAt(ctx)
  return querystring === '' ? path : `${path}?${querystring}`
}

function withLang(ctx: Ctx, lang: string): string {
  const {path, querystring} = shownAt(ctx)
  if (querystring === '') return `${path}?lang=${lang}`
  if (!querystring.includes('lang=')) return `${path}?${querystring}&lang=${lang}`
  const query = new URLSearchParams(querystring)
  query.set('lang', lang)
  return `${path}?${query}`
}

/** `addresses`: its own address and those under it. */
type Entry = {label: string; href: string; icon: string; addresses: string[]}

type Rail = {label: string; href: string; icon: string; current: boolean}[]

/** The menu of an ability, cached as long as the ability lives. */
const cachedMenu = cacheFor<Ability, Entry[]>(langs.length)
const cachedRail = cacheFor<Ability, Rail>(50)

function navigation(ctx: Ctx, deps: Deps): Rail {
  const {lang, caller} = ctx.state
  const menu = cachedMenu(caller.ability, lang, () => menuOf(ctx, deps))
  const at = placeOf(ctx.path, menu)
  const make = () => menu.map(({label, href, icon}) => ({label, href, icon, current: href === at}))
  return cachedRail(caller.ability, `${lang} ${at}`, make)
}

function menuOf(ctx: Ctx, deps: Deps): Entry[] {
  const t = translator(ctx.state.lang)
  return entriesFor(deps, ctx.state.caller).rail.map(({label, href, icon, under = []}) => ({
    label: t(label),
    href,
    icon,
    addresses: [href, ...under],
  }))
}

/** The navigation entries of a caller: those on the rail, and the rest, for which it has no room. */
export function entriesFor({modules}: Pick<Deps, 'modules'>, {ability, actor}: Pick<Caller, 'ability' | 'actor'>) {
  const mine = modules.flatMap((module) => module.nav ?? []).filter((entry) => entry.shows(ability, actor, modules))
  const last = mine.filter(({place}) => place === 'end')
  const first = mine.filter(({place}) => place !== 'end')
  const freeSlots = Math.max(0, mostEntries - last.length)
  const seldom = (entry: NavEntry) => entry.seldom?.(ability) ?? false
  const byNeed = [...first.filter((entry) => !seldom(entry)), ...first.filter(seldom)]
  const inRail = new Set(byNeed.slice(0, freeSlots))
  return {
    rail: [...first.filter((entry) => inRail.has(entry)), ...last],
    rest: first.filter((entry) => !inRail.has(entry)),
  }
}

/** The entry that matches a path best, by its own address or by one of those under it. */
function placeOf(path: string, entries: readonly Entry[]): string | null {
  let place: string | null = null
  let longest: number = 0
  for (const {href, addresses} of entries)
    for (const prefix of addresses)
      if (prefix.length > longest && isUnder(path, prefix)) [place, longest] = [href, prefix.length]
  return place
}

const isUnder = (path: string, href: string) =>
  href === '/' ? path === '/' : path === href || path.startsWith(`${href}/`)
