// Opens one document and observes which views and templates the program uses for it.
import {once} from '#lib'
import {parseDocumentHtml, wordMediaType} from '#services/documents'
import {type DocumentTemplate, loadDocumentTemplates} from '#services/documents/template.ts'
import {buildWordFile} from '#services/documents/word/word.ts'
import type {Client} from '../../support/app.ts'
import {watchSqlStatements} from '../../support/databases/watch-statements.ts'
import {unescapeTemplateHtml} from '../../support/pages/html.ts'
import type {SampleCandidate} from './candidates.ts'
import type {SampleOffice} from './offices/office.ts'

export type DocumentSample = SampleCandidate & {
  kinds: string[]
  office: SampleOffice
  client: Client
  title: string
  html: string
  /** The template that the page shows, and the ID of its record. */
  source: {template: DocumentTemplate; subjectId: string} | null
  /** Whether the page shows the archived copy. */
  isArchived: boolean
  /** Returns the sample's Word file. Null for a page that has no Word version. */
  word: (() => Promise<Uint8Array>) | null
}

export const appendQueryParameter = (address: string, parameter: string): string =>
  `${address}${address.includes('?') ? '&' : '?'}${parameter}`

export async function downloadWord({url, cookie}: Client, address: string): Promise<Uint8Array> {
  const response = await fetch(url + appendQueryParameter(address, 'as=word'), {headers: {cookie: cookie ?? ''}})
  if (response.headers.get('content-type') !== wordMediaType) throw new Error(`${address} gives no Word file`)
  return new Uint8Array(await response.arrayBuffer())
}

/**
 * Opens a candidate's document as a sample. Returns null if the response is not a document.
 * @throws Error if the server responds with a 5xx status.
 */
export async function fetchDocumentSample(
  office: SampleOffice,
  candidate: SampleCandidate,
): Promise<DocumentSample | null> {
  const {address, pattern, reader, form, kinds = []} = candidate
  const {deps} = office
  const client = office.clientFor(reader)
  const {answer, views, lookedUp} = await observe(office, () =>
    form ? client.post(address, form) : client.get(address),
  )
  const {status, text: html} = answer
  if (status >= 500) throw new Error(`${address} answers ${status}`)
  if (!html.includes('class="sheet-page')) return null
  const isArchived = views.size === 1 && views.has('issued')
  // Works out which template the page displays from its archive queries. A page may also query documents that it merely
  // cites, but the displayed document is always queried last.
  const all = await loadDocumentTemplates(deps)
  const named = lookedUp.flatMap((value) => all.filter(({name}) => name === value))
  const templates = isArchived ? named.slice(-1) : named.filter(({view}) => views.has(view))
  const template = templates.at(-1)
  // The archive's queries name the record just before the template.
  const subjectId = template && lookedUp[lookedUp.lastIndexOf(template.name) - 1]
  const shown = [
    `address ${pattern}`,
    ...[...views].map((view) => `view ${view}`),
    ...templates.flatMap(({name, view}) => [`template ${name}`, `view ${view}`]),
  ]
  const title = unescapeTemplateHtml(/<h1[^>]*>([^<]*)/.exec(html)?.[1] ?? '')
  // For a document that is shown in response to a form, the Word file is built from the HTML already received.
  // Submitting the form again would create a new document with a different one-time code.
  const word = once<Promise<Uint8Array>>(() =>
    form ? buildWordFile(parseDocumentHtml(html), title) : downloadWord(client, address),
  )
  return {
    ...candidate,
    kinds: [...new Set([...kinds, ...shown])],
    office,
    client,
    title,
    html,
    source: template && typeof subjectId === 'string' ? {template, subjectId} : null,
    isArchived,
    word: views.has('accounts/invitation/slips') ? null : word,
  }
}

/**
 * Runs a request and records which views it renders. `lookedUp` collects the SQL parameters of its queries on the
 * document archive (`issued_paper`). Those parameters include the template name of every document shown.
 */
async function observe<T>({deps}: SampleOffice, request: () => Promise<T>) {
  const views = new Set<string>()
  const lookedUp: unknown[] = []
  const {render} = deps
  deps.render = (view, model, lang) => {
    views.add(view)
    return render(view, model, lang)
  }
  const stopWatching = watchSqlStatements((statement, _, values) => {
    if (statement.includes('issued_paper')) lookedUp.push(...values)
  })
  try {
    return {answer: await request(), views, lookedUp}
  } finally {
    stopWatching()
    deps.render = render
  }
}
