// The letters and records of disputes and requests share one template. Official papers are in Thai for every reader.
import type {Deps, Reader} from '#core'
import {type DocumentBlock, holderName, officeNames, text} from '#services/approvals'
import {type Day, formatDay} from '#thai'

export const documentView = 'damrongtham/counter/paper'

export const longDay = (day: Day): string => formatDay(day, 'th', 'long')

/** For the pen. */
export const blank = '.'.repeat(48)

/** Those without a value are left out. */
export const facts = (rows: Record<string, string | null>): DocumentBlock => ({
  kind: 'facts',
  rows: Object.entries(rows).flatMap(([label, value]) => (value ? [{label, value}] : [])),
})

export const numbered = (lines: readonly string[]): DocumentBlock[] =>
  lines.map((line, at) => text(`${at + 1}. ${line}`))

/** With `to` a letter, which the Chief of the Provincial Office signs; else a record, which its `signers` do. */
export type Leaf = {
  title: string
  on: Day
  to?: string
  letter?: string | null
  enclosed?: string
  blocks: DocumentBlock[]
  signers?: [role: string, name?: string][]
}

type About = {unitId: string; reference: string; back: string; secret?: true}

/** Each leaf begins a page. */
export async function documentOf(deps: Deps, db: Reader, about: About, leaves: [Leaf, ...Leaf[]]) {
  const {unit: province} = await officeNames(deps, db, about.unitId)
  const signerName = await holderName(deps, db, 'head-of-office', about.unitId, leaves[0].on)
  const model = {
    title: leaves[0].title,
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
      signerName,
      signers: [signers.slice(0, 2), signers.slice(2)]
        .filter((row) => row.length > 0)
        .map((row) => row.map(([role, name = blank]) => ({role, name}))),
    })),
  }
  return {model, named: []}
}
