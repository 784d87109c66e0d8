import type {Deps} from '#core'
import {invalid, statusOf} from '#lib'
import {type Ctx, queryOf, type Routes, show, translatorFor, wantsJson} from '#web'
import {zodProblems} from '#web/fields'
import {findPages, helpAbout} from './pages.ts'
import {parseQuery} from './query.ts'
import {type Found, searchPage, suggestions} from './search.page.ts'
import {isEnough, type SearchQuery, searchForm, searchPath} from './search.ts'
import {type Kind, kinds, undated} from './source.ts'
import {hitsOf, shortFormsFor, similarHitsOf, sourcesOf} from './sources.ts'

const shown = {suggested: 3, ofEachKind: 5, ofOneKind: 30}

export function searchRoutes(router: Routes, deps: Deps): void {
  router.get(searchPath, (ctx) => showSearch(ctx, deps))
}

async function showSearch(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const typed = queryOf(ctx)
  const t = translatorFor(ctx)
  const read = searchForm.safeParse({...typed})
  const sources = await sourcesOf(deps)
  const offered = kinds.filter((kind) => sources.some((source) => source.kind === kind && source.may(caller.ability)))
  // Suggestions use the search page's own URL, so that a user whose session has expired returns to the results after
  // signing in.
  ctx.vary('HX-Request')
  if (ctx.get('HX-Request')) {
    const found = read.success ? await find(ctx, deps, offered, read.data, shown.suggested) : null
    ctx.type = 'html'
    ctx.body = found ? deps.render('search/suggestions', suggestions(found, typed, t), lang) : ''
    return
  }
  const problems = read.success ? [] : zodProblems(read.error)
  if (!read.success && wantsJson(ctx)) throw invalid(problems)
  const most = read.data?.kind ? shown.ofOneKind : shown.ofEachKind
  const found = read.success ? await find(ctx, deps, offered, read.data, most) : null
  show(
    ctx,
    deps,
    'search/index',
    searchPage({typed, problems, offered, found}, t),
    read.success ? 200 : statusOf.invalid,
  )
}

/** Searches records, pages and help. Returns null if the query is too short. */
async function find(ctx: Ctx, deps: Deps, offered: Kind[], params: SearchQuery, most: number): Promise<Found | null> {
  const {q, kind: only, from, to} = params
  const {caller, lang} = ctx.state
  const shortForms = await shortFormsFor(deps, caller.ability)
  const {readings, named} = parseQuery(q ?? '', shortForms)
  if (!isEnough(readings[0].words)) return null
  const limits = {from, to, after: only && params.after, limit: most + 1, lang}
  const wanted = offered.filter((kind) => (only ?? kind) === kind && !((from ?? to) && undated.includes(kind)))
  const groups = await Promise.all(
    wanted.map(async (kind) => {
      const number = kind === named?.kind ? named.number : ''
      const questions = readings.map((reading) => ({...reading, ...limits, number}))
      const hits = await hitsOf(deps, caller.ability, kind, questions)
      return {kind, hits: hits.slice(0, most), more: hits.length > most}
    }),
  )
  // A known abbreviation is not a misspelt name.
  const hasAbbreviation = readings[0].spaced.some((word) => shortForms.has(word.replaceAll('.', '')))
  const notFound =
    limits.after || hasAbbreviation ? [] : groups.flatMap(({kind, hits}) => (hits.length === 0 ? kind : []))
  return {
    asked: params,
    similar: await similarHitsOf(deps, caller.ability, notFound, {...readings[0], ...limits, limit: most, number: ''}),
    readings,
    pages: only || from || to ? [] : await findPages(deps, caller, readings, translatorFor(ctx)),
    help: only || from || to ? [] : helpAbout(caller, readings, lang),
    groups: groups
      .filter(({hits}) => hits.length > 0)
      .sort((a, b) => Number(b.kind === named?.kind) - Number(a.kind === named?.kind)),
  }
}
