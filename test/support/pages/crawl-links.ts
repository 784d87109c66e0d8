// Follows every link that one user is offered, for tests of what a kind of user sees.

import {parseHtmlLinks, resolveLocalLink} from '../../tools/compare/html.ts'
import {maskUrlVariables} from '../../tools/compare/routes.ts'
import type {Client} from '../app.ts'

export type OfferedPage = {address: string; from: string; status: number; html: string}

const skipped = /^\/(assets|files|help|demo)\b|[?&](lang|as|digits)=|\.\w+(\?|$)/

/** Opens the pages that can be reached from Today, at most `maxAlike` of those that differ only in their IDs. */
export async function crawlOfferedPages(client: Client, maxAlike = 3): Promise<OfferedPage[]> {
  const pages: OfferedPage[] = []
  const counts = new Map<string, number>()
  const queue = new Map([['/', '']])
  for (const [address, from] of queue) {
    const shape = maskUrlVariables(address)
      .replace(/\?.*/, '?')
      .replace(/(?<=^\/compliance\/rules\/).+/, '')
    const count = counts.get(shape) ?? 0
    if (skipped.test(address) || count >= maxAlike) continue
    counts.set(shape, count + 1)
    const {status, text: html, headers} = await client.get(address)
    pages.push({address, from, status, html})
    const links = status === 200 ? parseHtmlLinks(html) : status < 400 ? [headers.get('location') ?? ''] : []
    for (const link of links.flatMap((each) => resolveLocalLink(each, address) ?? [])) queue.getOrInsert(link, address)
  }
  return pages
}
