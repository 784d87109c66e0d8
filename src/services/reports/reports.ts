import {type Caller, type Deps, listEnabledModules} from '#core'
import {Refusal} from '#lib'
import {buildListRequest, isListReported, type List, openListView, readyReportPath, reportsPath} from '#services/lists'
import type {SearchablePage} from '#services/search'
import type {Lang} from '#thai'
import {parseQueryParams} from '#web'

/** Loads the lists that the page of reports offers to a reader. */
export async function loadReportedLists(deps: Deps, caller: Pick<Caller, 'ability' | 'actor'>): Promise<List[]> {
  const lists = await Promise.all(listEnabledModules(deps, caller).map((module) => module.lists?.() ?? []))
  return lists.flat().filter((list) => isListReported(list, caller))
}

export const listAllowedReports = (list: List, {ability, actor}: Pick<Caller, 'ability' | 'actor'>) =>
  (list.reports ?? []).filter((report) => report.allows?.(ability, actor) ?? true)

/** Leads to a ready report by its name, so that an address that is kept follows changes of its parameters. */
export const namedReportPath = (title: string): string => `${reportsPath}/ready/${title}`

export async function findReadyReportPath(deps: Deps, caller: Caller, title: string): Promise<string | undefined> {
  for (const list of await loadReportedLists(deps, caller)) {
    const report = listAllowedReports(list, caller).find((each) => each.title === title)
    if (report) return readyReportPath(list, report)
  }
  return undefined
}

export const listSearchableReports = async (deps: Deps, caller: Caller): Promise<SearchablePage[]> =>
  (await loadReportedLists(deps, caller)).flatMap((list) =>
    listAllowedReports(list, caller).map(({title, keywords = ''}) => ({
      label: title,
      href: namedReportPath(title),
      keywords: `${keywords} รายงาน report`,
      isSecondary: true,
      shows: () => true,
    })),
  )

/** A view that is shared with a role may use a column or a filter that some holders of the role lack. */
export async function canOpenView(
  deps: Deps,
  {caller, lang}: {caller: Caller; lang: Lang},
  list: List,
  querystring: string,
) {
  try {
    const request = buildListRequest(deps, caller, {query: parseQueryParams({querystring}), lang, purpose: 'page'})
    await openListView(list, request, list.path)
    return true
  } catch (error) {
    if (error instanceof Refusal) return false
    throw error
  }
}
