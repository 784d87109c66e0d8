// Shared code for the combined forms, each of which completes a whole stage of an engagement on one page.
// A combined form runs the single-step actions in one transaction, with the same gates, permissions and history. A
// single-step form keeps its address, but is offered only where no combined form covers the step.
import {hash} from 'node:crypto'
import {can, type Deps, type Translate} from '#core'
import {conflict, forbidden, type Message, pluckIds} from '#lib'
import {buildDraftLinksNotice, type SignedOriginalScanInput} from '#services/documents'
import type {Day} from '#thai'
import {type Ctx, type Fields, type FormViewContext, field, formGroup, type Routes, rowField, translatorFor} from '#web'
import {buildFieldError} from '#web/fields'
import type {buildResponseView} from '../../follow-up/finding/answer/answer.page.ts'
import {engagementPath} from '../engagement/engagement.ts'
import type {EngagementState} from '../engagement/tables.ts'
import {
  assertOnTeam,
  type EngagementWithDetails,
  loadEngagementWithDetails,
  programmeEngagementCrumbs,
} from '../programme/programme-loaders.ts'

export const createEngagementStageForms = (router: Routes, deps: Deps) =>
  formGroup<EngagementWithDetails>(router, deps, {
    messages: 'stage',
    above: ({engagement}, t) => programmeEngagementCrumbs(engagement, t),
  })

export async function loadEngagementForStageForm(ctx: Ctx, deps: Deps, action: 'lead' | 'work') {
  const read = assertOnTeam(ctx, deps, await loadEngagementWithDetails(ctx, deps))
  const leads = can(ctx.state.caller.ability, 'lead', 'Engagement', read.engagement)
  if (action === 'lead' && !leads) throw forbidden()
  return {...read, leads}
}

export type EngagementForStageForm = Awaited<ReturnType<typeof loadEngagementForStageForm>>

export function requireEngagementState({engagement}: EngagementWithDetails, ...states: EngagementState[]): void {
  if (!states.includes(engagement.state)) throw conflict('engagement.problem.notNext')
}

/** Returns the address, loader and guard of a combined form that is open in one state of the engagement. */
export const stageFormRoute = <Loaded extends EngagementWithDetails>(
  deps: Deps,
  name: string,
  state: EngagementState,
  load: (read: EngagementForStageForm, deps: Deps, ctx: Ctx) => Loaded | Promise<Loaded>,
) => ({
  path: `${engagementPath(':id')}/${name}`,
  load: async (ctx: Ctx): Promise<Loaded> => load(await loadEngagementForStageForm(ctx, deps, 'work'), deps, ctx),
  requireOpen: (read: Loaded) => requireEngagementState(read, state),
})

/**
 * Derives one version number for a form that shows several records. It changes whenever a record is changed, added or
 * removed.
 */
export const calculateCombinedVersion = (...records: unknown[]): number =>
  Number.parseInt(hash('sha256', JSON.stringify(records)).slice(0, 12), 16)

/**
 * Throws a conflict if the records have changed since the form was shown. The actions later check each record's version
 * again under its lock.
 */
export function assertCombinedVersionUnchanged(loaded: {version: number}, version: number): void {
  if (loaded.version !== version) throw conflict('refusal.changed')
}

export const validateNoFutureDates = (days: Record<string, Day | null | undefined>, today: Day) =>
  Object.entries(days).flatMap(([name, day]) =>
    day && day > today ? buildFieldError(name, 'audit.problem.notYet') : [],
  )

/**
 * Returns an error if the user uploads the scan of a signed letter but does not choose to record the letter. The scan
 * is stored with the letter's record, so it would be lost.
 */
export const validateSignedOriginal = (
  {scan, signerChanges}: SignedOriginalScanInput,
  recordsLetter: boolean | undefined,
) => (!recordsLetter && (scan || signerChanges) ? [buildFieldError('scan', 'stage.problem.scanWithoutLetter')] : [])

/** Asks before a form leaves out texts that were typed for a step which it does not take. */
export const askAboutUnsavedTexts = (texts: readonly (string | false | null | undefined)[]): Message[] =>
  texts.flatMap((text) => (text ? {key: 'stage.question.unsaved', values: {text: text.slice(0, 80)}} : []))

/** A section's links to the wording editor and to the printed draft of a document. */
export const buildDraftDocumentLinks = (t: Translate, name: string, id: string, printHref?: string) =>
  buildDraftLinksNotice(t, name, id, printHref).items.map(({text, href}) => ({label: text, href}))

