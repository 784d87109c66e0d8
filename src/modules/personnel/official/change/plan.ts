// Works out what a form changes in an official's file: the dated rows, today's row, and what the trail records.

import type {Problem} from '#lib'
import {type Day, plainNumber, sameText} from '#thai'
import {datedKinds, fieldsChanged, fieldsOfKind} from '../official-correction.ts'
import type {DatedKind, DatedRows} from '../official-file.store.ts'
import {derivedAnew, derivedOf, fieldOf, type OfficialRow, type OfficialValues, postingFields} from '../official-row.ts'
import {statusOf, storedStatus} from '../official-status.ts'
import type {FormRead} from './form.ts'
import {type ChangeStepQuery, type changeSchema, planStep, type Step} from './step.ts'

type ChangesByKind = Record<DatedKind, ChangeStepQuery>

export const changesByKind = (params: ReturnType<typeof changeSchema.parse>): ChangesByKind => ({
  posting: {manner: params.postingManner, since: params.postingSince},
  salary: {manner: params.salaryManner, since: params.salarySince},
  status: {manner: params.statusManner, since: params.statusSince},
})

export type Correction = {
  /** Today's row with its new values. Only the caller, who has the keys, can change the national id. */
  row: OfficialRow
  /** The new dated rows, each with all values of its day. */
  steps: {kind: DatedKind; step: Step; values: OfficialValues}[]
  before: Record<string, unknown>
  after: Record<string, unknown>
}

type Sent = {
  row: OfficialRow
  rows: DatedRows
  values: FormRead
  asked: ChangesByKind
  today: Day
}

/**
 * Plans the whole change, or returns everything that is wrong with it. `unread` are fields that could not be read;
 * nothing that depends on them is checked.
 */
export function planCorrection(
  sent: Sent,
  unread: ReadonlySet<string> = new Set(),
): {problems: Problem[]} | Correction {
  const problems: Problem[] = []
  const steps: Correction['steps'] = []
  const linked = linkDays({...sent, values: withPostAsStored(sent)})
  const {row, rows, today, asked: params, values: wanted} = linked
  for (const kind of datedKinds) {
    const holding = rows[kind].filter(({supersededAt}) => supersededAt === null)
    const isChanged = fieldsOfKind[kind].some((field) => wanted[field] !== fieldOf(row, field))
    const enteredOn = unread.has('enteredOn') ? row.enteredOn : wanted.enteredOn
    if (fieldsOfKind[kind].some((field) => unread.has(field))) continue
    const plan = planStep({kind, rows: holding, asked: params[kind], isChanged, today, enteredOn})
    if ('problem' in plan) problems.push(plan.problem)
    else if (plan.step) steps.push({kind, step: plan.step, values: wanted})
  }
  const later = steps.filter(({step}) => step.pending === 1 || step.isOvertaken).map(({kind}) => kind)
  if (later.includes('posting') && wanted.personnelType !== row.personnelType)
    problems.push({field: 'postingSince', message: {key: 'official.file.typeNow'}})
  if (problems.length > 0 || unread.size > 0) return {problems}
  return {row: rowOfToday(row, wanted, later), steps, ...loggedChanges(linked, steps)}
}

/**
 * The post is held from the day on which the posting counts. If the two days were the same and only one is corrected,
 * the other follows.
 */
function linkDays(sent: Sent): Sent {
  const {row, values, asked: params, rows} = sent
  const {manner, since} = params.posting
  const keepsDay = values.positionSince === row.positionSince
  const isMoved = postingFields.some((field) => values[field] !== row[field])
  if (manner === 'change')
    return keepsDay && isMoved && since !== null ? {...sent, values: {...values, positionSince: since}} : sent
  const current = rows.posting.find((each) => each.supersededAt === null && each.pending === 0)
  if (manner === null || row.positionSince === null || current?.validFrom !== row.positionSince) return sent
  if (keepsDay && since !== null) return {...sent, values: {...values, positionSince: since}}
  if (keepsDay || since !== null || (values.positionSince ?? '') > sent.today) return sent
  return {...sent, asked: {...params, posting: {manner, since: values.positionSince}}}
}

/** A change that counts from a future day, or that a later one has overtaken, leaves today's row as it is. */
function rowOfToday(row: OfficialRow, wanted: FormRead, later: DatedKind[]): OfficialRow {
  const unchanged = later.flatMap((kind) => fieldsOfKind[kind].map((field) => [field, row[field]]))
  const {nationalId: _, ...values} = wanted
  const status = storedStatus(later.includes('status') ? statusOf(row) : values.status)
  const next: OfficialRow = {...row, ...values, ...Object.fromEntries(unchanged), ...status}
  return {...next, ...derivedAnew(row, next), retiresOn: retirementOf(row, wanted, next)}
}

/**
 * The retirement day as typed. If it was not touched, it follows a changed birth date; if it was cleared, it is
 * calculated again.
 */
function retirementOf(row: OfficialRow, {retiresOn}: FormRead, next: OfficialRow): Day | null {
  if (retiresOn === null) return derivedOf(next).retiresOn
  return retiresOn === row.retiresOn ? derivedAnew(row, next).retiresOn : retiresOn
}

/** The changed fields with their old and new values, and the day from which they count where that is recorded. */
function loggedChanges({row, rows, asked: params, values}: Sent, steps: Correction['steps']) {
  const {before, after} = fieldsChanged(row, rowOfToday(row, values, []))
  for (const {kind, step} of steps) {
    const current = rows[kind].find((each) => each.supersededAt === null && each.pending === 0)
    if (step.isOvertaken) {
      const then = rows.salary.find((each) => !each.supersededAt && (each.validFrom ?? '') <= (step.validFrom ?? ''))
      before.salary = then?.salary ?? null
      after.salary = values.salary
    }
    const isChange = params[kind].manner === 'change'
    if (!isChange && step.validFrom === current?.validFrom) continue
    if (!isChange) before[`${kind}Since`] = current?.validFrom ?? null
    after[`${kind}Since`] = step.validFrom
  }
  return {before, after}
}

/** The same post in other writing is no new posting. */
function withPostAsStored({row, values}: Sent): FormRead {
  const isSame =
    sameText(values.positionTitle, row.positionTitle) &&
    (values.positionNumber ?? '') === plainNumber(row.positionNumber ?? '')
  return isSame ? {...values, positionTitle: row.positionTitle, positionNumber: row.positionNumber} : values
}
