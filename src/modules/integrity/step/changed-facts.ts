// Compares the document of a proposed step with the document that the docket's records give today. Its placeholders
// mix values with Mukda's own phrases, so only their figures and the texts taken from the docket are compared.
import type {Message} from '#lib'
import {compareFactsWithText, describeChangedFact} from '#services/approvals'
import {blockToPlainLines, type Wording} from '#services/documents'
import type {DocketStepContext, StepDocument} from './step.ts'
import {collectDocumentTexts, collectTexts} from './step-wording.ts'

/** Shorter texts of a docket, such as a one-digit number, would be found in any sentence. */
const minTextLength = 4

/** Returns the value of each placeholder. Every row of a block of labelled values counts as a placeholder of its own. */
function readPlaceholders({required, optional}: Wording): Map<string, string> {
  const entries = Object.entries({...required, ...optional}).flatMap(([name, value]): [string, string][] => {
    if (typeof value === 'string') return [[name, value]]
    return value.flatMap((block): [string, string][] =>
      block.kind === 'facts'
        ? block.rows.map((row) => [row.label, row.value])
        : [[name, blockToPlainLines(block).join('\n')]],
    )
  })
  const groups = Map.groupBy(entries, ([name]) => name)
  return new Map([...groups].map(([name, group]) => [name, group.map(([, text]) => text).join('\n')]))
}

/** Lists the dates and numbers in a text, apart from those that cite a law. */
const listFigures = (text: string): string[] =>
  text.replace(/(มาตรา|ข้อ|พ\.ศ\.) ?\d+( ?\(\d+\))*/g, '').match(/\d{1,2} [ก-๙.]+ 25\d\d|\d+(?:[,./]\d+)*/g) ?? []

/** Lists the names, positions and typed texts that a document can take from the docket. */
const listDocketTexts = ({docket, accused, steps}: DocketStepContext): string[] =>
  [...new Set(collectTexts([docket, accused, steps.map(({details, letter}) => [details, letter])]))].filter(
    (text) => text.length >= minTextLength && /[ก-๙]/.test(text),
  )

const toBodyText = ({opening, blocks, closing}: StepDocument): string =>
  [opening, ...blocks.flatMap(blockToPlainLines), closing].join('')

/** Whether `text` has all characters of `part` in the same order, so that it only adds to `part`. */
function onlyAddsTo(text: string, part: string): boolean {
  let at = 0
  for (const character of text) if (character === part[at]) at++
  return at === part.length
}

/** Lists the facts of `today` that differ from those of `stored`, which must be in Mukda's default wording. */
export function compareStepDocuments(at: DocketStepContext, stored: StepDocument, today: StepDocument): Message[] {
  const texts = listDocketTexts(at)
  const listValues = (text: string) => [...listFigures(text), ...texts.filter((each) => text.includes(each))]
  const whole = (document: StepDocument) => [...collectDocumentTexts(document), document.forSigner].join('\n')
  const storedText = whole(stored)
  const todayText = whole(today)
  if (!stored.wording || !today.wording) {
    // Without placeholders, a value that replaces nothing cannot be told from a sentence that a release has added.
    if (onlyAddsTo(toBodyText(today), toBodyText(stored))) return []
    return compareFactsWithText(stored, today, {ข้อความ: [...new Set(listValues(todayText))].join('\n')})
  }
  const isMoved = (text: string) => storedText.includes(text) && todayText.includes(text)
  const before = readPlaceholders(stored.wording)
    .set('ถึง', stored.to ?? '')
    .set('ข้อพิจารณาสำหรับผู้ลงนาม', stored.forSigner ?? '')
  const after = readPlaceholders(today.wording)
    .set('ถึง', today.to ?? '')
    .set('ข้อพิจารณาสำหรับผู้ลงนาม', today.forSigner ?? '')
  return [...after].flatMap(([name, is]) => {
    const was = before.get(name)
    if (was === undefined || was === is) return []
    const isChanged =
      was === '' ||
      is === '' ||
      new Set(listFigures(was)).symmetricDifference(new Set(listFigures(is))).size > 0 ||
      texts.some((text) => was.includes(text) !== is.includes(text) && !isMoved(text))
    return isChanged ? describeChangedFact(name, was, is) : []
  })
}
