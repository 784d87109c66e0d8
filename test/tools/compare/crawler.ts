// Discovers and records GET URLs. Requests are sent one at a time, because reading adds events to the audit trail and
// their order is compared.
import {type CrawlUser, type HttpResponse, isHtmlResponse, jsonMimeType, sendGet} from './client.ts'
import {type ParsedForm, parseHtmlForms, parseHtmlLinks, resolveLocalLink} from './html.ts'
import type {HttpResponseRecorder} from './recorder.ts'
import {createRouteMatcher, maskUrlVariables, routeToRegexSource} from './routes.ts'

type Visit = {user: CrawlUser; address: string}
export type CrawledForm = {user: CrawlUser; page: string; form: ParsedForm}

/**
 * The maximum number of URLs to crawl that differ only in their record IDs. Every account opens one URL per route. The
 * first account to find more records on that route opens a few of those too, because a record in another status shows
 * different links and forms.
 */
const perShape = 6
const perQueryShape = 2
const perRoute = 20

/** The number of records to try for a route that no page links to. */
const guesses = 6

const download = /^\/(assets|files)\/|[?&](as|digits)=|\.(xlsx|csv|pdf|zip|webp|json)\b/

/**
 * Limits for a crawl that only looks for forms. The crawler gives up on a route after opening `withoutFinds` of its
 * pages without discovering a new route. Each time a page does reveal a new route, `perFind` more pages of the same
 * route may be opened.
 */
const withoutFinds = 6
const perFind = 40

const missingId = '01ARZ3NDEKTSV4RRFFQ69G5FAV'
const searchText = 'มุกดา'

export class Crawler {
  /** The first form found for each action URL. URLs that differ only in their IDs are treated as the same URL. */
  readonly forms = new Map<string, CrawledForm>()
  /**
   * One form for each combination of action URL and hidden fields. The hidden fields can vary with the page or the
   * record's status.
   */
  readonly formVariants = new Map<string, CrawledForm>()
  readonly #recorder: HttpResponseRecorder | null
  readonly #routes: string[]
  readonly #routeOf: (address: string) => string
  /** For each route, the first URL that was served successfully to any user. */
  readonly #shown = new Map<string, string>()
  /** For each route, the first URL that was requested. */
  readonly #tried = new Map<string, string>()
  /** The routes that at least one link points to. */
  readonly #linked = new Set<string>()
  readonly #pages: Visit[] = []
  readonly #counts = new Map<string, number>()

  /** Without a recorder, the crawler only looks for forms, and requests no JSON, English pages or downloads. */
  constructor(recorder: HttpResponseRecorder | null, routes: string[]) {
    this.#recorder = recorder
    this.#routes = routes
    const routeOf = createRouteMatcher(routes)
    // A page's Word export counts as a separate route, so that it is requested for every user.
    this.#routeOf = (address) => routeOf(address) + (/[?&]as=word\b/.test(address) ? '?as=word' : '')
  }

