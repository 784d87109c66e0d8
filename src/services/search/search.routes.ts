import type {Deps} from '#core'
import {refusalHttpStatus} from '#lib'
import {type Ctx, parseQueryParams, type Routes, show, translatorFor} from '#web'
import {zodErrorToFieldErrors} from '#web/fields'
import {findHelpHits, findPagesMatchingQuery} from './pages.ts'
import {parseSearchQuery} from './query.ts'
import {buildSearchSuggestions, type SearchResults, searchPage} from './search.page.ts'
import {isQueryLongEnough, type SearchQuery, searchForm, searchPath} from './search.ts'
import {type SearchKind, searchKinds, undatedSearchKinds} from './source.ts'
import {findFuzzySearchHits, findSearchHits, loadAbbreviations, loadSearchSources} from './sources.ts'

const hitLimits = {suggested: 3, ofEachKind: 5, ofOneKind: 30}

export function searchRoutes(router: Routes, deps: Deps): void {
  router.get(searchPath, (ctx) => showSearch(ctx, deps))
}

async function showSearch(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const typed = parseQueryParams(ctx)
  const t = translatorFor(ctx)
  const read = searchForm.safeParse({...typed})
  const sources = await loadSearchSources(deps)
  const offered = searchKinds.filter((kind) =>
    sources.some((source) => source.kind === kind && source.may(caller.ability)),
  )
  // Suggestions use the search page's own URL, so that a user whose session has expired returns to the results after
  // signing in.
  ctx.vary('HX-Request')
  if (ctx.get('HX-Request')) {
    const found = read.success ? await runSearch(ctx, deps, offered, read.data, hitLimits.suggested) : null
    ctx.type = 'html'
    ctx.body = found ? deps.render('search/suggestions', buildSearchSuggestions(found, typed, t), lang) : ''
    return
  }
  const problems = read.success ? [] : zodErrorToFieldErrors(read.error)
  const maxHits = read.data?.kind ? hitLimits.ofOneKind : hitLimits.ofEachKind
  const found = read.success ? await runSearch(ctx, deps, offered, read.data, maxHits) : null
  show(
    ctx,
    deps,
    'search/index',
    searchPage({typed, problems, offered, found}, t),
    read.success ? 200 : refusalHttpStatus.invalid,
  )
}

/** Searches records, pages and help. Returns null if the query is too short. */
async function runSearch(
  ctx: Ctx,
  deps: Deps,
  offered: SearchKind[],
  params: SearchQuery,
  maxHits: number,
): Promise<SearchResults | null> {
  const {q, kind: only, from, to} = params
  const {caller, lang} = ctx.state
  const shortForms = await loadAbbreviations(deps, caller.ability)
  const {readings, named} = parseSearchQuery(q ?? '', shortForms)
  if (!isQueryLongEnough(readings[0].words)) return null
  const limits = {from, to, after: only && params.after, limit: maxHits + 1, lang}
  const wanted = offered.filter(
    (kind) => (only ?? kind) === kind && !((from ?? to) && undatedSearchKinds.includes(kind)),
  )
  const groups = await Promise.all(
    wanted.map(async (kind) => {
      const number = kind === named?.kind ? named.number : ''
      const questions = readings.map((reading) => ({...reading, ...limits, number}))
      const hits = await findSearchHits(deps, caller.ability, kind, questions)
      return {kind, hits: hits.slice(0, maxHits), more: hits.length > maxHits}
    }),
  )
  // Skip the 'similar names' suggestions if the query contains a known abbreviation, because it is then not a
  // misspelling.
  const hasAbbreviation = readings[0].spaced.some((word) => shortForms.has(word.replaceAll('.', '')))
  const notFound =
    limits.after || hasAbbreviation ? [] : groups.flatMap(({kind, hits}) => (hits.length === 0 ? kind : []))
  return {
    asked: params,
    similar: await findFuzzySearchHits(deps, caller.ability, notFound, {
      ...readings[0],
      ...limits,
      limit: maxHits,
      number: '',
    }),
    readings,
    pages: only || from || to ? [] : await findPagesMatchingQuery(deps, caller, readings, translatorFor(ctx)),
    help: only || from || to ? [] : findHelpHits(caller, readings, lang),
    groups: groups
      .filter(({hits}) => hits.length > 0)
      .sort((a, b) => Number(b.kind === named?.kind) - Number(a.kind === named?.kind)),
  }
}
