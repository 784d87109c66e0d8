// The template shared by the letters and records of consumer disputes and permit applications. Official documents are
// always in Thai.
import type {Deps, Reader} from '#core'
import {type DocumentBlock, heading, letterSignature, officeNames, text} from '#services/approvals'
import {applyWording, shippedBody, shownDocument, type Wording} from '#services/documents'
import {type Day, formatDay} from '#thai'
import {signatureInMatter} from '../link/signer.ts'

export const documentView = 'damrongtham/counter/paper'

export const longDay = (day: Day): string => formatDay(day, 'th', 'long')

/** A dotted line to be filled in by hand. */
export const blank = '.'.repeat(48)

/** Builds a block of labelled values, and omits the empty ones. */
export const facts = (rows: Record<string, string | null>): DocumentBlock => ({
  kind: 'facts',
  rows: Object.entries(rows).flatMap(([label, value]) => (value ? [{label, value}] : [])),
})

export const numbered = (lines: readonly string[]): DocumentBlock[] =>
  lines.map((line, at) => text(`${at + 1}. ${line}`))

/**
 * One part of a printed document. With `to` it is a letter from the province, and otherwise a record that its `signers`
 * sign.
 */
export type Leaf = {
  title: string
  on: Day
  to?: string
  letter?: string | null
  enclosed?: string
  blocks: DocumentBlock[]
  signers?: [role: string, name?: string][]
}

type About = {unitId: string; reference: string; back: string; matterId?: string; secret?: true}

const signatureOf = (deps: Deps, db: Reader, {unitId, matterId}: About, day: Day) =>
  matterId ? signatureInMatter(deps, db, matterId, {unitId, day}) : letterSignature(deps, db, {unitId, day})

/** Builds the print model of a document. Each of its parts starts on a new page. */
export async function documentOf(deps: Deps, db: Reader, about: About, leaves: [Leaf, ...Leaf[]]) {
  const {unit: province} = await officeNames(deps, db, about.unitId)
  const [first] = leaves
  const signed = first.to ? await signatureOf(deps, db, about, first.on) : {signerName: null, signature: []}
  const model = {
    title: first.title,
    to: first.to ?? null,
    document: null,
    crumbs: [],
    back: about.back,
    secrecy: about.secret ? 'ลับ' : null,
    province,
    reference: about.reference,
    leaves: leaves.map(({title, on, to = null, letter = null, enclosed = null, blocks, signers = []}, at) => ({
      isFurther: at > 0,
      title,
      date: longDay(on),
      to,
      letter,
      enclosed,
      blocks,
      ...signed,
      signers: [signers.slice(0, 2), signers.slice(2)]
        .filter((row) => row.length > 0)
        .map((row) => row.map(([role, name = blank]) => ({role, name}))),
    })),
  }
  return {model, named: []}
}

const secondLetter = 'หนังสือฉบับที่สอง'

type Head = Omit<Leaf, 'blocks' | 'signers'>

/** One letter, or two that go out together. Two letters share a wording, divided by {ขึ้นหนังสือฉบับที่สอง}. */
export type Letters = Omit<Wording, 'unitId'> & {heads: [Head] | [Head, Head]}

/**
 * The context for building letters. `name` and `subjectId` identify the document in the archive. `on` is set when
 * rebuilding an earlier letter, which used the shipped wording.
 */
type Place = About & {name: string; subjectId: string; on: Day | undefined}

/** Builds one or two letters, using the office's own wording where it has one. */
export async function drawLetters(deps: Deps, db: Reader, place: Place, {heads, ...letters}: Letters) {
  const [first, second] = heads
  const divider = heading(secondLetter)
  const required = {...letters.required, ...(second && {ขึ้นหนังสือฉบับที่สอง: [divider]})}
  const {document: body, wording} = shippedBody({...letters, required, unitId: place.unitId})
  const page = {title: first.title, crumbs: [], back: place.back, document: shownDocument(body)}
  const shipped = {model: page, wording, named: []}
  const {document} = (place.on ? shipped : await applyWording(db, place.name, place.subjectId, shipped)).model
  const paragraph = (line: string) => (line ? [text(line)] : [])
  const blocks: DocumentBlock[] = [...paragraph(document.opening), ...document.blocks, ...paragraph(document.closing)]
  const end = second ? blocks.indexOf(divider) : blocks.length
  const further = second ? [{...second, blocks: blocks.slice(end + 1)}] : []
  const {model} = await documentOf(deps, db, place, [{...first, blocks: blocks.slice(0, end)}, ...further])
  return {model: {...model, document}, wording, named: []}
}
