// Fields that the JSON of the home page has had since its release, and that Today itself does not show.

import {type Actor, type Deps, type Grant, modulesFor, recordKinds, type Translate} from '#core'
import {agencyOf} from '#modules/personnel'
import {readSetting} from '#services/settings'
import {type Collected, type Task, type Tile, waits} from '#services/tasks'
import {addDays, type Day, daysBetween, formatDay, type Lang} from '#thai'
import {type Ctx, entriesFor, groupIcons, translatorFor} from '#web'
import {dayText} from './today.page.ts'

/** How many days ahead have a heading each. What is due later is folded. */
const daysAhead = 14

type Item = {label: string; note: string | null; href: string; tone: string}

export async function fieldsForPrograms(ctx: Ctx, deps: Deps, {tiles, tasks}: Collected) {
  const {lang, caller} = ctx.state
  const t = translatorFor(ctx)
  const today = deps.clock.today()
  const [panels, office, roles, agency] = await Promise.all([
    Promise.all(modulesFor(deps, caller).map((module) => module.firstPage?.(deps, caller, lang) ?? [])),
    readSetting(deps.db, 'office.name', today),
    rolesOf(deps, caller.actor, lang),
    agencyOf(deps, caller),
  ])
  const textOf = ({label}: Tile) => t(label.key, label.values)
  const noteOf = ({about, dueOn}: Tile) =>
    [about && t(about.key, about.values), dueOn && formatDay(dueOn, lang, 'long')].filter(Boolean).join(' · ') || null
  const awaits = tiles.filter(waits).map((tile) => ({
    label: textOf(tile),
    note: tile.count === null ? noteOf(tile) : t('home.count', {count: tile.count}),
    about: noteOf(tile),
    href: tile.href,
    tone: tones[tile.tone],
  }))
  const others = tiles.filter((tile) => !waits(tile))
  const days = tasks.length > 0 ? byDay(tasks, awaits, today, lang, t) : []
  return {
    office: agency ?? office,
    roles: roles.map(({role, place}) => ({role: t(role), place})),
    awaits,
    days,
    overdue: days.find(({id}) => id === 'overdue')?.count ?? null,
    tiles: others
      .filter(({count}) => count !== null)
      .map((tile) => ({
        label: textOf(tile),
        value: (tile.count ?? 0).toLocaleString('en'),
        note: null,
        href: tile.href,
        tone: tones[tile.tone],
      })),
    links: [
      ...entriesFor(deps, caller)
        .filter(({href}) => href !== '/')
        .map(({label, href, group}) => ({label: t(label), href, icon: groupIcons[group]})),
      ...others
        .filter(({count}) => count === null)
        .map((tile) => ({
          label: textOf(tile),
          note: noteOf(tile),
          href: tile.href,
          icon: tile.icon ?? 'chevron-right',
        })),
      ...ownLinks.map((link) => ({...link, label: t(link.label)})),
    ],
    panels: panels.flat(),
  }
}

const ownLinks = [
  {label: 'job.list', href: '/jobs', icon: 'clock'},
  {label: 'notice.line.own', href: '/line', icon: 'link'},
  {label: 'layout.account', href: '/account', icon: 'user'},
]

type RoleHeld = {role: string; place: string | null}

/** The actor's roles today, each with the name of its scope, which the module that owns that kind of scope gives. */
async function rolesOf(deps: Deps, {grants}: Actor, lang: Lang): Promise<RoleHeld[]> {
  const places = new Map<string, string>()
  for (const kind of new Set(grants.map((grant) => grant.scopeKind))) {
    const ids = grants.flatMap((grant) => (grant.scopeKind === kind && grant.scopeId ? [grant.scopeId] : []))
    const named = recordKinds(deps).get(subjectOf(kind))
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

/**
 * Groups in this order: today, with breaches and undated tasks that have arrived; overdue, the oldest first; the other
 * tiles that wait for the reader (`awaits`); the coming days; later; undated. Every task is in exactly one group.
 */
function byDay(tasks: readonly Task[], awaits: readonly Item[], today: Day, lang: Lang, t: Translate) {
  const dayOf = ({dueOn, cameOn}: Task) => dueOn ?? cameOn ?? ''
  const sorted = tasks.toSorted((one, other) => dayOf(one).localeCompare(dayOf(other)))
  const last = addDays(today, daysAhead)
  const itemOf = ({label, about, href}: Task, tone: string, when: string | null = null): Item => ({
    label: t(label.key, label.values),
    note: [t(about.key, about.values), ...(when ? [when] : [])].join(' · '),
    href,
    tone,
  })
  const due = (holds: (day: Day) => boolean) => sorted.filter(({dueOn}) => dueOn !== null && holds(dueOn))
  const undated = sorted.filter(({dueOn}) => dueOn === null)
  const group = (id: string, label: string, items: Item[]) => ({id, label, items, folded: id === 'later'})
  const coming = Map.groupBy(
    due((day) => day > today && day <= last),
    dayOf,
  )
  return [
    group('today', t('home.today'), [
      ...awaits.filter(({tone}) => tone === 'danger'),
      ...due((day) => day === today).map((task) => itemOf(task, 'attention', t('home.dueToday'))),
      ...undated
        .filter(({cameOn}) => cameOn)
        .map((task) => itemOf(task, 'attention', t('home.since', {day: dayOf(task)}))),
    ]),
    group(
      'overdue',
      t('home.overdue'),
      due((day) => day < today).map((task) =>
        itemOf(task, 'attention', t('home.late', {day: dayOf(task), days: daysBetween(dayOf(task), today)})),
      ),
    ),
    group(
      'waiting',
      t('home.waiting'),
      awaits.filter(({tone}) => tone !== 'danger'),
    ),
    ...[...coming].map(([day, some]) =>
      group(
        `on-${day}`,
        dayText(day, lang, t),
        some.map((task) => itemOf(task, 'info')),
      ),
    ),
    group(
      'later',
      t('home.later', {day: last}),
      due((day) => day > last).map((task) => itemOf(task, 'info', formatDay(dayOf(task), lang, 'short'))),
    ),
    group(
      'undated',
      t('home.undated'),
      undated.filter(({cameOn}) => !cameOn).map((task) => itemOf(task, 'neutral')),
    ),
  ]
    .filter(({items}) => items.length > 0)
    .map((each) => ({...each, count: t('home.count', {count: each.items.length})}))
}
