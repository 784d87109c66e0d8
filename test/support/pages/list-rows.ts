import type {Client} from '../app.ts'
import {parseSheet} from '../formats/sheet.ts'

type Item = {id?: string; href: string | null; name?: string}

/** Returns an identifier for each row on all pages of a list, in order. */
export async function readAllRows(client: Client, address: string): Promise<string[]> {
  const rows: string[] = []
  for (let next: string | null = address; next;) {
    const page: {items: Item[]; next?: string | null; pager?: {next: string | null}} = (
      await client.getJson(next)
    ).json()
    rows.push(...page.items.map(({id, href, name}) => id ?? `${href} ${name}`))
    next = page.next ?? page.pager?.next ?? null
  }
  return rows
}

/** A cell of a list's page. `lines` are its second lines and remarks. */
export type ListCell = {
  name: string
  text: string
  isAbsent: boolean
  isBlank: boolean
  tone: string | null
  href: string | null
  lines: {text: string; tone: string | null}[]
}

/** Returns the cell of a column in one of the `items` of a list's page. */
export function cellOf({cells}: {cells: ListCell[]}, name: string): ListCell {
  const cell = cells.find((each) => each.name === name)
  if (!cell) throw new Error(`the row has no cell ${name}`)
  return cell
}

/** Returns all that a row shows, as one text. */
export const rowText = ({cells}: {cells: ListCell[]}): string =>
  cells.flatMap(({text, lines}) => [text, ...lines.map((line) => line.text)]).join(' | ')

/** Reads a list's workbook without the notes under its rows. */
export async function parseListWorkbook(bytes: Uint8Array) {
  const {rows} = await parseSheet(bytes)
  return {rows: rows.filter(({cells: [first]}) => !String(first).startsWith('* '))}
}
