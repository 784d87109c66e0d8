// What is done about a breach. A step is one form: when it is offered, what it asks, and what it does.
import {z} from 'zod'
import type {Deps, Translate, Tx} from '#core'
import {invalidField} from '#lib'
import {acceptedFiles} from '#lib/file-kinds'
import {mediaTypes} from '#lib/sheets'
import {archiveIssued} from '#services/documents'
import {attachAll, storeFile} from '#services/files'
import {bangkokDay, bangkokMinute, type Day, formatDay, formatInstant, readClockTime} from '#thai'
import {type FieldDefinition, type FormValues, fieldsIn, optionsOf, type State, type Upload} from '#web'
import {
  choice,
  choices,
  optionalText,
  optionalWholeNumber,
  problemAt,
  readForm,
  requiredText,
  thaiDate,
  withCrossChecks,
} from '#web/fields'
import {lawOf} from '../law.ts'
import {noticePaper, tellingPaper} from './breach.papers.ts'
import {breaches} from './breach.store.ts'
import {
  type BreachTable,
  breachKinds,
  breachSubject,
  hasPassed,
  hoursLater,
  noticeParts,
  partsUnwritten,
  risks,
} from './breach.ts'
import {extractOf} from './extract.ts'

export type Sent = {body: State['body']; uploads: readonly Upload[]}

type Step = {
  /** Evidence is added by all who know of the breach, and changes nothing in it. */
  action: 'edit' | 'know'
  offered(row: BreachTable): boolean
  fields(row: BreachTable, t: Translate): FieldDefinition[]
  values(row: BreachTable, today: Day): FormValues
  take(tx: Tx, deps: Deps, row: BreachTable, sent: Sent): Promise<unknown>
}

const field = fieldsIn('dataBreach')
const typed = (day: Day) => formatDay(day, 'th', 'numeric')
const long = (name: string, optional = true) => field(name, 'textarea', {max: 4000, rows: 3, optional, help: true})
const moment = (name: string) => [
  field(`${name}On`, 'date'),
  field(`${name}Time`, 'text', {width: 'short', help: true}),
]
const letter = field('letter', 'text', {max: 120, optional: true})

const time = requiredText(20)
  .transform((text) => readClockTime(text) ?? '')
  .refine((read) => read !== '', 'dataBreach.problem.time')

const instantOf = (day: Day, at: string): string => new Date(`${day}T${at}:00+07:00`).toISOString()

/** A day from `first` until today. */
const dayFrom = (first: Day, {today}: Tx) =>
  thaiDate().superRefine((day, context) => {
    if (day > today) context.addIssue({code: 'custom', message: 'privacy.ahead'})
    else if (day < first) context.addIssue({code: 'custom', message: 'privacy.notBefore', params: {day: first}})
  })

/** Once the notice has gone, the moment from which its hours ran stays as it is. */
export const factFields = (row: BreachTable | null, t: Translate): FieldDefinition[] => [
  field('title', 'text', {max: 240, help: true}),
  ...(row?.notifiedAt ? [] : moment('known')),
  field('kinds', 'checkboxes', {options: optionsOf(breachKinds, 'dataBreach.kinds', t)}),
  field('risk', 'radios', {options: optionsOf(risks, 'dataBreach.risk', t), help: true}),
  long('riskReason'),
  long('nature'),
  field('persons', 'number', {optional: true, width: 'short'}),
  ...noticeParts.slice(1).map((part) => long(part)),
  ...(row && !row.notifiedAt ? [long('lateReason')] : []),
]

const knownOf = ({knownAt}: BreachTable) => ({
  knownOn: typed(bangkokDay(knownAt)),
  knownTime: bangkokMinute(knownAt).slice(11),
})

export async function readFacts(tx: Tx, deps: Deps, row: BreachTable | null, body: State['body']) {
  const labels = optionalText(4000)
  const shape = z.object({
    title: requiredText(240),
    knownOn: dayFrom('', tx),
    knownTime: time,
    kinds: choices(breachKinds).refine((some) => some.length > 0, 'form.choiceRequired'),
    risk: choice(risks),
    riskReason: labels,
    nature: labels,
    persons: optionalWholeNumber(0, 100_000_000),
    contact: labels,
    effects: labels,
    measures: labels,
    lateReason: labels,
  })
  const schema = withCrossChecks(shape, ({knownOn, knownTime, risk, riskReason}) => [
    ...(knownOn && knownTime && !hasPassed(instantOf(knownOn, knownTime), tx)
      ? [problemAt('knownTime', 'privacy.ahead')]
      : []),
    ...(risk === 'none' && riskReason === null ? [problemAt('riskReason', 'dataBreach.problem.noRisk')] : []),
    ...(risk === 'none' && row?.notifiedAt ? [problemAt('risk', 'dataBreach.problem.notified')] : []),
  ])
  const {knownOn, knownTime, kinds, ...input} = readForm(schema, {
    ...body,
    ...(row?.notifiedAt && {...knownOf(row), lateReason: row.lateReason ?? ''}),
  })
  const knownAt = instantOf(knownOn, knownTime)
  const dueAt = hoursLater(knownAt, (await lawOf(deps, tx.db))('noticeHours', knownOn))
  return {...input, knownAt, dueAt, kinds: JSON.stringify([...new Set(kinds)])}
}

