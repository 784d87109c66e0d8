// The simulated office that stories and checks use: its users' HTTP clients, the current date and the model.

import assert from 'node:assert/strict'
import {formatDay} from '#thai'
import type {Client} from '../../support/client.ts'
import {sampleScanUpload} from '../../support/modules/audit/audit-paper.ts'
import {extractFormErrors} from '../../support/modules/audit/audit-plans.ts'
import {extractErrorText} from '../../support/modules/committee/meetings.ts'
import {isAwaitingVerification} from '../../support/modules/personnel/comparison.ts'
import {prefilledValues} from '../../support/modules/personnel/official-form.ts'
import {clientForAccountId} from '../../support/people.ts'
import {importTable} from '../../support/services/import-table.ts'
import {setClock} from './clock.ts'
import type {StoryRandom} from './dice.ts'
import {Installation} from './installation.ts'
import {addMonths, type Day, formatDateForInput} from './model/days.ts'
import {OfficeModel, type Person, type SimulatedStaffPosition, type Unit} from './model/records.ts'

/**
 * A user who acts in the simulation. A `Post` value, such as 'governor', stands for the person who currently holds that
 * position.
 */
export type StoryActor = SimulatedStaffPosition | 'admin' | 'observer' | Person
export type Fields = Record<string, string | string[]>
export type Link = {href: string; name: string}
type Files = Parameters<Client['upload']>[2]
type Field = {name: string; kind: string; value: string; options: {value: string; selected: boolean}[]}

/**
 * A value that the simulation checks: `read` gets it from a Mukda page, and `expected` calculates it from the
 * simulation's own model. `read` must not return IDs or the time of data entry.
 */
type Figure = {
  read(): Promise<unknown>
  expected(): unknown
  /**
   * Set if the value keeps changing. It is then checked against the expected value in every simulated month. Other
   * values are checked less and less often.
   */
  isRunning?: boolean
}

/**
 * The steps of a story (a simulation scenario), as a generator. Yielding a date pauses the story until the simulation
 * reaches that date.
 */
export type StorySteps<Result = void> = AsyncGenerator<Day, Result>
export type Story = (office: SimulatedOffice, dice: StoryRandom, fiscalYear: number) => StorySteps

export const simulationStartDay: Day = '2026-09-01'
export const firstYear = 2570

const proposalDateFields = ['proposedOn', 'submittedOn']

export const buildCsvUpload = (rows: string[]) => ({
  field: 'file',
  name: 'ตาราง.csv',
  bytes: Buffer.from(rows.join('\n')),
})

export const listOptionValues = ({options}: Field): string[] => options.map(({value}) => value)

/** Returns the text of a page's main content without tags or whitespace, and with Arabic digits. */
export const extractComparableText = (html: string): string =>
  (/<main[\s\S]*<\/main>/.exec(html)?.[0] ?? html)
    .replace(/<[^>]*>|[\s\p{Cf}]/gu, '')
    .replace(/[๐-๙]/g, (digit) => String(digit.charCodeAt(0) - 0xe50))

export class SimulatedOffice {
  program = new Installation()
  model = new OfficeModel()
  /** The simulated date on which the scenarios' events take place. */
  today = simulationStartDay
  /** The date on Mukda's clock. It is later than `today` in an office that enters its documents late. */
  typingDay = simulationStartDay
  /**
   * Whether the simulated staff sign documents on paper instead of on screen, which allows every event to be entered in
   * Mukda at a later date.
   */
  worksOnPaper = false
  playsAllStories = false
  /** The figures to check, keyed by a name without ids so that two simulated offices can be compared. */
  figures = new Map<string, Figure>()
  /**
   * The ids of the two accounts without a personnel file. The observer takes part in nothing, so the observer's read
   * access never changes.
   */
  accountIds = {admin: '', observer: ''}
  unitIds = {} as Record<Unit, string>
  /** The name of the story or check that is running. */
  story = ''
  steps: {day: Day; story: string; text: string}[] = []
  events = new Map<string, number>()
  #cookies = new Map<string, string | null>()
  #lastNumber = 100

  /** The database, for looking up ids and data that no page shows. */
  get db() {
    return this.program.deps.db
  }

  get typedToday(): string {
    return formatDateForInput(this.today)
  }

