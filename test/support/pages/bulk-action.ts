// Uses the form of a bulk action as a browser does: open it for a selection, preview, and confirm.
import {parseHtmlForms} from '../../tools/compare/html.ts'
import type {Client, TestResponse} from '../client.ts'
import {unescapeTemplateHtml} from './html.ts'

type Typed = Record<string, string | string[]>

const toText = (html: string) =>
  unescapeTemplateHtml(html.replace(/<[^>]+>/g, ' '))
    .replace(/\s+/g, ' ')
    .trim()

function readPage(client: Client, path: string, response: TestResponse): BulkActionPage {
  const {status, location, text: html} = response
  async function send(typed: Typed) {
    const form = parseHtmlForms(html, path).find(({action, method}) => action === path && method === 'POST')
    if (!form) throw new Error(`${path} shows no form: ${status}`)
    const rendered = Object.entries(Object.groupBy(form.fields, ({name}) => name))
      .filter(([name]) => name !== 'preview')
      .map(([name, fields = []]) => [name, fields.map(({value}) => value)])
    return readPage(client, path, await client.post(path, {...Object.fromEntries(rendered), ...typed}))
  }
  return {
    status,
    location,
    /** The text of the page's content. */
    text: toText(html.slice(Math.max(0, html.indexOf('<main')))),
    /** The text of each selected record, with its outcome. */
    rows: [...html.matchAll(/<tr><th scope="row".*?<\/tr>/gs)].map(([row]) => toText(row)),
    canConfirm: html.includes('name="previewed"'),
    preview: (typed = {}) => send({...typed, preview: 'yes'}),
    confirm: (typed = {}) => send(typed),
  }
}

export type BulkActionPage = {
  status: number
  location: string | null
  text: string
  rows: string[]
  canConfirm: boolean
  preview(typed?: Typed): Promise<BulkActionPage>
  confirm(typed?: Typed): Promise<BulkActionPage>
}

/** Opens the action at `path` for some IDs, or for all rows at a list's address. */
export async function openBulkAction(
  client: Client,
  path: string,
  selection: readonly string[] | {list: string},
  suggested: Record<string, string> = {},
): Promise<BulkActionPage> {
  const query: Record<string, string> =
    'list' in selection ? {list: selection.list, all: 'yes'} : {ids: selection.join()}
  return readPage(client, path, await client.get(`${path}?${new URLSearchParams({...query, ...suggested})}`))
}
