// One person of the example province, who finds forms by following the links that the pages offer.
import {type CrawlUser, isHtmlResponse, sendGet} from '../compare/client.ts'
import {type ParsedForm, parseHtmlForms, parseHtmlLinks, resolveLocalLink} from '../compare/html.ts'
import type {StoryRandom} from '../simulation/dice.ts'

/** Downloads, and pages that concern the person's own sign-in or another system instead of the office's records. */
const avoided =
  /^\/(assets|files|account|sign-|language|line|help|api|settings|mail|backups?|search|trail)\b|[?&](as|digits|lang)=|\.\w{3,4}(\?|$)/

export type OpenedPage = {address: string; status: number; html: string; forms: ParsedForm[]}

export type Routes = {
  routeOf(address: string): string
  hasForm(route: string): boolean
  /** How much more often than others a route's form is sent. */
  weightOf(route: string): number
}

export class Visitor {
  readonly user: CrawlUser
  readonly #routes: Routes
  readonly #report: (fault: string) => void
  /** The known addresses by route, separately for pages that are forms or contain one, and for all pages. */
  readonly #forms = new Map<string, Set<string>>()
  readonly #pages = new Map<string, Set<string>>([['/', new Set(['/'])]])
  readonly #visits = new Map<string, number>()

  constructor(user: CrawlUser, routes: Routes, report: (fault: string) => void) {
    this.user = user
    this.#routes = routes
    this.#report = report
  }

  async open(address: string): Promise<OpenedPage> {
    const answer = await sendGet(this.user, address)
    const route = this.#routes.routeOf(address)
    if (answer.status >= 500) this.#report(`GET ${route} answers ${answer.status}`)
    const html = answer.status === 200 && isHtmlResponse(answer) ? String(answer.body) : ''
    for (const link of [...parseHtmlLinks(html), ...[answer.headers.location ?? []].flat()])
      this.#remember(resolveLocalLink(link, address))
    const forms = parseHtmlForms(html, address).filter(({method, action}) => method === 'POST' && !avoided.test(action))
    if (forms.length > 0) this.#forms.getOrInsert(route, new Set()).add(address)
    else this.#forms.get(route)?.delete(address)
    return {address, status: answer.status, html, forms}
  }

  #remember(address: string | null): void {
    if (address === null || avoided.test(address)) return
    const route = this.#routes.routeOf(address)
    const known = this.#routes.hasForm(route) ? this.#forms : this.#pages
    known.getOrInsert(route, new Set()).add(address)
  }

  /** Picks an address, and prefers the routes that were picked least often. */
  #pick(known: Map<string, Set<string>>, random: StoryRandom, counts: Map<string, number>): string | undefined {
    const routes = [...known].flatMap(([route, addresses]) => (addresses.size > 0 ? route : []))
    const cost = (route: string) => ((counts.get(route) ?? 0) + 1) / this.#routes.weightOf(route)
    const [route] = Array.from({length: Math.min(routes.length, 6)}, () => random.pick(routes)).sort(
      (a, b) => cost(a) - cost(b),
    )
    if (route === undefined) return undefined
    counts.set(route, (counts.get(route) ?? 0) + 1)
    return random.pick([...(known.get(route) ?? [])])
  }

  async explore(random: StoryRandom, count: number): Promise<void> {
    for (let page = 0; page < count; page++) await this.open(this.#pick(this.#pages, random, this.#visits) ?? '/')
  }

  /** @param sent how often anybody has picked each route */
  async openSomeForm(random: StoryRandom, sent: Map<string, number>): Promise<OpenedPage | undefined> {
    const address = this.#pick(this.#forms, random, sent)
    return address === undefined ? undefined : this.open(address)
  }
}
