// The navigation menu. Each module declares its entries, and every user sees the permitted entries in the same groups
// and order.
import {
  type Ability,
  type Actor,
  type Caller,
  type Deps,
  hasOfficeRole,
  listEnabledModules,
  type Reader,
  type Role,
  type Translate,
  translator,
} from '#core'
import {createObjectCache} from '#lib'
import type {Lang} from '#thai'
import {markModelReusable} from './render.ts'

/** The icon of each group in the navigation menu. The order of the keys is the order of the menu. */
const navigationGroupIcons = {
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
  group: keyof typeof navigationGroupIcons
  /** The entry's position within its group. Entries without an order come last. */
  order?: number
  /** Further paths for which this entry is highlighted, besides those that begin with `href`. */
  under?: string[]
  /**
   * When to hide the entry. `when-empty`: it is an inbox, hidden while the user has no tasks under it. `always`: it is
   * reached by a link on the Today page. A hidden entry still appears on its own pages and in search.
   */
  hidden?: 'when-empty' | 'always'
  /** Hides the entry in the same way from users without an office role. See `hasOfficeRole`. */
  isForOffice?: true
  /**
   * Returns whether this entry's list is an empty inbox for the user. If so, the menu hides the entry, unless the user
   * has a pending task on its pages. Define it for a list that some users use only as an inbox, and that can hold items
   * other than tasks. The result is cached for a few minutes.
   */
  isEmptyInbox?(db: Reader, caller: Caller): Promise<boolean>
  shows(ability: Ability, actor: Actor, deps: Pick<Deps, 'modules' | 'config'>): boolean
}

declare module '#core' {
  interface Module {
    nav?: NavEntry[]
  }
}

const groups = Object.keys(navigationGroupIcons)

/** The permitted navigation entries, cached for the lifetime of each ability. */
const cachedEntries = createObjectCache<Ability, NavEntry[]>(1)

/** Lists the navigation entries that a caller may see, in menu order. */
export function listNavEntries(
  deps: Pick<Deps, 'modules' | 'config'>,
  {ability, actor}: Pick<Caller, 'ability' | 'actor'>,
) {
  const rank = ({group, order = 99}: NavEntry) => groups.indexOf(group) * 100 + order
  return cachedEntries(ability, '', () =>
    listEnabledModules(deps, {ability})
      .flatMap((module) => module.nav ?? [])
      .filter((entry) => entry.shows(ability, actor, deps))
      .sort((one, other) => rank(one) - rank(other)),
  )
}

const isUnder = (path: string, href: string) =>
  href === '/' ? path === '/' : path.startsWith(href) && (path[href.length] ?? '/') === '/'

const cachedEntriesByPath = createObjectCache<readonly NavEntry[], Map<string, NavEntry>>(1)

/** Finds the navigation entry whose `href` or `under` path is the longest prefix of `path`. */
export function findNavEntry(path: string, entries: readonly NavEntry[]): NavEntry | null {
  const byPath = cachedEntriesByPath(entries, '', () => indexEntriesByPath(entries))
  if (path === '/') return byPath.get(path) ?? null
  for (let end = path.length; end > 1; end = path.lastIndexOf('/', end - 1)) {
    const entry = byPath.get(path.slice(0, end))
    if (entry) return entry
  }
  return null
}

/** If several entries have the same path, the first one is kept. */
function indexEntriesByPath(entries: readonly NavEntry[]): Map<string, NavEntry> {
  const byPath = new Map<string, NavEntry>()
  for (const entry of entries) for (const href of [entry.href, ...(entry.under ?? [])]) byPath.getOrInsert(href, entry)
  return byPath
}

/** Pages that are opened from the top bar or the account's menu. */
const pathsOutsideMenu = ['/account', '/help', '/jobs', '/search']

/**
 * Chooses the menu entry to highlight. If the current page is not in the user's menu, the user is assumed to have come
 * from a task on the Today page, so Today is highlighted.
 */
const findHighlightedEntry = (path: string, entries: readonly NavEntry[]): NavEntry | null =>
  findNavEntry(path, entries) ??
  (pathsOutsideMenu.some((href) => isUnder(path, href)) ? null : findNavEntry('/', entries))

/** With at most this many entries, all groups are expanded, because they still fit on a small screen. */
const maxWhenAllOpen = 14

/**
 * The number of the user's pending tasks, keyed by the path of a navigation entry. Entries with no tasks at all are
 * absent.
 */
export type NavCounts = ReadonlyMap<string, number>

/** The main navigation group of each role. For a user with several roles, the first match in this list applies. */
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

/** Many users and pages have the same menu, so its view model and HTML are shared. The owner is the translator. */
const cachedMenu = createObjectCache<Translate, ReturnType<typeof buildMenu>>(200)

/**
 * Builds the view model of the navigation. The `work` group and the current group are expanded. On a page of the `work`
 * group, the main group of the user's role is expanded too.
 */
export function buildNavigation(
  allowed: readonly NavEntry[],
  path: string,
  counts: NavCounts | undefined,
  actor: Actor,
  lang: Lang,
  emptyInboxes?: ReadonlySet<string>,
) {
  const t = translator(lang)
  const current = findHighlightedEntry(path, allowed)
  const isHidden = ({hidden, isForOffice, href}: NavEntry) =>
    hidden === 'always' ||
    (isForOffice && !hasOfficeRole(actor)) ||
    ((hidden || emptyInboxes?.has(href)) && counts && !counts.has(href))
  const entries = allowed.filter((entry) => entry === current || !isHidden(entry))
  const second = current === null || current.group === 'work' ? ownGroup(actor) : current.group
  let key = `${second} ${current && entries.indexOf(current)}`
  for (const entry of entries) key += ` ${numberEntry(entry)}:${counts?.get(entry.href) ?? 0}`
  return cachedMenu(t, key, () => markModelReusable(buildMenu(entries, current, second, counts, t)))
}

const entryNumbers = new WeakMap<NavEntry, number>()
let lastEntryNumber = 0
const numberEntry = (entry: NavEntry) => entryNumbers.getOrInsertComputed(entry, () => ++lastEntryNumber)

function buildMenu(
  entries: readonly NavEntry[],
  current: NavEntry | null,
  second: NavEntry['group'],
  counts: NavCounts | undefined,
  t: Translate,
) {
  const all = [...Map.groupBy(entries, ({group}) => group)].map(([group, own]) => ({
    group,
    label: t(`layout.group.${group}`),
    icon: navigationGroupIcons[group],
    count: own.reduce((sum, {href}) => sum + (counts?.get(href) ?? 0), 0),
    entries: own.map((entry) => ({
      label: t(entry.label),
      href: entry.href,
      icon: navigationGroupIcons[group],
      current: entry === current,
      count: counts?.get(entry.href) ?? 0,
      countHref: `/?counted=${entry.href}`,
    })),
  }))
  return all.map(({group, ...shown}) => ({
    ...shown,
    isLink: shown.entries.length === 1,
    isOpen: entries.length <= maxWhenAllOpen || group === 'work' || group === second,
  }))
}
