// Queries the search sources of all modules, and maintains their index.
import {type Ability, type Deps, type Module, transact, yieldToEventLoop} from '#core'
import {createObjectCache} from '#lib'
import type {JobRunner} from '#services/jobs'
import {maxSearchWords} from '#thai'
import {parseSearchQuery} from './query.ts'
import {type AbbreviationMap, defaultAbbreviations} from './short-forms.ts'
import {type SearchHit, type SearchKind, type SearchRequest, type SearchSource, undatedSearchKinds} from './source.ts'

const cache = createObjectCache<readonly Module[], Promise<SearchSource[]>>(1)

export const loadSearchSources = ({modules}: Pick<Deps, 'modules'>): Promise<SearchSource[]> =>
  cache(modules, '', async () => (await Promise.all(modules.map(({search}) => search?.sources(modules) ?? []))).flat())

/** Returns the first hits of one record type that match any of the search requests. */
export async function findSearchHits(
  deps: Deps,
  ability: Ability,
  kind: SearchKind,
  requests: SearchRequest[],
): Promise<SearchHit[]> {
  const sources = (await loadSearchSources(deps)).filter((source) => source.kind === kind && source.may(ability))
  const lists = await Promise.all(
    requests.flatMap((each) => sources.map(({find}) => find(deps.db, ability, each, deps))),
  )
  // Results can be merged only by date. For record types without a date, return the first result list that has any
  // hits.
  if (undatedSearchKinds.includes(kind)) return lists.find((hits) => hits.length > 0) ?? []
  const byPlace = new Map(lists.flat().map((hit) => [hit.place, hit]))
  return [...byPlace.values()].sort((a, b) => (a.place < b.place ? 1 : -1)).slice(0, requests[0]?.limit)
}

/** Finds records of the given types whose names almost match the query. */
export async function findFuzzySearchHits(
  deps: Deps,
  ability: Ability,
  among: SearchKind[],
  request: SearchRequest,
): Promise<SearchHit[]> {
  const sources = (await loadSearchSources(deps)).filter((source) => among.includes(source.kind) && source.may(ability))
  return (await Promise.all(sources.map(({findSimilar}) => findSimilar?.(deps.db, ability, request) ?? []))).flat()
}

/**
 * Loads the abbreviations that the search understands: a built-in list, plus those in the office's own records. If both
 * define the same abbreviation, the office's meaning is used.
 */
export async function loadAbbreviations(deps: Deps, ability: Ability): Promise<AbbreviationMap> {
  const sources = (await loadSearchSources(deps)).filter((source) => source.shortForms && source.may(ability))
  const own = await Promise.all(sources.map(({shortForms}) => shortForms?.(deps.db) ?? []))
  return new Map([...defaultAbbreviations, ...own.flat()])
}

/**
 * Reads the text of a list's search box as the general search does. A record matches if it contains all words of any
 * one reading.
 */
export async function listSearchReadings(deps: Deps, ability: Ability, text: string): Promise<string[][]> {
  const {readings} = parseSearchQuery(text, text === '' ? undefined : await loadAbbreviations(deps, ability))
  return readings.map(({spaced}) => spaced.slice(0, maxSearchWords))
}

/**
 * The job that updates the search index. It adds records created by older Mukda versions, and groups new index entries
 * by date. It reports no record count, because other users can see the job's result.
 */
export const updateSearchIndex: JobRunner = async (deps, {caller, signal}) => {
  for (const {index} of await loadSearchSources(deps)) {
    if (!index) continue
    await transact(deps, caller, ({db}) => index.forget(db))
    for (let after: string | null = ''; after !== null && !signal.aborted; await yieldToEventLoop()) {
      const from: string = after
      after = await transact(deps, caller, ({db}) => index.enterMissing(db, from))
    }
    while (!signal.aborted && (await transact(deps, caller, ({db}) => index.shelve(db))) > 0) await yieldToEventLoop()
    if (signal.aborted) return null
  }
  return {}
}
