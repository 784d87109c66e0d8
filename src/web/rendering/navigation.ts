// The navigation: each module declares its entries, and a person sees all that are his, in the same groups and order.
import {type Ability, type Actor, type Caller, type Deps, modulesFor, type Reader, type Role, translator} from '#core'
import {cacheFor} from '#lib'
import type {Lang} from '#thai'

/** The groups in their order, each with its icon. */
export const groupIcons = {
  work: 'home',
  audit: 'briefcase',
  people: 'people',
  performance: 'chart',
  committees: 'gavel',
  complaints: 'inbox',
  governance: 'shield',
  office: 'settings',
} as const

export type NavEntry = {
  label: string
  href: string
  group: keyof typeof groupIcons
  /** Its place within the group. Without one it comes last. */
  order?: number
  /** Further paths that belong to this entry, where they do not begin with its own. */
  under?: string[]
  /**
   * `when-empty`: the entry is an inbox, which is hidden while none of the reader's tasks lies under it. `always`: a link on
   * Today leads there. A hidden entry is still shown on its own pages, and search finds it.
   */
  hidden?: 'when-empty' | 'always'
  /**
   * For a list that is only an inbox for some readers, and whose rows need not be tasks. The entry is hidden while this
   * returns true and none of the reader's tasks lies under the entry. The answer is cached for some minutes.
   */
  isEmptyInbox?(db: Reader, caller: Caller): Promise<boolean>
  shows(ability: Ability, actor: Actor, deps: Pick<Deps, 'modules' | 'config'>): boolean
}

declare module '#core' {
  interface Module {
    nav?: NavEntry[]
  }
}

const groups = Object.keys(groupIcons)

/** The entries of an ability, cached as long as the ability lives. */
const cachedEntries = cacheFor<Ability, NavEntry[]>(1)

/** The entries of a caller, in the order of the navigation. */
export function entriesFor(
  deps: Pick<Deps, 'modules' | 'config'>,
  {ability, actor}: Pick<Caller, 'ability' | 'actor'>,
) {
  const rank = ({group, order = 99}: NavEntry) => groups.indexOf(group) * 100 + order
  return cachedEntries(ability, '', () =>
    modulesFor(deps, {ability})
      .flatMap((module) => module.nav ?? [])
      .filter((entry) => entry.shows(ability, actor, deps))
      .sort((one, other) => rank(one) - rank(other)),
  )
}

const isUnder = (path: string, href: string) =>
  href === '/' ? path === '/' : path === href || path.startsWith(`${href}/`)

/** The entry that matches a path best, by its own path or by one of those under it. */
export function entryAt(path: string, entries: readonly NavEntry[]): NavEntry | null {
  let found: NavEntry | null = null
  let longest = 0
  for (const entry of entries)
    for (const href of [entry.href, ...(entry.under ?? [])])
      if (href.length > longest && isUnder(path, href)) {
        found = entry
        longest = href.length
      }
  return found
}

/** Pages that are opened from the top bar or the account's menu. */
const besideEntries = ['/account', '/help', '/jobs', '/search']

/** Somebody who has no entry for a page has come to it from a task, so Today is marked. */
const markedAt = (path: string, entries: readonly NavEntry[]): NavEntry | null =>
  entryAt(path, entries) ?? (besideEntries.some((href) => isUnder(path, href)) ? null : entryAt('/', entries))

/** So many entries fit on a small screen with all groups open. */
const mostWhenAllOpen = 14

/** How much waits for the reader, by the path of an entry. An entry under which he has no task at all is missing. */
export type NavCounts = ReadonlyMap<string, number>

/** The group in which each role does its own work. For somebody with several roles, the first one here decides. */
const groupOfRole: [Role[], NavEntry['group']][] = [
  [['hr-head', 'hr-officer', 'agency-hr-clerk'], 'people'],
  [['chief-auditor', 'auditor', 'external-assessor', 'peer-reviewer'], 'audit'],
  [['centre-head', 'centre-officer'], 'complaints'],
  [['committee-secretary'], 'committees'],
  [['control-secretary', 'privacy-officer'], 'governance'],
  [['administrator', 'front-office'], 'office'],
  [['governor', 'deputy-governor', 'head-of-office', 'unit-head'], 'people'],
  [['auditee-contact'], 'audit'],
  [['centre-contact'], 'complaints'],
  [['control-contact'], 'governance'],
  [['committee-member'], 'committees'],
]

const ownGroup = ({grants}: Actor): NavEntry['group'] =>
  groupOfRole.find(([roles]) => grants.some(({role}) => roles.includes(role)))?.[1] ?? 'people'

/** The first group and the current one are open. On a page of the first group, the group of the reader's role is open too. */
export function navigation(
  allowed: readonly NavEntry[],
  path: string,
  counts: NavCounts | undefined,
  actor: Actor,
  lang: Lang,
  emptyInboxes?: ReadonlySet<string>,
) {
  const t = translator(lang)
  const current = markedAt(path, allowed)
  const isHidden = ({hidden, href}: NavEntry) =>
    hidden === 'always' || ((hidden || emptyInboxes?.has(href)) && counts && !counts.has(href))
  const entries = allowed.filter((entry) => entry === current || !isHidden(entry))
  const all = [...Map.groupBy(entries, ({group}) => group)].map(([group, own]) => ({
    group,
    label: t(`layout.group.${group}`),
    icon: groupIcons[group],
    count: own.reduce((sum, {href}) => sum + (counts?.get(href) ?? 0), 0),
    entries: own.map((entry) => ({
      label: t(entry.label),
      href: entry.href,
      icon: groupIcons[group],
      current: entry === current,
      count: counts?.get(entry.href) ?? 0,
      countHref: `/?counted=${entry.href}`,
    })),
  }))
  const second = current === null || current.group === 'work' ? ownGroup(actor) : current.group
  return all.map(({group, ...shown}) => ({
    ...shown,
    isLink: shown.entries.length === 1,
    isOpen: entries.length <= mostWhenAllOpen || group === 'work' || group === second,
  }))
}