  nextNumber = (): string => String(++this.#lastNumber)
  nextLetter = (): string => `มห 0017/${this.nextNumber()}`

  async wake(day: Day, {withForecast}: {withForecast: boolean}): Promise<void> {
    this.today = day
    this.typingDay = day
    this.#cookies.clear()
    setClock(day, '01:00')
    await this.program.night({withForecast})
    this.note('night')
    setClock(day, '09:00')
  }

  /** Logs a simulated event, such as a merger, and increments its count in the summary of the run. */
  note(event: string): void {
    this.events.set(event, (this.events.get(event) ?? 0) + 1)
    this.steps.push({day: this.today, story: this.story, text: `(${event})`})
  }

  #accountId(who: StoryActor): string {
    if (who === 'admin' || who === 'observer') return this.accountIds[who]
    return (typeof who === 'string' ? this.model.holder(who) : who).accountId
  }

  /** Returns a signed-in client for a user. Fails if the user has left, even where Mukda would accept the request. */
  async client(who: StoryActor): Promise<Client> {
    if (who !== 'admin' && who !== 'observer') {
      const person = typeof who === 'string' ? this.model.holder(who) : who
      assert(!this.model.hasLeft(person, this.today), `${nameOf(person)} has left, and cannot act`)
    }
    return this.#signIn(this.#accountId(who))
  }

  /** Returns a signed-in client for a person who has left, with which a check can see that Mukda refuses them. */
  formerHolderClient(person: Person): Promise<Client> {
    return this.#signIn(person.accountId)
  }

  /** Restores a backup. That ends every session, so everybody signs in again. */
  async restore(): Promise<void> {
    await this.program.restore()
    this.#cookies.clear()
    this.note('restore')
  }

  /** Opens a session. Skips the password, because hashing it would take longer than the day's work. */
  async #signIn(id: string): Promise<Client> {
    const {deps, nobody} = this.program
    if (!this.#cookies.has(id)) {
      this.#cookies.set(id, (await clientForAccountId(deps, nobody, id)).cookie)
      await this.db.updateTable('account').set({lastSignInAt: deps.clock.now()}).where('id', '=', id).execute()
    }
    return nobody.as(this.#cookies.get(id) ?? null)
  }

  async read(who: StoryActor, path: string) {
    const {status, text, json} = await (await this.client(who)).getJson(path)
    assert(status === 200, `${nameOf(who)} gets ${status} at ${path}: ${text.slice(0, 400)}`)
    return json()
  }

  /** Returns the items from all pages of a list. */
  async items<Item = Link>(who: StoryActor, path: string): Promise<Item[]> {
    const {items, pager, next = pager?.next} = await this.read(who, path)
    return [...items, ...(next ? await this.items<Item>(who, next) : [])]
  }

  async text(who: StoryActor, path: string): Promise<string> {
    const {status, text} = await (await this.client(who)).get(path)
    assert(status === 200, `${nameOf(who)} gets ${status} at ${path}`)
    return extractComparableText(text)
  }