  /** Follows links and GET forms, breadth first. */
  async crawl(user: CrawlUser, start: string[]): Promise<void> {
    const queue = new Set(start)
    for (const address of queue) {
      if (!this.#isWanted(user, address)) continue
      const answer = await this.#open(user, address)
      const known = this.#linked.size
      for (const next of this.#explore(user, address, answer)) {
        if (!queue.has(next)) this.#linked.add(this.#routeOf(next))
        queue.add(next)
      }
      const finds = `finds in ${this.#routeOf(address)}`
      if (this.#linked.size > known) this.#add([finds, `${user.name} ${finds}`])
    }
  }

  /**
   * Tries the routes that no link reached, taking their path parameters from parent pages that were visited.
   */
  async guess(users: CrawlUser[]): Promise<void> {
    for (const route of this.#routes) {
      for (const {user, address} of this.#shown.has(route) ? [] : this.#candidates(route, users)) {
        await this.crawl(user, this.#explore(user, address, await this.#open(user, address)))
        if (this.#shown.has(route)) break
      }
    }
  }

  /** Requests one URL of every route for every user, so that denied requests are compared too. */
  async askEverybody(users: CrawlUser[]): Promise<void> {
    for (const route of new Set([...this.#routes, ...this.#tried.keys()])) {
      if (route.startsWith('/assets/')) continue
      const address = this.#shown.get(route) ?? this.#tried.get(route) ?? route.replace(/\{\w+\}/g, missingId)
      for (const user of users)
        if (this.#count(`${user.name} at ${address}`) === 0)
          this.#explore(user, address, await this.#open(user, address))
    }
  }

  #candidates(route: string, users: CrawlUser[]): Visit[] {
    const end = route.lastIndexOf('}') + 1
    if (end === 0) return users.map((user) => ({user, address: route}))
    const above = new RegExp(`^${routeToRegexSource(route.slice(0, end))}(?=[/?]|$)`)
    const found = new Map<string, Visit>()
    // Prefers a user who opened a subpage of the record, who probably has more permissions than a user who only saw the
    // record.
    for (const {user, address: page} of this.#pages) {
      const start = above.exec(page)?.[0]
      if (!start || !this.#routeOf(page).startsWith(route.slice(0, route.lastIndexOf('{') + 1))) continue
      const address = start + route.slice(end)
      if (this.#routeOf(address) === route && (start !== page || !found.has(address)))
        found.set(address, {user, address})
    }
    return [...found.values()].slice(0, guesses)
  }

  #count(key: string): number {
    return this.#counts.get(key) ?? 0
  }

  #add(keys: string[]): void {
    for (const key of keys) this.#counts.set(key, this.#count(key) + 1)
  }

  #isWanted(user: CrawlUser, address: string): boolean {
    if (/[?&]lang=/.test(address) || this.#count(`${user.name} at ${address}`) > 0) return false
    if (!this.#recorder) return this.#mayLeadToForm(user, address)
    const isNew = this.#count(`address ${address}`) === 0
    if (address.startsWith('/assets/')) return isNew
    const route = this.#routeOf(address)
    if (this.#count(`${user.name} in ${route}`) === 0) return true
    if (!isNew || this.#count(`addresses of ${route}`) >= perRoute) return false
    return (
      this.#count(`addresses like ${maskUrlVariables(address)}`) < (address.includes('?') ? perQueryShape : perShape)
    )
  }

  /**
   * Whether the crawler should open this URL to look for forms. It keeps opening pages of the same route while they
   * link to routes that it has not seen. This finds the forms that only records in a rare status offer.
   */
  #mayLeadToForm(user: CrawlUser, address: string): boolean {
    if (download.test(address)) return false
    const route = this.#routeOf(address)
    const hasRoom = this.#count(`addresses of ${route}`) < (address.includes('?') ? perShape : perRoute)
    if (hasRoom && this.#count(`addresses like ${maskUrlVariables(address)}`) === 0) return true
    const isNew = this.#count(`address ${address}`) === 0
    if (isNew && !this.#shown.has(route)) return true
    // A list is opened with several query strings, because a different year, status filter or page number shows
    // different records.
    const isOfList = address.includes('?') && !route.includes('{')
    if (isNew && isOfList && this.#count(`addresses of ${route}`) < perRoute) return true
    // Every user opens the lists and some records of each type, because different roles are offered different forms.
    const opened = this.#count(`${user.name} in ${route}`)
    if (opened < (route.endsWith('}') ? perRoute : 1)) return true
    if (this.#count(`finds in ${route}`) === 0 && this.#count(`${route} answers 200`) >= withoutFinds) return false
    const further = route.includes('{') ? perFind * this.#count(`${user.name} finds in ${route}`) : 0
    return opened <= further
  }

  async #open(user: CrawlUser, address: string): Promise<HttpResponse> {
    const route = this.#routeOf(address)
    const request = {user, route: `GET ${route}`, address}
    const answer = await sendGet(user, address)
    await this.#recorder?.add({...request, variant: 'HTML'}, answer)

    // To save time, the English page and the JSON of an error are recorded only for the first user who gets this status
    // on this route.
    const outcome = `${route} answers ${answer.status}`
    const isFirst = this.#count(outcome) === 0
    if (isHtmlResponse(answer) && (answer.status === 200 || isFirst))
      await this.#recorder?.add({...request, variant: 'JSON'}, await sendGet(user, address, jsonMimeType))
    if (isFirst && answer.status === 200 && !address.startsWith('/assets/')) {
      const english = `${address}${address.includes('?') ? '&' : '?'}lang=en`
      await this.#recorder?.add({...request, variant: 'English'}, await sendGet(user, english))
    }

    const counted = [outcome, `address ${address}`, `${user.name} at ${address}`, `${user.name} in ${route}`]
    if (this.#count(`address ${address}`) === 0)
      counted.push(`addresses of ${route}`, `addresses like ${maskUrlVariables(address)}`)
    this.#add(counted)
    this.#tried.getOrInsert(route, address)
    if (isServed(answer.status, answer.headers.location)) {
      this.#shown.getOrInsert(route, address)
      this.#pages.push({user, address})
    }
    return answer
  }

  /** Collects the POST forms of a response, and returns the URLs that the response links or redirects to. */
  #explore(user: CrawlUser, page: string, answer: HttpResponse): string[] {
    const html = answer.status === 200 && isHtmlResponse(answer) ? answer.body.toString() : ''
    const links = [...new Set(parseHtmlLinks(html))]
    if (answer.headers.location && isServed(answer.status, answer.headers.location)) links.push(answer.headers.location)
    for (const form of parseHtmlForms(html, page)) {
      if (form.method === 'GET') links.push(queryAddress(form))
      if (form.method !== 'POST') continue
      const hidden = new Set(form.fields.flatMap(({name, fixed}) => (fixed ? maskUrlVariables(name) : [])))
      this.forms.getOrInsert(maskUrlVariables(form.action), {user, page, form})
      this.formVariants.getOrInsert([maskUrlVariables(form.action).split('?')[0], ...hidden].join(), {user, page, form})
    }
    return links.flatMap((link) => resolveLocalLink(link, page) ?? [])
  }

  unreached(): string[] {
    return this.#routes.filter((route) => !this.#shown.has(route))
  }
}

const isServed = (status: number, location = ''): boolean => status < 400 && !/^\/sign-in(\?|$)/.test(location)

function queryAddress({action, fields}: ParsedForm): string {
  const query = new URLSearchParams()
  for (const {name, value} of fields) query.append(name, name === 'q' ? value || searchText : value)
  return `${action.split('?')[0]}?${query}`
}
