// Finds and records the GET addresses, one request at a time: reading leaves events in the trail, whose order is compared.
import {type Answer, get, isPage, json, type User} from './client.ts'
import {type Form, formsIn, linksIn, localPath} from './html.ts'
import type {Recorder} from './recorder.ts'
import {patternOf, routeMatcher, shapeOf} from './routes.ts'

type Visit = {user: User; address: string}
export type FoundForm = {user: User; page: string; form: Form}

/**
 * Each account opens one address of a route. Records in other states have other links and forms, so some more are opened
 * by whoever comes to them first.
 */
const perShape = 6
const perQueryShape = 2
const perRoute = 20

/** So many records are tried for a route to which no link leads. */
const guesses = 6

const download = /^\/(assets|files)\/|[?&](as|digits)=|\.(xlsx|csv|pdf|zip|webp|json)\b/

/** When looking only for forms: the pages of a route that lead to nothing new, and the further records for each that does. */
const withoutFinds = 6
const perFind = 40

const missingId = '01ARZ3NDEKTSV4RRFFQ69G5FAV'
const searchText = 'มุกดา'

export class Crawler {
  /** The first form of each shape of action. */
  readonly forms = new Map<string, FoundForm>()
  /** A form for each action and set of hidden fields, as on another page or for a record in another state. */
  readonly formVariants = new Map<string, FoundForm>()
  readonly #recorder: Recorder | null
  readonly #routes: string[]
  readonly #routeOf: (address: string) => string
  /** For each route, the first address that was shown to somebody. */
  readonly #shown = new Map<string, string>()
  /** For each route, the first address that was asked for. */
  readonly #tried = new Map<string, string>()
  /** The routes to which some link has led. */
  readonly #linked = new Set<string>()
  readonly #pages: Visit[] = []
  readonly #counts = new Map<string, number>()

  /** Without a recorder it only looks for forms, and so asks for no JSON, English or files. */
  constructor(recorder: Recorder | null, routes: string[]) {
    this.#recorder = recorder
    this.#routes = routes
    const routeOf = routeMatcher(routes)
    // The Word file of a page counts as a route of its own, so that everybody is asked for it.
    this.#routeOf = (address) => routeOf(address) + (/[?&]as=word\b/.test(address) ? '?as=word' : '')
  }

