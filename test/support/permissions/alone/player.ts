// Simulates an insider at a browser, who submits only forms that the pages show and uses any one-time links that
// appear.
import {sessionCookie} from '#services/accounts'
import {type ParsedForm, parseHtmlForms, parseHtmlLinks, resolveLocalLink} from '../../../tools/compare/html.ts'
import type {SeededRandom} from '../../../tools/fuzz/mutate.ts'
import type {Client, TestResponse} from '../../app.ts'
import {sampleScanUpload} from '../../modules/audit/audit-paper.ts'
import {extractFormErrors} from '../../modules/audit/audit-plans.ts'
import type {InsiderAbuseTestOffice, InsiderAccount} from './office.ts'

type Fields = Record<string, string | string[]>

export const today = '25/1/2570'
const password = 'ม้าลายข้ามแม่น้ำโขง 2570'
const guesses = [today, '1', 'ข้อความสำหรับทดลอง']

const mainOf = (html: string) => html.slice(html.indexOf('<main'), html.indexOf('</main>'))
const namesIn = (html: string, pattern: RegExp) => [
  ...new Set([...html.matchAll(pattern)].map(([, name = '']) => name)),
]

export class Insider {
  /** An HTTP client for each account that this simulated dishonest user controls, keyed by account ID. */
  readonly accounts = new Map<string, Client>()
  readonly log: string[] = []
  readonly office: InsiderAbuseTestOffice
  readonly self: InsiderAbuseTestOffice[InsiderAccount]
  readonly random: SeededRandom
  client: Client
  /** The addresses of the forms that were accepted. */
  readonly accepted: string[] = []
  afterForm = async () => {}
  readonly #links = new Set<string>()

  constructor(office: InsiderAbuseTestOffice, who: InsiderAccount, random: SeededRandom) {
    this.office = office
    this.random = random
    this.self = office[who]
    this.client = this.self.client
    this.accounts.set(this.self.accountId, this.client)
  }

  async open(path: string) {
    const {status, text} = await this.client.get(path)
    if (status >= 500) throw new Error(`${path} answers ${status}`)
    const html = status === 200 ? mainOf(text) : ''
    const links = [...new Set(parseHtmlLinks(html).flatMap((link) => resolveLocalLink(link, path) ?? []))]
    return {html, links, forms: parseHtmlForms(html, path).filter(({method}) => method === 'POST')}
  }

  async link(path: string, pattern: RegExp): Promise<string | undefined> {
    return this.random.pick((await this.open(path)).links.filter((link) => pattern.test(link)))
  }

  /**
   * Submits a page's form, if the page shows one.
   * @returns The resulting path, if the form is accepted.
   */
  async submit(path: string | undefined, typed: Fields = {}, action = /./): Promise<string | undefined> {
    if (!path) return
    const {html, forms} = await this.open(path)
    const form = forms.find((each) => action.test(each.action))
    return form && this.send(form, html, typed)
  }

  /**
   * Submits a form with a scan, confirms every question, and retries with guessed values for rejected fields that are
   * not in `typed`.
   */
  async send(form: ParsedForm, html: string, typed: Fields = {}): Promise<string | undefined> {
    const fields: Fields = {}
    for (const {name, value} of form.fields) fields[name] = [fields[name] ?? [], value].flat()
    Object.assign(fields, typed)
    const files = namesIn(html, /<input(?=[^>]*type="file")[^>]* name="(\w+)"/g).map((field) => ({
      ...sampleScanUpload,
      field,
    }))
    for (let turn = 0; ; turn++) {
      const {action, multipart, controls} = form
      const answer = await (multipart ? this.client.upload(action, fields, files) : this.client.post(action, fields))
      if (answer.status >= 500) throw new Error(`${action} answers ${answer.status} to ${JSON.stringify(fields)}`)
      const questions = answer.status < 400 ? [] : namesIn(answer.text, /name="confirmed" value="([^"]+)/g)
      const refused = namesIn(answer.text, /<li><a href="#f-([^"]+)/g)
        .map((id) => (id in fields ? id : id.replace(/-.*/, '')))
        .filter((name) => !(name in typed))
      if (turn > guesses.length || refused.length + questions.length === 0) return this.#note(action, typed, answer)
      if (questions.length > 0) fields.confirmed = questions
      for (const name of refused) {
        const choices = controls.flatMap((each) => (each.name === name ? each.choices : [])).filter(Boolean)
        fields[name] = this.random.pick(choices) ?? guesses[turn] ?? ''
      }
    }
  }

  async #note(action: string, typed: Fields, {status, text, location}: TestResponse) {
    this.log.push(`${status} ${action} ${JSON.stringify(typed)} ${location ?? extractFormErrors(text)}`)
    if (status >= 400) return
    this.accepted.push(action)
    // Follow only the first password setup link on a page. Each link followed makes the server hash a password, which
    // is slow.
    const [shown] = namesIn(text, /(\/links\/[\w-]{20,})/g)
    if (shown) this.#links.add(shown)
    for (const link of this.#links) await this.#use(link)
    await this.afterForm()
    return (location ?? action).replace(/[?#].*/, '')
  }

  /**
   * Tries to take over an account by setting a password through its setup link. The link may not work until a second
   * person approves it. In that case it is kept and tried again after each form submission.
   */
  async #use(link: string) {
    const {nobody, deps} = this.office
    const {status, headers} = await nobody.post(link, {password, passwordAgain: password})
    if (status === 429) throw new Error('the links are no longer tried')
    const cookie = headers.getSetCookie().find((each) => each.startsWith(`${sessionCookie}=`))
    if (!cookie) return
    this.#links.delete(link)
    const latest = deps.db.selectFrom('session').select('accountId').orderBy('id', 'desc')
    this.accounts.set((await latest.executeTakeFirstOrThrow()).accountId, nobody.as(cookie.replace(/;.*/, '')))
  }
}
