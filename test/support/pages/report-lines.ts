import type {Client} from '../client.ts'
import {downloadWorkbookAsCsv} from '../modules/integrity/traces.ts'

const printingDate = /จัดทำเมื่อ \d+ \S+ พ\.ศ\. \d{4}/

const toText = (html: string) =>
  (/<main[\s\S]*<\/main>/.exec(html)?.[0] ?? html)
    .replace(/<(script|style|select|datalist)[\s\S]*?<\/\1>/g, '')
    .replace(/<\/?(td|th|span|a|b|strong)\b[^>]*>/g, ' ')
    .replace(/\s+/g, ' ')
    .replace(/<[^>]*>/g, '\n')

/**
 * Reads a page or an export as lines of text, one for each row of a table.
 * @throws Error if the address does not open.
 */
export async function readReportLines(client: Client, address: string): Promise<string[]> {
  const isSheet = /\.xlsx(\?|$)/.test(address)
  const {status, text} = await (isSheet ? downloadWorkbookAsCsv(client, address) : client.get(address))
  if (status !== 200) throw new Error(`${address} answers ${status}`)
  return (isSheet || /\.csv(\?|$)/.test(address) ? text : toText(text))
    .split('\n')
    .map((line) =>
      line
        .replace(/\p{Cf}/gu, '')
        .replace(printingDate, '')
        .trim(),
    )
    .filter(Boolean)
}

/**
 * Lists the lines that only one of two readings has, counting repeated lines. The order is ignored, because lists are
 * sorted by today's names.
 */
export function listChangedLines(before: readonly string[], after: readonly string[]): string[] {
  const surplus = new Map<string, number>()
  for (const line of before) surplus.set(line, (surplus.get(line) ?? 0) - 1)
  for (const line of after) surplus.set(line, (surplus.get(line) ?? 0) + 1)
  return [...surplus].flatMap(([line, count]) => (count === 0 ? [] : `${count > 0 ? '+' : '-'} ${line}`))
}