  /** Follows links and GET forms, breadth first. */
  async crawl(user: User, start: string[]): Promise<void> {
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

  /** Tries the described routes that no link led to, with the parameters of pages above them. */
  async guess(users: User[]): Promise<void> {
    for (const route of this.#routes) {
      for (const {user, address} of this.#shown.has(route) ? [] : this.#candidates(route, users)) {
        await this.crawl(user, this.#explore(user, address, await this.#open(user, address)))
        if (this.#shown.has(route)) break
      }
    }
  }

  /** Asks everybody for one address of each route, so that refusals are compared too. */
  async askEverybody(users: User[]): Promise<void> {
    for (const route of new Set([...this.#routes, ...this.#tried.keys()])) {
      if (route.startsWith('/assets/')) continue
      const address = this.#shown.get(route) ?? this.#tried.get(route) ?? route.replace(/\{\w+\}/g, missingId)
      for (const user of users)
        if (this.#count(`${user.name} at ${address}`) === 0)
          this.#explore(user, address, await this.#open(user, address))
    }
  }

  #candidates(route: string, users: User[]): Visit[] {
    const end = route.lastIndexOf('}') + 1
    if (end === 0) return users.map((user) => ({user, address: route}))
    const above = new RegExp(`^${patternOf(route.slice(0, end))}(?=[/?]|$)`)
    const found = new Map<string, Visit>()
    // Whoever opened a page below a record may probably do more with it than those who only saw the record.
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

  #isWanted(user: User, address: string): boolean {
    if (/[?&]lang=/.test(address) || this.#count(`${user.name} at ${address}`) > 0) return false
    if (!this.#recorder) return this.#mayLeadToForm(user, address)
    const isNew = this.#count(`address ${address}`) === 0
    if (address.startsWith('/assets/')) return isNew
    const route = this.#routeOf(address)
    if (this.#count(`${user.name} in ${route}`) === 0) return true
    if (!isNew || this.#count(`addresses of ${route}`) >= perRoute) return false
    return this.#count(`addresses like ${shapeOf(address)}`) < (address.includes('?') ? perQueryShape : perShape)
  }

  /** Pages of a route are opened for as long as they bring something new, which finds records in their rarer states. */
  #mayLeadToForm(user: User, address: string): boolean {
    if (download.test(address)) return false
    const route = this.#routeOf(address)
    const hasRoom = this.#count(`addresses of ${route}`) < (address.includes('?') ? perShape : perRoute)
    if (hasRoom && this.#count(`addresses like ${shapeOf(address)}`) === 0) return true
    const isNew = this.#count(`address ${address}`) === 0
    if (isNew && !this.#shown.has(route)) return true
    // other years, states and pages of a list lead to other records
    const isOfList = address.includes('?') && !route.includes('{')
    if (isNew && isOfList && this.#count(`addresses of ${route}`) < perRoute) return true
    // everybody looks at the lists and at some records of each kind, because roles are offered different forms
    const opened = this.#count(`${user.name} in ${route}`)
    if (opened < (route.endsWith('}') ? perRoute : 1)) return true
    if (this.#count(`finds in ${route}`) === 0 && this.#count(`${route} answers 200`) >= withoutFinds) return false
    const further = route.includes('{') ? perFind * this.#count(`${user.name} finds in ${route}`) : 0
    return opened <= further
  }

  async #open(user: User, address: string): Promise<Answer> {
    const route = this.#routeOf(address)
    const request = {user, route: `GET ${route}`, address}
    const answer = await get(user, address)
    await this.#recorder?.add({...request, variant: 'HTML'}, answer)

    // To save time, English and the JSON of a refusal are recorded only for the first who gets this status here.
    const outcome = `${route} answers ${answer.status}`
    const isFirst = this.#count(outcome) === 0
    if (isPage(answer) && (answer.status === 200 || isFirst))
      await this.#recorder?.add({...request, variant: 'JSON'}, await get(user, address, json))
    if (isFirst && answer.status === 200 && !address.startsWith('/assets/')) {
      const english = `${address}${address.includes('?') ? '&' : '?'}lang=en`
      await this.#recorder?.add({...request, variant: 'English'}, await get(user, english))
    }

    const counted = [outcome, `address ${address}`, `${user.name} at ${address}`, `${user.name} in ${route}`]
    if (this.#count(`address ${address}`) === 0)
      counted.push(`addresses of ${route}`, `addresses like ${shapeOf(address)}`)
    this.#add(counted)
    this.#tried.getOrInsert(route, address)
    if (isServed(answer.status, answer.headers.location)) {
      this.#shown.getOrInsert(route, address)
      this.#pages.push({user, address})
    }
    return answer
  }

  /** Notes the POST forms of an answer. @returns the addresses that it leads to */
  #explore(user: User, page: string, answer: Answer): string[] {
    const html = answer.status === 200 && isPage(answer) ? answer.body.toString() : ''
    const links = [...new Set(linksIn(html))]
    if (answer.headers.location && isServed(answer.status, answer.headers.location)) links.push(answer.headers.location)
    for (const form of formsIn(html, page)) {
      if (form.method === 'GET') links.push(queryAddress(form))
      if (form.method !== 'POST') continue
      const hidden = new Set(form.fields.flatMap(({name, fixed}) => (fixed ? shapeOf(name) : [])))
      this.forms.getOrInsert(shapeOf(form.action), {user, page, form})
      this.formVariants.getOrInsert([shapeOf(form.action).split('?')[0], ...hidden].join(), {user, page, form})
    }
    return links.flatMap((link) => localPath(link, page) ?? [])
  }

  unreached(): string[] {
    return this.#routes.filter((route) => !this.#shown.has(route))
  }
}

const isServed = (status: number, location = ''): boolean => status < 400 && !/^\/sign-in(\?|$)/.test(location)

function queryAddress({action, fields}: Form): string {
  const query = new URLSearchParams()
  for (const {name, value} of fields) query.append(name, name === 'q' ? value || searchText : value)
  return `${action.split('?')[0]}?${query}`
}