const facts: Step = {
  action: 'edit',
  offered: () => true,
  fields: factFields,
  values: ({version: _, persons, kinds, ...row}) => ({
    ...row,
    ...knownOf(row as BreachTable),
    persons: persons?.toString(),
    kinds: JSON.parse(kinds),
  }),
  take: async (tx, deps, row, {body}) => breaches.change(tx, row, await readFacts(tx, deps, row, body)),
}

/** A notice in time matters more than a whole one: what it lacks is sent after it. */
async function send(tx: Tx, deps: Deps, row: BreachTable, on: Day, changes: Partial<BreachTable>) {
  const sent = {...changes, lastSentOn: on, partsMissing: JSON.stringify(partsUnwritten(row))}
  await breaches.change(tx, row, sent, row.notifiedAt ? 'supplemented' : 'notified')
  await archiveIssued(tx, deps, noticePaper, row.id, {on, reason: row.notifiedAt && 'แจ้งข้อมูลเพิ่มเติม'})
}

const notice: Step = {
  action: 'edit',
  offered: ({risk, notifiedAt}) => risk !== 'none' && notifiedAt === null,
  fields: () => [...moment('notified'), letter, long('lateReason')],
  values: ({lateReason}, today) => ({notifiedOn: typed(today), lateReason}),
  take(tx, deps, row, {body}) {
    const shape = z.object({
      notifiedOn: dayFrom(bangkokDay(row.knownAt), tx),
      notifiedTime: time,
      letter: optionalText(120),
      lateReason: optionalText(4000),
    })
    const schema = withCrossChecks(shape, ({notifiedOn, notifiedTime, lateReason}) => {
      if (!notifiedOn || !notifiedTime) return []
      const at = instantOf(notifiedOn, notifiedTime)
      if (!hasPassed(at, tx)) return [problemAt('notifiedTime', 'privacy.ahead')]
      if (at < row.knownAt) return [problemAt('notifiedTime', 'dataBreach.problem.early')]
      const due = {due: formatInstant(row.dueAt, 'th')}
      return at > row.dueAt && lateReason === null ? [problemAt('lateReason', 'dataBreach.problem.late', due)] : []
    })
    const {notifiedOn, notifiedTime, ...input} = readForm(schema, body)
    return send(tx, deps, row, notifiedOn, {...input, notifiedAt: instantOf(notifiedOn, notifiedTime)})
  },
}

const supplement: Step = {
  action: 'edit',
  offered: ({notifiedAt}) => notifiedAt !== null,
  fields: () => [field('lastSentOn', 'date'), letter],
  values: (_row, today) => ({lastSentOn: typed(today)}),
  take(tx, deps, row, {body}) {
    const input = readForm(z.object({lastSentOn: dayFrom(row.lastSentOn ?? '', tx), letter: optionalText(120)}), body)
    return send(tx, deps, row, input.lastSentOn, input)
  },
}

const telling: Step = {
  action: 'edit',
  offered: ({toldOn}) => toldOn === null,
  fields: () => [field('toldOn', 'date'), field('toldHow', 'text', {max: 240, help: true}), long('remedy', false)],
  values: (_row, today) => ({toldOn: typed(today)}),
  async take(tx, deps, row, {body}) {
    const toldOn = dayFrom(bangkokDay(row.knownAt), tx)
    const input = readForm(z.object({toldOn, toldHow: requiredText(240), remedy: requiredText(4000)}), body)
    await breaches.change(tx, row, input, 'told')
    await archiveIssued(tx, deps, tellingPaper, row.id, {on: input.toldOn})
  },
}

const ownerOf = ({id, unitId}: BreachTable, {keys}: Deps) => ({
  subject: breachSubject,
  subjectId: id,
  unitId,
  sealWith: keys,
})

const extract: Step = {
  action: 'know',
  offered: () => true,
  fields: () => [field('from', 'date'), field('to', 'date')],
  values: ({knownAt}, today) => ({from: typed(bangkokDay(knownAt)), to: typed(today)}),
  async take(tx, deps, row, {body}) {
    const schema = withCrossChecks(z.object({from: dayFrom('', tx), to: dayFrom('', tx)}), ({from, to}) =>
      from && to && to < from ? [problemAt('to', 'privacy.notBefore', {day: from})] : [],
    )
    const {from, to} = readForm(schema, body)
    const bytes = await extractOf({...deps, db: tx.db}, tx, from, to)
    const name = `ประวัติการใช้งาน ${formatDay(from, 'th', 'short')} ถึง ${formatDay(to, 'th', 'short')}.xlsx`
    await storeFile(tx, {...ownerOf(row, deps), name, bytes, mediaType: mediaTypes.xlsx})
  },
}

const attach: Step = {
  action: 'know',
  offered: () => true,
  fields: () => [field('files', 'file', {multiple: true, accept: acceptedFiles()})],
  values: () => ({}),
  take(tx, deps, row, {uploads}) {
    if (uploads.length === 0) throw invalidField('files', 'dataBreach.problem.noFile')
    return attachAll(tx, uploads, ownerOf(row, deps))
  },
}

export const steps = {notice, supplement, telling, facts, extract, attach}
export type StepName = keyof typeof steps
export const stepNames = Object.keys(steps) as StepName[]
