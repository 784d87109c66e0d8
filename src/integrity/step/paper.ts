// The paper of a step. It is drawn once, when the step is taken, and kept as it went out.
import type {Reader} from '../../platform/db/database.ts'
import {type PaperBlock, shownDocument} from '../../platform/decision/index.ts'
import type {PaperForm} from '../../platform/documents/index.ts'
import {type Translate, translator} from '../../platform/messages/index.ts'
import {formatDay} from '../../platform/thai/buddhist-date.ts'
import {docketById, stepById} from '../docket/docket.store.ts'
import {docketAddress} from '../docket/docket.ts'
import type {Said} from '../docket/dossier.ts'
import type {AccusedTable} from '../docket/tables.ts'
import type {StepPaper} from './step.ts'

/** Official papers are in Thai for every reader. */
export const thai = translator('th')

export const longDay = (day: string): string => formatDay(day, 'th', 'long')

export const withPost = ({name, post, agency}: Pick<AccusedTable, 'name' | 'post' | 'agency'>): string =>
  [name, post && `ตำแหน่ง${post}`, agency].filter(Boolean).join(' ')

/** Labels and values, without those that have none. */
export const facts = (rows: Record<string, string | null | undefined>): PaperBlock => ({
  kind: 'facts',
  rows: Object.entries(rows).flatMap(([label, value]) => (value ? [{label, value}] : [])),
})

export const inWords = (said: Said, t: Translate) =>
  said.map(({label, value}) => ({
    label: t(label),
    value: [value]
      .flat()
      .map((each) => (typeof each === 'string' ? each : t(each.key, each.values)))
      .join(', '),
  }))

/** With the name of the office as it was then. */
export type KeptPaper = StepPaper & {office: string}

const pen = `(${' '.repeat(46)})`

async function draw(db: Reader, stepId: string) {
  const step = await stepById(db, stepId)
  if (!step?.paper) return null
  const {form, title, to = '', signers = [], office, ...document} = JSON.parse(step.paper) as KeptPaper
  const signature = step.signature === null ? [] : [JSON.parse(step.signature) as string[]]
  const lines = [...signature, ...signers]
  const model = {
    title,
    crumbs: [],
    back: docketAddress(step.docketId),
    is: {order: form === 'order', letter: form === 'letter', memo: form === 'memo', record: form === 'record'},
    draft: step.state === 'proposed' || step.state === 'returned',
    reference: (await docketById(db, step.docketId)).reference,
    from: office,
    province: office.replace(/^สำนักงาน/, ''),
    to,
    letter: step.letter,
    date: longDay(step.onDay),
    document: shownDocument(document),
    signers: lines.length > 0 ? lines : [[pen]],
  }
  return {model, named: []}
}

export const stepPaper: PaperForm = {
  name: 'docket-paper',
  view: 'integrity/step/paper',
  draw: (_parts, db, stepId) => draw(db, stepId),
  unkept: async () => [],
}
