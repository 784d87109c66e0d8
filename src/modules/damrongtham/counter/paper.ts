// The template shared by the letters and records of consumer disputes and permit applications. Official documents are
// always in Thai.
import type {Deps, Reader} from '#core'
import {headingBlock, textBlock} from '#services/approvals'
import {
  applyWording,
  buildBodyFromStandardWording,
  type DocumentBlock,
  toDocumentView,
  type Wording,
} from '#services/documents'
import {loadOfficeNames} from '#services/signatures'
import {type Day, formatDay} from '#thai'
import {loadCentreLetterSigning} from '../letters/signing.ts'

export const serviceCounterPrintViewName = 'damrongtham/counter/paper'

export const formatLongThaiDocumentDate = (day: Day): string => formatDay(day, 'th', 'long')

/** A dotted line to be filled in by hand. */
export const dottedFillInLine = '.'.repeat(48)

/** Builds a block of labelled values, and omits the empty ones. */
export const labelledValuesBlock = (rows: Record<string, string | null>): DocumentBlock => ({
  kind: 'facts',
  rows: Object.entries(rows).flatMap(([label, value]) => (value ? [{label, value}] : [])),
})

export const numberedParagraphs = (lines: readonly string[]): DocumentBlock[] =>
  lines.map((line, at) => textBlock(`${at + 1}. ${line}`))

/**
 * One part of a printed document, starting on a new page. If it has an addressee (`to`), it is printed as a letter from
 * the province. Otherwise it is a written record with signature lines for `signers`.
 */
export type ServiceCounterDocumentPart = {
  title: string
  on: Day
  to?: string
  letter?: string | null
  enclosed?: string
  blocks: DocumentBlock[]
  signers?: [role: string, name?: string][]
}

type DocumentContext = {unitId: string; reference: string; back: string; matterId?: string; secret?: true}

/** Builds the print model of a document. Each of its parts starts on a new page. */
export async function buildServiceCounterDocument(
  deps: Deps,
  db: Reader,
  about: DocumentContext,
  leaves: [ServiceCounterDocumentPart, ...ServiceCounterDocumentPart[]],
) {
  const {unit: province} = await loadOfficeNames(deps, db, about.unitId)
  const [first] = leaves
  const {unitId, matterId} = about
  const signing = first.to ? await loadCentreLetterSigning(deps, db, {unitId, matterId, day: first.on}) : undefined
  const signed = signing?.model ?? {signerName: null, signature: []}
  const model = {
    title: first.title,
    to: first.to ?? null,
    document: null,
    crumbs: [],
    back: about.back,
    secrecy: about.secret ? 'ลับ' : null,
    province,
    reference: about.reference,
    ...signing?.model,
    ...(leaves[1]?.letter &&
      leaves[1].letter !== first.letter && {letter: first.letter ?? null, secondLetter: leaves[1].letter}),
    leaves: leaves.map(({title, on, to = null, letter = null, enclosed = null, blocks, signers = []}, at) => ({
      isFurther: at > 0,
      title,
      date: formatLongThaiDocumentDate(on),
      to,
      letter,
      enclosed,
      blocks,
      ...signed,
      signers: [signers.slice(0, 2), signers.slice(2)]
        .filter((row) => row.length > 0)
        .map((row) => row.map(([role, name = dottedFillInLine]) => ({role, name}))),
    })),
  }
  return {model, signing, named: []}
}

const secondLetter = 'หนังสือฉบับที่สอง'

type Head = Omit<ServiceCounterDocumentPart, 'blocks' | 'signers'>

/**
 * One letter, or two letters that are sent together. Two letters are edited as a single text, in which the placeholder
 * {ขึ้นหนังสือฉบับที่สอง} ('start the second letter') separates them.
 */
export type ServiceCounterLetterSet = Omit<Wording, 'unitId'> & {heads: [Head] | [Head, Head]}

/**
 * The context for building letters. `name` and `subjectId` identify the document in the archive. `on` is the date of a
 * past letter that is being reconstructed. Such a letter uses Mukda's default text, not the office's edited text.
 */
type LetterContext = DocumentContext & {name: string; subjectId: string; on: Day | undefined}

/**
 * Builds the print model of one letter, or of two that are printed together. If the office has edited the wording, that
 * text replaces the standard one.
 */
export async function buildServiceCounterLetters(
  deps: Deps,
  db: Reader,
  place: LetterContext,
  {heads, ...letters}: ServiceCounterLetterSet,
) {
  const [first, second] = heads
  const divider = headingBlock(secondLetter)
  const required = {...letters.required, ...(second && {ขึ้นหนังสือฉบับที่สอง: [divider]})}
  const {document: body, wording} = buildBodyFromStandardWording({...letters, required, unitId: place.unitId})
  const page = {title: first.title, crumbs: [], back: place.back, document: toDocumentView(body)}
  const shipped = {model: page, wording, named: []}
  const {document} = (place.on ? shipped : await applyWording(db, place.name, place.subjectId, shipped)).model
  const paragraph = (line: string) => (line ? [textBlock(line)] : [])
  const blocks: DocumentBlock[] = [...paragraph(document.opening), ...document.blocks, ...paragraph(document.closing)]
  const end = second ? blocks.indexOf(divider) : blocks.length
  const further = second ? [{...second, blocks: blocks.slice(end + 1)}] : []
  const {model, signing} = await buildServiceCounterDocument(deps, db, place, [
    {...first, blocks: blocks.slice(0, end)},
    ...further,
  ])
  return {model: {...model, document}, wording, signing, named: []}
}