  /**
   * Posts a form and fails unless it is accepted. If the entry needs a second person, the governor verifies it.
   * @returns The redirect path.
   */
  async post(who: StoryActor, path: string, fields: Fields = {}, files?: Files): Promise<string> {
    this.steps.push({day: this.today, story: this.story, text: `${nameOf(who)} ${path} ${JSON.stringify(fields)}`})
    const client = await this.client(who)
    const answer = await (files ? importTable(client, path, fields, files) : client.post(path, fields))
    if (answer.status !== 303)
      assert.fail(
        `${path} answers ${answer.status}: ${extractFormErrors(answer.text)} ${extractErrorText(answer.text)}`,
      )
    const location = answer.location?.replace(/[?#].*/, '') ?? ''
    if (isAwaitingVerification(answer) && location !== path)
      await this.post('governor', location, {outcome: 'confirmed'})
    return location
  }

  /** Opens a form and submits its prefilled values, overridden by `fields`. */
  async fill(who: StoryActor, path: string, fields: Fields = {}, files?: Files): Promise<string> {
    const {action, form, hidden = []} = await this.read(who, path)
    const shown: Fields = prefilledValues(form)
    for (const {name, value} of hidden as Field[]) shown[name] = value
    for (const {name, kind, options} of form.list as Field[]) {
      if (kind === 'checkboxes') shown[name] = options.filter(({selected}) => selected).map(({value}) => value)
      if (kind === 'date' && this.worksOnPaper && this.#meansTypingDay(name, shown[name])) shown[name] = this.typedToday
      if (kind.startsWith('file')) delete shown[name]
    }
    return this.post(who, typeof action === 'string' ? action : path, {...shown, ...fields}, files)
  }

  /**
   * Submits a form that enters a document as signed on paper today. `signer` is the person who signed it, or that
   * person's position.
   */
  recordPaper(
    who: StoryActor,
    path: string,
    signer: SimulatedStaffPosition | Person,
    fields: Fields = {},
  ): Promise<string> {
    const {name} = typeof signer === 'string' ? this.model.holder(signer) : signer
    return this.fill(who, path, {doneOn: this.typedToday, signer: `นาย${name}`, ...fields}, sampleScanUpload)
  }

  /**
   * Whether a date field, if left untouched, would record the day on which the form is filled in. This is so if it is
   * prefilled with that day, or if it is empty and listed in `proposalDateFields`.
   */
  #meansTypingDay(name: string, value: Fields[string] | undefined): boolean {
    return value ? value === formatDay(this.typingDay, 'th', 'numeric') : proposalDateFields.includes(name)
  }

  press(who: StoryActor, {action, form}: {action: string; form: {version: number | null}}): Promise<string> {
    return this.post(who, action, {version: String(form.version ?? 0)})
  }

  async versionOf(request: string): Promise<string> {
    const row = this.db.selectFrom('decision').select('version').where('id', '=', request.slice(-26))
    return String((await row.executeTakeFirstOrThrow()).version)
  }

  /**
   * Submits a record for the governor's approval.
   * @returns The request's path. The request counts as unfinished work until it is signed.
   */
  async propose(who: StoryActor, record: string, fields: Fields = {}): Promise<string> {
    const request = await this.fill(who, `${record}/proposal`, {route: 'governor', ...fields})
    this.model.matters.set(request, {title: '', list: '/decisions', owners: () => ['governor']})
    return request
  }

  async sign(who: StoryActor, request: string, outcome = 'approve'): Promise<void> {
    if (this.worksOnPaper) await this.#recordSignature(who, request, outcome)
    else await this.post(who, `${request}/signature`, {outcome, version: await this.versionOf(request)})
    this.model.matters.delete(request)
  }

  /**
   * Records that `who` signed an approval request on paper. The form is filled in by whoever now holds the post of the
   * person who submitted the request.
   */
  async #recordSignature(who: StoryActor, request: string, outcome: string): Promise<void> {
    const row = this.db.selectFrom('decision').select('proposedBy').where('id', '=', request.slice(-26))
    const {proposedBy} = await row.executeTakeFirstOrThrow()
    const typist = this.model.people.find(({accountId}) => accountId === proposedBy)?.post ?? 'admin'
    await this.fill(
      typist,
      `${request}/paper`,
      {signer: this.#accountId(who), signedOn: this.typedToday, outcome},
      {...sampleScanUpload, field: 'scan'},
    )
  }

  /** Registers a check that the page at `href` contains each of `phrases`, such as dates or amounts. */
  expectText(name: string, reader: SimulatedStaffPosition, href: string, phrases: string[]): void {
    const read = async () => {
      const text = await this.text(reader, href)
      return phrases.filter((phrase) => text.includes(extractComparableText(phrase)))
    }
    this.figures.set(name, {read, expected: () => phrases})
  }

  /**
   * Saves the text of a newly issued document for later checks. `says` lists required phrases, and `tellsOf` lists
   * former staff whom it may name.
   */
  async file(
    reader: SimulatedStaffPosition,
    href: string,
    says: string[],
    tellsOf: Iterable<Person> = [],
  ): Promise<void> {
    const mustNotName = [...new Set(this.model.gone).difference(new Set(tellsOf))]
    this.model.papers.push({href, reader, says, mustNotName, text: await this.text(reader, href)})
  }
}

const nameOf = (who: StoryActor) => (typeof who === 'string' ? who : `${who.name} (${who.post})`)

/**
 * Returns the `count`th simulated working day after `day`. The office works only on the 1st, 10th and 20th, because
 * each working day costs a run of the nightly jobs.
 */
export function workDayAfter(day: Day, count = 1): Day {
  const at = Math.min(2, Math.floor(Number(day.slice(8)) / 10)) + count
  return addMonths(`${day.slice(0, 8)}${['01', '10', '20'][at % 3]}`, Math.floor(at / 3))
}
