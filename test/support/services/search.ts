import type {Deps} from '#core'
import {runJobs, scheduleJob} from '#services/jobs'
import type {Client} from '../app.ts'

export const buildSearchUrl = (q: string, more: Record<string, string> = {}) =>
  `/search?${new URLSearchParams({q, ...more})}`

/** Returns the URLs of all search results, from all result pages. */
export async function searchResultUrls(who: Client, q: string, more: Record<string, string> = {}): Promise<string[]> {
  const hrefs: string[] = []
  const follow = async (path: string): Promise<void> => {
    const {groups, pager} = (await who.getJson(path)).json()
    for (const {items, more} of groups)
      if (more) await follow(more)
      else hrefs.push(...items.map(({href}: {href: string}) => href))
    if (pager.next) await follow(pager.next)
  }
  await follow(buildSearchUrl(q, more))
  return hrefs
}

/** Runs the nightly search indexing job. */
export async function runSearchIndexJob(deps: Deps): Promise<void> {
  await scheduleJob(deps.db, {kind: 'search.index'})
  await runJobs(deps)
}