/**
 * Finds the record that a repeated form row belongs to. The record always exists, because the form accepts only rows
 * whose key is the id of one of these records.
 */
export const getRecordForFormRow = <R extends {id: string}>(records: readonly R[], key: string) =>
  records.find(({id}) => id === key) as R

/**
 * Repeats a set of fields for each record. The labels include the record's number, so that the error summary
 * distinguishes them. The findings of several agencies can share a number, and then add their agency.
 */
export const repeatFieldsPerRecord = <F extends Fields>(
  fields: F,
  records: readonly {id: string; number: number; agencyName?: string}[] = [],
) =>
  field.rows({
    keys: pluckIds(records),
    fieldsOf(key) {
      const record = records.find(({id}) => id === key)
      const isShared = records.some((other) => other !== record && other.number === record?.number)
      const number = isShared && record?.agencyName ? `${record.number} ${record.agencyName}` : (record?.number ?? 0)
      const labelled = Object.entries(fields).map(([name, {widget, schema}]) => [
        name,
        field.custom({...widget, label: 'stage.numbered', values: {label: String(widget.label), number}}, schema),
      ])
      return Object.fromEntries(labelled) as F
    },
  })

/** Flattens the values or widgets of repeated rows into one object, keyed by each row's field names. */
export const flattenRowValues = <R extends {id: string}, V>(
  rows: readonly R[],
  valuesOf: (row: R) => Record<string, V>,
) =>
  Object.fromEntries(
    rows.flatMap((row) => Object.entries(valuesOf(row)).map(([name, value]) => [rowField(name, row.id), value])),
  )

export type StageFormSection = {
  title: string
  /** The names of the section's fields, and the keys of its repeated rows. */
  fields: string[]
  note?: string | null
  texts?: {label: string; text: string | null}[]
  response?: ReturnType<typeof buildResponseView> | null
  links?: {label: string; href: string}[]
  /** Groups of fields that are seldom needed. A group is collapsed unless it has an error or its `openedBy` has a value. */
  folds?: {title: string; fields: string[]; openedBy?: string; grid?: FieldGrid | null}[]
  /** Fields in rows and columns, after the section's other fields. */
  grid?: FieldGrid | null
}

/** A table of fields. `head` has a heading for the rows' labels, and then one for each column. */
export type FieldGrid = {head: string[]; rows: {label: string; fields: string[]}[]}

/** Returns the form options that display the fields in titled sections. Empty sections are omitted. */
export const sectionedFormView = <R>(
  sectionsOf: (record: R, t: Translate) => StageFormSection[] | Promise<StageFormSection[]>,
) => ({
  view: 'audit/engagement/stage',
  async model(record: R, shown: FormViewContext, ctx: Ctx) {
    const page = await shown.page()
    const byRowKey = Map.groupBy(page.form.list, ({name}) => name.slice(name.lastIndexOf('-') + 1))
    const fieldsOf = (key: string) => byRowKey.get(key) ?? [page.form.fields[key] ?? []].flat()
    const fillGrid = (grid?: FieldGrid | null) =>
      grid?.rows.length
        ? {head: grid.head, rows: grid.rows.map(({label, fields}) => ({label, cells: fields.map(fieldsOf)}))}
        : null
    const sections = (await sectionsOf(record, translatorFor(ctx))).map(
      ({fields, texts = [], folds = [], grid, ...section}) => ({
        note: null,
        response: null,
        links: [],
        ...section,
        texts: texts.filter(({text}) => text),
        list: fields.flatMap(fieldsOf),
        grid: fillGrid(grid),
        folds: folds.map(({title, fields, openedBy, grid}) => {
          const all = [...fields, ...(grid?.rows.flatMap((row) => row.fields) ?? [])].flatMap(fieldsOf)
          const isOpen = all.some(({name, value, error}) => error || (name === openedBy && value))
          return {title, list: fields.flatMap(fieldsOf), grid: fillGrid(grid), isOpen}
        }),
      }),
    )
    const shownSections = sections.filter(({list, texts, note, grid}) => list.length + texts.length > 0 || note || grid)
    const hasGrid = shownSections.some(({grid, folds}) => grid || folds.some((fold) => fold.grid))
    return {...page, sections: shownSections, hasGrid}
  },
})
