import type {Translate} from '#core'
import type {Problem} from '#lib'
import {type FieldDefinition, formModel, pageHead, pagerOf, withQuery} from '#web'
import type {PageHit} from './pages.ts'
import type {Reading} from './query.ts'
import {excerptOf, longestQuestion, type SearchQuery, searchPath} from './search.ts'
import type {Hit, Kind} from './source.ts'

export type Found = {
  asked: SearchQuery
  readings: Reading[]
  pages: PageHit[]
  /** Records whose names differ slightly from what was typed. */
  similar: Hit[]
  help: (PageHit & {inTitle: boolean})[]
  groups: {kind: Kind; hits: Hit[]; more: boolean}[]
}

type Typed = Record<string, string>

const resultsPath = ({q, from, to}: Typed, more: Typed = {}) => withQuery(searchPath, {q, from, to, ...more})

const mostSuggested = 8
const mostPagesSuggested = 3

/**
 * Builds the suggestions shown while typing, with pages first and help last. Every record type gets one hit before any
 * type gets a second.
 */
export function suggestions({pages, help, groups, similar}: Found, typed: Typed, t: Translate) {
  const all = groups.flatMap(({kind, hits}) =>
    hits.map(({href, title, under, day}, rank) => ({href, title, under, day, rank, kind: t(`search.kind.${kind}`)})),
  )
  const best = new Set(all.toSorted((a, b) => a.rank - b.rank).slice(0, mostSuggested))
  const named = pages.slice(0, mostPagesSuggested).map((page) => ({...page, day: null, kind: t('search.page')}))
  const near = similar.map(({href, title, under}) => ({href, title, under, day: null, kind: t('search.similar')}))
  const tasks = help
    .filter(({inTitle}) => inTitle || named.length + all.length + near.length === 0)
    .slice(0, mostPagesSuggested)
    .map((task) => ({...task, day: null, kind: t('help.title')}))
  return {items: [...named, ...all.filter((item) => best.has(item)), ...near, ...tasks], all: resultsPath(typed)}
}

type Shown = {typed: Typed; problems: Problem[]; offered: Kind[]; found: Found | null}

export function searchPage({typed, problems, offered, found}: Shown, t: Translate) {
  const title = t('search.title')
  const options = offered.map((value) => ({value, label: t(`search.kind.${value}`)}))
  const fields: FieldDefinition[] = [
    {name: 'q', kind: 'text', label: 'search.field.q', max: longestQuestion, autocomplete: 'off'},
    {name: 'kind', kind: 'select', label: 'search.field.kind', blank: 'search.allKinds', options},
    {name: 'from', kind: 'date', label: 'search.field.from', optional: true},
    {name: 'to', kind: 'date', label: 'search.field.to', optional: true},
  ]
  const {kind: only = null, from = null, to = null, after = null} = found?.asked ?? {}
  const groups = (found?.groups ?? []).map(({kind, hits, more}) => ({
    kind,
    label: t(`search.kind.${kind}`),
    items: hits.map((hit) => {
      const {href, title, under, day} = hit
      return {href, title, under, day, excerpt: excerptOf(hit, found?.readings ?? [])}
    }),
    more: more && !only ? resultsPath(typed, {kind}) : null,
  }))
  const pages = found?.pages ?? []
  const help = found?.help ?? []
  const similar = (found?.similar ?? []).map(({href, title, under}) => ({href, title, under}))
  const [group] = found?.groups ?? []
  const next = only && group?.more ? resultsPath(typed, {kind: only, after: group.hits.at(-1)?.place ?? ''}) : null
  const first = only && after ? resultsPath(typed, {kind: only}) : null
  const everywhere = only || from || to ? {label: t('search.everywhere'), href: resultsPath({q: typed.q ?? ''})} : null
  return {
    ...pageHead(title),
    lead: found ? t(from || to ? 'search.leadDated' : 'search.lead', {q: found.asked.q ?? ''}) : t('search.hint'),
    form: formModel({fields, submission: null}, typed, problems, t),
    narrowed: Boolean(typed.kind || typed.from || typed.to),
    pages,
    help,
    groups,
    similar,
    pager: pagerOf(first, next),
    empty:
      found && pages.length + help.length + groups.length + similar.length === 0
        ? {why: t('search.none'), todo: t('search.noneTodo'), action: everywhere}
        : null,
  }
}
