// Finds Thai that Mukda wrote itself on the English pages and in the English exports of the English example.
import {read, utils} from '@e965/xlsx'
import type {Client} from '../app.ts'
import {unescapeTemplateHtml} from './html.ts'

const thai = /\p{Script=Thai}/u

/** Official documents, text marked as Thai, and the content of fields. */
const thaiByDesign =
  /<article class="(?:paper|minutes-document).*?<\/article>|<(script|template|textarea)\b.*?<\/\1>|<(\w+)[^<>]* lang="th".*?<\/\2>/gs

/** Thai that may stand in any English text. */
const allowedWords: Record<string, RegExp> = {
  'the language switch': /ภาษาไทย/g,
  'words that must be typed in Thai, such as a column heading': /“[^”]*”/g,
  'the mark that replaces redacted text': /\[ปกปิด\]/g,
  'citations of Thai law': /(?:มาตรา \d+ แห่ง)?(?:พระราชบัญญัติ|ระเบียบสำนัก|หลักเกณฑ์กระทรวง).*/gs,
  'document numbers': /(?:มห|มท|นร|กค|ตผ|ลับ|ง|ต|ว) ?\d[\d.]*(?: ?\([ก-๙.]+\)| มห)?(?:\/(?:[วล] ?)?\d+)?/g,
  'the path of a source in a copy of the Royal Gazette': /ratchagitja\.md, .*/g,
  'the marks and criteria of a sample test, as the audit trail recorded them':
    /(?<=^Sample test sheet: .*)(?:Items|Attributes): .*/gs,
  'the abbreviations of decorations and forms': /(?:[ก-๙]{1,2}\.){2,}|ปค\.\d/g,
}

/** Pages and exports that keep Thai, by route, with the reason. */
const exceptions: [RegExp, string][] = [
  [/^\/(documents\/:kind|signatures\/:id)\//, 'the title of the official document'],
  [
    /^\/(audit\/findings\/editions\/:id|damrongtham\/links\/:id|personnel\/certificates\/:id\/issue)$/,
    'the text, addressee or signature block of an official document',
  ],
  [/^\/trail$/, 'summaries of rule changes, as the audit trail recorded them'],
  [
    /\/example\.xlsx$|^\/(audit\/(findings|universe)|agreements\/dashboard|personnel\/(officials|positions))\/export\.xlsx$/,
    'an import reads the workbook',
  ],
  [
    /\/template\.xlsx$|\/(dpis|ministry|sheet)\.xlsx$/,
    'the workbook is for an import, another system or a Thai agency',
  ],
  [/^\/personnel\/units(\?|\/:id)?$/, 'the official abbreviations of units'],
  [/\/correction-requests\/:about$/, 'name titles, which are part of a name'],
  [
    /^\/audit\/(matrix-library|engagements\/:id\/matrix\/library)/,
    'the starting rows, which are copied into Thai working papers',
  ],
  [/^\/duties\/(years|items)\/:id/, 'a checklist’s source and the levels of PMQA, which are copied into Thai reports'],
  [
    /^\/(appraisal\/rounds\/:id|duties\/control\/reports\/:id|audit\/annual-reports\/:id.*)$/,
    'wording proposed for a Thai document',
  ],
]

const thaiIn = (texts: string[]) =>
  texts.filter((text) => thai.test(Object.values(allowedWords).reduce((rest, words) => rest.replace(words, ''), text)))

const describe = (route: string, found: string[]) =>
  found.length === 0
    ? []
    : [
        `${route}: ${[...new Set(found)]
          .slice(0, 4)
          .map((text) => text.slice(0, 120))
          .join(' | ')}`,
      ]

const isExcepted = (route: string) => exceptions.some(([routes]) => routes.test(route))

/** Pages that show the values of settings, the sections of a Thai report, or the recorded summary of a rule change. */
const wholeExceptions = /^\/(settings|audit\/annual-reports\/:id|compliance\/rule-changes\/:id)$/

/** A date or a place in Thai, which the other excepted pages must not have. */
const dateOrPlace = /\d (?:[ก-๙]+\.[ก-๙]\.|[ก-๙]+(?:คม|ยน|พันธ์)) (?:พ\.ศ\. )?25\d\d|ตำบล|อำเภอ|ห้องประชุม/

/** Lists the Thai texts and tooltips of an English page. A sheet for printing is an official document. */
export function listThaiOnPage(route: string, html: string): string[] {
  if (wholeExceptions.test(route) || html.includes('class="sheet-page"')) return []
  const page = html.replace(thaiByDesign, '')
  const tooltips = page.match(/(?<= title=")[^"]*/g) ?? []
  const found = thaiIn([...page.split(/<[^>]*>/), ...tooltips].map((text) => unescapeTemplateHtml(text).trim()))
  return describe(route, isExcepted(route) ? found.filter((text) => dateOrPlace.test(text)) : found)
}

/** Lists the Thai cells of a workbook that was exported in English. */
export async function listThaiInWorkbook({url, cookie}: Client, route: string, href: string): Promise<string[]> {
  if (isExcepted(route)) return []
  const address = new URL(href, url)
  address.searchParams.set('lang', 'en')
  const answer = await fetch(address, {headers: {cookie: cookie ?? ''}})
  if (!answer.ok) return [`${route}: status ${answer.status}`]
  const sheets = Object.values(read(await answer.bytes()).Sheets)
  const cells = sheets.flatMap((sheet) => utils.sheet_to_json<unknown[]>(sheet, {header: 1}).flat())
  return describe(route, thaiIn(cells.map(String)))
}
