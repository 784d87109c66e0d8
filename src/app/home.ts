// The home page, 'My work'. It collects the tiles and tasks of all modules at once, through their hooks.

import {type Actor, batched, type Deps, type Grant, type Module, type Translate} from '#core'
import {agencyOf} from '#modules/personnel'
import {readSetting} from '#services/settings'
import {type Task, type Tile, waits} from '#services/tasks'
import type {Lang} from '#thai'
import {type Ctx, entriesFor, type NavEntry, show, translatorFor} from '#web'
import {byDay, dayText} from './home-days.ts'

export const home: Module = {
  name: 'home',
  pages: {
    under: [''],
    read: async () => (router, deps) => void router.get('/', (ctx) => showHome(ctx, deps)),
  },
  nav: [{label: 'layout.home', href: '/', icon: 'home', shows: () => true}],
}

async function showHome(ctx: Ctx, all: Deps): Promise<void> {
  const deps = {...all, db: batched(all.db)}
  const {lang, caller} = ctx.state
  const [tiles, tasks, panels, office, roles, agency] = await Promise.all([
    fromModules(ctx, deps, (module) => module.tiles?.(deps, caller)),
    fromModules(ctx, deps, (module) => module.tasks?.(deps, caller)),
    fromModules(ctx, deps, (module) => module.firstPage?.(deps, caller, lang)),
    readSetting(deps.db, 'office.name', deps.clock.today()),
    rolesOf(deps, caller.actor, lang),
    agencyOf(deps, caller),
  ])
  const entries = entriesFor(deps, caller).rest
  const found = {tiles: tiles.all, tasks: tasks.all, incomplete: tiles.incomplete || tasks.incomplete}
  const model = homePage(
    {...found, office: agency ?? office, roles, entries, name: caller.actor.name, today: deps.clock.today(), lang},
    translatorFor(ctx),
  )
  show(ctx, deps, 'home', {...model, panels: panels.all})
}

/** When one module fails, the page still shows what the others have, and says that something is missing. */
async function fromModules<T>(ctx: Ctx, deps: Deps, ask: (module: Module) => Promise<T[]> | undefined) {
  const pending = deps.modules.map(async (module) => (await ask(module)) ?? [])
  const answers = await Promise.allSettled(pending)
  const failed = answers.filter((answer) => answer.status === 'rejected')
  for (const {reason} of failed) deps.log.error({err: reason, id: ctx.state.requestId}, 'tiles')
  const all = answers.flatMap((answer) => (answer.status === 'fulfilled' ? answer.value : []))
  return {all, incomplete: failed.length > 0}
}

type RoleHeld = {role: string; place: string | null}

/** The actor's roles today, each with the name of its scope, which the module that owns that kind of scope gives. */
async function rolesOf(deps: Deps, {grants}: Actor, lang: Lang): Promise<RoleHeld[]> {
  const places = new Map<string, string>()
  for (const kind of new Set(grants.map((grant) => grant.scopeKind))) {
    const ids = grants.flatMap((grant) => (grant.scopeKind === kind && grant.scopeId ? [grant.scopeId] : []))
    const named = deps.modules.map((module) => module.records?.[subjectOf(kind)]).find((record) => record?.names)
    if (ids.length === 0 || !named?.names) continue
    for (const [id, name] of await named.names(deps.db, [...new Set(ids)], lang)) places.set(id, name)
  }
  const grantRows = grants.map((grant: Grant) => ({
    role: `role.${grant.role}`,
    place: places.get(grant.scopeId ?? '') ?? null,
  }))
  return grantRows.filter(
    (each, at) => grantRows.findIndex((one) => one.role === each.role && one.place === each.place) === at,
  )
}

const subjectOf = (scopeKind: string) => scopeKind.charAt(0).toUpperCase() + scopeKind.slice(1)

const tones = {neutral: 'neutral', due: 'attention', breached: 'danger', met: 'good', info: 'info'} as const

type Home = {
  tiles: Tile[]
  tasks: Task[]
  incomplete: boolean
  office: string
  roles: RoleHeld[]
  /** Navigation entries for which the rail has no room. */
  entries: NavEntry[]
  name: string
  today: string
  lang: Lang
}

/** First what waits for the reader, then the numbers, then links: tiles without a number. */
function homePage({tiles, tasks, incomplete, office, roles, entries, name, today, lang}: Home, t: Translate) {
  const awaiting = tiles.filter(waits)
  const counted = tiles.filter((tile) => !awaiting.includes(tile) && tile.count !== null)
  const links = tiles.filter((tile) => !awaiting.includes(tile) && tile.count === null)
  const textOf = ({label}: Tile) => t(label.key, label.values)
  const awaits = awaiting.map((tile) => ({
    label: textOf(tile),
    note: tile.count === null ? null : t('home.count', {count: tile.count}),
    href: tile.href,
    tone: tones[tile.tone],
  }))
  const days = tasks.length > 0 ? byDay(tasks, awaits, today, lang, t) : []
  return {
    title: t('home.title'),
    crumbs: [{label: t('home.title'), href: null}],
    office,
    greeting: t('home.greeting', {name}),
    date: dayText(today, lang, t),
    today,
    roles: roles.map(({role, place}) => ({role: t(role), place})),
    awaits,
    days,
    overdue: days.find(({id}) => id === 'overdue')?.count ?? null,
    tiles: counted.map((tile) => ({
      label: textOf(tile),
      value: (tile.count ?? 0).toLocaleString('en'),
      note: null,
      href: tile.href,
      tone: tones[tile.tone],
    })),
    links: [
      ...entries.map(({label, href, icon}) => ({label: t(label), href, icon})),
      ...links.map((tile) => ({label: textOf(tile), href: tile.href, icon: tile.icon ?? 'chevron-right'})),
      {label: t('layout.account'), href: '/account', icon: 'user'},
    ],
    incomplete,
    lost: roles.length === 0 && awaiting.length + counted.length === 0 ? t('home.noRole') : null,
  }
}
