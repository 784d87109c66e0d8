import type {Translate} from '#core'
import type {Problem} from '#lib'
import {buildPager, type FieldDefinition, formModel, pageHead, withQuery} from '#web'
import type {PageHit} from './pages.ts'
import type {QueryVariant} from './query.ts'
import {buildHitExcerpt, maxSearchQueryLength, type SearchQuery, searchPath} from './search.ts'
import type {SearchHit, SearchKind} from './source.ts'

export type SearchResults = {
  asked: SearchQuery
  readings: QueryVariant[]
  pages: PageHit[]
  /** Records whose names differ slightly from what was typed. */
  similar: SearchHit[]
  help: (PageHit & {inTitle: boolean})[]
  groups: {kind: SearchKind; hits: SearchHit[]; more: boolean}[]
}

type SearchInput = Record<string, string>

const resultsPath = ({q, from, to}: SearchInput, more: SearchInput = {}) =>
  withQuery(searchPath, {q, from, to, ...more})

const maxSuggestedRecords = 8
const maxSuggestedPages = 3

/**
 * Builds the suggestions shown while typing, with pages first and help last. Every record type gets one hit before any
 * type gets a second.
 */
export function buildSearchSuggestions(
  {pages, help, groups, similar}: SearchResults,
  typed: SearchInput,
  t: Translate,
) {
  const all = groups.flatMap(({kind, hits}) =>
    hits.map(({href, title, under, day}, rank) => ({href, title, under, day, rank, kind: t(`search.kind.${kind}`)})),
  )
  const best = new Set(all.toSorted((a, b) => a.rank - b.rank).slice(0, maxSuggestedRecords))
  const named = pages.slice(0, maxSuggestedPages).map((page) => ({...page, day: null, kind: t('search.page')}))
  const near = similar.map(({href, title, under}) => ({href, title, under, day: null, kind: t('search.similar')}))
  const tasks = help
    .filter(({inTitle}) => inTitle || named.length + all.length + near.length === 0)
    .slice(0, maxSuggestedPages)
    .map((task) => ({...task, day: null, kind: t('help.title')}))
  return {items: [...named, ...all.filter((item) => best.has(item)), ...near, ...tasks], all: resultsPath(typed)}
}

type SearchPageData = {typed: SearchInput; problems: Problem[]; offered: SearchKind[]; found: SearchResults | null}

export function searchPage({typed, problems, offered, found}: SearchPageData, t: Translate) {
  const title = t('search.title')
  const options = offered.map((value) => ({value, label: t(`search.kind.${value}`)}))
  const fields: FieldDefinition[] = [
    {name: 'q', kind: 'text', label: 'search.field.q', max: maxSearchQueryLength, autocomplete: 'off'},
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
      return {href, title, under, day, excerpt: buildHitExcerpt(hit, found?.readings ?? [])}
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
    pager: buildPager(first, next),
    empty:
      found && pages.length + help.length + groups.length + similar.length === 0
        ? {why: t('search.none'), todo: t('search.noneTodo'), action: everywhere}
        : null,
  }
}
