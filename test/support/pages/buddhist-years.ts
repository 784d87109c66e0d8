// Finds what an English page shows in the Buddhist Era, although it should show the Gregorian calendar.
import {unescapeTemplateHtml} from './html.ts'

/** Text that people typed, and official documents, which are Thai for every reader. */
const notTranslated = /<(textarea|code)\b[\s\S]*?<\/\1>|<(\w+)[^<>]* class="[^"]*\bas-typed\b[\s\S]*?<\/\2>/g

/** The places where a Buddhist Era year belongs. */
const allowed = [
  // After its Gregorian year: FY 2027 (2570), FY 2027–2029 (2570–2572).
  /\b(?:19|2[01])\d\d \(2[4-6]\d\d(?:–2[4-6]\d\d)?\)/g,
  // In a document number, 12/2570 or 2570-K7Q2, but not in a date, 1/10/2569.
  /(?<!\b\d\d?\/\d\d?)\/2[45]\d\d\b|\b25\d\d-\w+/g,
  // In the title of a law, and where a field explains what to type.
  /(?:B\.E\.|(?:regulation|rule|Minister's Office) of) 2[45]\d\d\b/g,
  // The code of an audit standard: before its title, after the word, or in a list of codes.
  /^\s*2(?:450|500|600) (?=[A-Z])|(?<=Standard )2(?:450|500|600)\b|\b2450, 2500, 2600\b/g,
  // In a Thai name or title, which a person typed.
  /\p{Script=Thai}[^A-Za-z·]*/gu,
]

const buddhistYear = /.{0,40}(?:(?<![\d.,-])\b2(?:4[5-9]|[56]\d)\d\b(?![.,]\d)|\bNaN\b).{0,20}/

/** Lists the texts of a page, with those of its labels, that have a Buddhist Era date or a bare Buddhist Era year. */
export function findBuddhistYears(html: string): string[] {
  const page = html.replace(notTranslated, '')
  const labels = [...page.matchAll(/ (?:aria-label|data-label|title|placeholder)="([^"]*)"/g)].map(
    ([, text = '']) => text,
  )
  return [...page.split(/<[^>]*>/), ...labels]
    .filter((text) => /2[4-6]\d\d|NaN/.test(text))
    .map((text) => allowed.reduce((rest, place) => rest.replace(place, '…'), unescapeTemplateHtml(text)))
    .flatMap((text) => buddhistYear.exec(text.replace(/\s+/g, ' '))?.[0] ?? [])
}

/** Lists the fields for a typed year whose label and help do not say that it is a Buddhist Era year. */
export function findYearFieldsWithoutEra(html: string): string[] {
  return [...html.matchAll(/<input(?![^>]*type="(?:hidden|radio|checkbox)")[^>]* id="(f-\w*[yY]ear)"/g)].flatMap(
    ([, id = '']) => {
      const said = html.match(new RegExp(`(?:for="${id}"|id="${id}-help")>[^<]*`, 'g')) ?? []
      return /B\.E\.|Buddhist/.test(said.join()) ? [] : id
    },
  )
}
