import type {Deps, Tx} from '#core'
import {orNotFound, readJson} from '#lib'
import {type Day, formatDay} from '#thai'
import {findEditionSignature} from '../archive.ts'
import {applyWording} from '../draft/apply-choices.ts'
import {replaceSignatureInModel, replaceSignatureInSheet} from '../draft/signing.ts'
import {childElements, type DocumentElement, hasClass, replaceElements} from '../elements.ts'
import {parseArchivedDocumentViewModel} from '../frozen-content.ts'
import {findLastEdition} from '../issued.store.ts'
import {removeEraFromDate} from '../layout/head.ts'
import {hashDocumentText, hasSameContent} from '../layout/same-content.ts'
import {
  defaultsToThaiDigits,
  readStationery,
  renderDocumentForArchive,
  withDefaultNumeralStyle,
} from '../layout/stationery.ts'
import {parseDocumentHtml, serialiseDocumentHtml} from '../sheet-html.ts'
import type {DocumentTemplate} from '../template.ts'
import {archiveSamePaper, readArchivedSignature} from './archived-signature.ts'

type Phrase = {from: string; to: string}

export type LetterCorrection = {
  letter: string
  sentOn: Day
  /** The phrase that states the letter's deadline. Only its last occurrence changes, because the body may quote it too. */
  deadline?: Phrase | undefined
  reason: string
}

function replaceLast(text: string, phrase: Phrase | undefined): string {
  const at = phrase ? text.lastIndexOf(phrase.from) : -1
  return phrase && at >= 0 ? text.slice(0, at) + phrase.to + text.slice(at + phrase.from.length) : text
}

/** Replaces the deadline in a view model's body, whose parts are searched in the order in which they are printed. */
const replaceDeadlineInBody = (body: unknown, deadline: Phrase): unknown =>
  readJson(replaceLast(JSON.stringify({opening: '', blocks: [], closing: '', ...Object(body)}), deadline))

const withNumberAndDate = (main: DocumentElement, letter: string, date: string) =>
  replaceElements(main, (node) => {
    if (hasClass(node, 'letter-date')) return [{...node, children: [removeEraFromDate(date)]}]
    const [number] = hasClass(node, 'letter-line') ? childElements(node) : []
    const children = node.children.map((each) =>
      number && each === number ? {...number, children: [`ที่ ${letter}`]} : each,
    )
    return [{...node, children}]
  })

/** Whether the current records give the text of a document's archived copy, apart from its number, date and signer. */
export async function isArchivedTextCurrent(tx: Tx, deps: Deps, template: DocumentTemplate, subjectId: string) {
  const row = await findLastEdition(tx.db, template.name, subjectId)
  const drawn = row && (await template.draw(deps, tx.db, subjectId))
  if (!row || !drawn) return false
  const {model} = await applyWording(tx.db, template.name, subjectId, drawn)
  const main = renderDocumentForArchive(deps, template.view, model, await readStationery(tx.db, tx.today))
  return hashDocumentText(main) === hashDocumentText(parseDocumentHtml(row.sheet))
}

/** Archives a further edition of a single letter. Call it after the record has been corrected. */
export async function archiveCorrectedLetter(
  tx: Tx,
  deps: Deps,
  template: DocumentTemplate,
  subjectId: string,
  {letter, sentOn, deadline, reason}: LetterCorrection,
): Promise<void> {
  const row = await findLastEdition(tx.db, template.name, subjectId)
  if (!row) return
  const drawn = orNotFound(await template.draw(deps, tx.db, subjectId))
  const signed = readArchivedSignature(row)
  const signature = signed && (await findEditionSignature(tx, row, drawn, {on: sentOn, isSamePaper: true}, row))
  const date = formatDay(sentOn, 'th', 'long')
  const archived = parseArchivedDocumentViewModel(row.model)
  let model = {
    ...archived,
    letter,
    date,
    ...(deadline && {document: replaceDeadlineInBody(archived.document, deadline)}),
  }
  let main = withNumberAndDate(parseDocumentHtml(replaceLast(row.sheet, deadline)), letter, date)
  if (signed && signature) {
    model = replaceSignatureInModel(model, signed, signature)
    main = replaceSignatureInSheet(main, signed, signature)
  }
  if (hasSameContent(parseDocumentHtml(row.sheet), main)) return
  const thaiDigits = await defaultsToThaiDigits(tx.db, main.attributes['data-digits'], row.issuedOn)
  const sheet = serialiseDocumentHtml(withDefaultNumeralStyle(main, thaiDigits))
  await archiveSamePaper(tx, row, {issuedOn: sentOn, reason, model: JSON.stringify(model), sheet}, signature)
}
