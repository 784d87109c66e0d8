// Fields that remain in the home page's JSON for API compatibility, although the Today page does not show them.

import {type Actor, type Deps, type Grant, listEnabledModules, recordKinds, type Translate} from '#core'
import {findCallerAgencyName} from '#modules/personnel'
import {readSetting} from '#services/settings'
import {isTaskPending, type Task} from '#services/tasks'
import {addDays, type Day, daysBetween, formatDay, type Lang} from '#thai'
import {type Ctx, listNavEntries, navigationGroupIcons, translatorFor} from '#web'
import {buildLegacySummaries} from './home-json-summaries.ts'
import {formatDateWithWeekday} from './today.page.ts'

/** How many upcoming days get their own heading. Tasks due later go into one collapsed group. */
const daysAhead = 14

type Item = {label: string; note: string | null; href: string; tone: string}

/**
 * The home page's JSON lists tasks that have a count under `awaits`. For compatibility with the published API, tasks
 * whose label key matches this pattern are listed there too.
 */
const awaitsLabels = /\.tile\b|^(minutes\.remarkTile|personnel\.first|health)\b/

const isInAwaits = ({count, label}: Task) => count !== undefined || awaitsLabels.test(label.key)

export async function buildLegacyHomeFields(ctx: Ctx, deps: Deps, tasks: readonly Task[]) {
  const {lang, caller} = ctx.state
  const t = translatorFor(ctx)
  const today = deps.clock.today()
  const [panels, office, roles, agency] = await Promise.all([
    Promise.all(listEnabledModules(deps, caller).map((module) => module.firstPage?.(deps, caller, lang) ?? [])),
    readSetting(deps.db, 'office.name', today),
    loadRolesWithScopes(deps, caller.actor, lang),
    findCallerAgencyName(deps, caller),
  ])
  const textOf = ({label}: Task) => t(label.key, label.values)
  const noteOf = ({about, dueOn}: Task) =>
    [about && t(about.key, about.values), dueOn && formatDay(dueOn, lang, 'long')].filter(Boolean).join(' · ') || null
  const waiting = [...tasks, ...buildLegacySummaries(tasks, caller, today)].filter(isTaskPending)
  const awaits = waiting.filter(isInAwaits).map((task) => ({
    label: textOf(task),
    note: task.count === undefined ? noteOf(task) : t('home.count', {count: task.count}),
    about: noteOf(task),
    href: task.href,
    tone: tones[task.tone ?? 'due'],
  }))
  const others = tasks.filter((task) => !isTaskPending(task))
  const single = waiting.filter((task) => !isInAwaits(task))
  const days = single.length > 0 ? groupTasksByDate(single, awaits, today, lang, t) : []
  return {
    office: agency ?? office,
    roles: roles.map(({role, place}) => ({role: t(role), place})),
    awaits,
    days,
    overdue: days.find(({id}) => id === 'overdue')?.count ?? null,
    tiles: others
      .filter(({count}) => count !== undefined)
      .map((task) => ({
        label: textOf(task),
        value: (task.count ?? 0).toLocaleString('en'),
        note: null,
        href: task.href,
        tone: tones[task.tone ?? 'due'],
      })),
    links: [
      ...listNavEntries(deps, caller)
        .filter(({href}) => href !== '/')
        .map(({label, href, group}) => ({label: t(label), href, icon: navigationGroupIcons[group]})),
      ...others
        .filter(({count}) => count === undefined)
        .map((task) => ({
          label: textOf(task),
          note: noteOf(task),
          href: task.href,
          icon: task.icon ?? 'chevron-right',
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

type RoleWithScope = {role: string; place: string | null}

/**
 * Lists the user's current roles, each with the name of its scope, such as a unit or committee. The name is supplied by
 * the module that defines that type of scope.
 */
async function loadRolesWithScopes(deps: Deps, {grants}: Actor, lang: Lang): Promise<RoleWithScope[]> {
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

const tones = {neutral: 'neutral', due: 'attention', breached: 'danger', info: 'info'} as const

/**
 * Sorts each task into exactly one group. The groups are, in order:
 * - today, including compliance breaches and received tasks without a due date
 * - overdue, oldest first
 * - the other tasks listed in the API's `awaits` field
 * - the next few days
 * - later
 * - undated
 */
function groupTasksByDate(tasks: readonly Task[], awaits: readonly Item[], today: Day, lang: Lang, t: Translate) {
  const dayOf = ({dueOn, cameOn}: Task) => dueOn ?? cameOn ?? ''
  const sorted = tasks.toSorted((one, other) => dayOf(one).localeCompare(dayOf(other)))
  const last = addDays(today, daysAhead)
  const itemOf = ({label, about, href}: Task, tone: string, when: string | null = null): Item => ({
    label: t(label.key, label.values),
    note: [about && t(about.key, about.values), when].filter(Boolean).join(' · '),
    href,
    tone,
  })
  const due = (holds: (day: Day) => boolean) => sorted.filter(({dueOn}) => dueOn && holds(dueOn))
  const undated = sorted.filter(({dueOn}) => !dueOn)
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
        formatDateWithWeekday(day, lang, t),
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
