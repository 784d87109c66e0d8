// Calculates the effects of editing an official's personnel file. These are the new posting, salary and status history
// rows, the official's updated current row, and the values for the audit trail.

import type {Problem} from '#lib'
import {type Day, isSameNormalisedText, normaliseIdentifierNumber} from '#thai'
import {diffOfficialFields, fieldsByOfficialHistoryKind, officialHistoryKinds} from '../official-correction.ts'
import type {OfficialHistoryKind, OfficialHistoryRows} from '../official-file.store.ts'
import {
  deriveOfficialColumns,
  type OfficialRow,
  type OfficialValues,
  postingFields,
  readOfficialField,
  recalculateOfficialColumns,
} from '../official-row.ts'
import {notAppointedStatus, resolveOfficialStatus, toStoredOfficialStatus} from '../official-status.ts'
import type {ParsedOfficialForm} from './form.ts'
import {
  type DatedChangeInput,
  type datedChangeSchema,
  type PlannedOfficialHistoryRow,
  planOfficialHistoryRow,
} from './step.ts'

type ChangesByKind = Record<OfficialHistoryKind, DatedChangeInput>

export const groupDatedChangeInputs = (params: ReturnType<typeof datedChangeSchema.parse>): ChangesByKind => ({
  posting: {manner: params.postingManner, since: params.postingSince},
  salary: {manner: params.salaryManner, since: params.salarySince},
  status: {manner: params.statusManner, since: params.statusSince},
})

export type OfficialCorrectionPlan = {
  /**
   * The official's current row with the new values. The national ID is left for the caller to change, because that
   * needs the encryption keys.
   */
  row: OfficialRow
  /**
   * The rows to add to the official's posting, salary and status history. `values` holds the official's data as it
   * applies from that row's start date.
   */
  steps: {kind: OfficialHistoryKind; step: PlannedOfficialHistoryRow; values: OfficialValues}[]
  /** The date of a change of staff category. It is null if the category is unchanged or only corrected. */
  categorySince: Day | null
  before: Record<string, unknown>
  after: Record<string, unknown>
}

type CorrectionInput = {
  row: OfficialRow
  rows: OfficialHistoryRows
  values: ParsedOfficialForm
  asked: ChangesByKind
  today: Day
}

/**
 * Plans a change to an official's file, or returns all its validation problems. `unread` names the fields that could
 * not be parsed; checks that depend on them are skipped.
 */
export function planOfficialCorrection(
  sent: CorrectionInput,
  unread: ReadonlySet<string> = new Set(),
): {problems: Problem[]} | OfficialCorrectionPlan {
  const problems: Problem[] = []
  const steps: OfficialCorrectionPlan['steps'] = []
  const linked = syncPositionDates({...sent, values: withPostAsStored(sent)})
  const {row, rows, today, asked: params, values: newValues} = linked
  const changesCategory =
    params.posting.manner === 'change' && !unread.has('personnelType') && newValues.personnelType !== row.personnelType
  for (const kind of officialHistoryKinds) {
    const holding = rows[kind].filter(({supersededAt}) => supersededAt === null)
    const isChanged =
      (kind === 'posting' && changesCategory) ||
      fieldsByOfficialHistoryKind[kind].some((field) => newValues[field] !== readOfficialField(row, field))
    const enteredOn = unread.has('enteredOn') ? row.enteredOn : newValues.enteredOn
    if (fieldsByOfficialHistoryKind[kind].some((field) => unread.has(field))) continue
    const plan = planOfficialHistoryRow({kind, rows: holding, asked: params[kind], isChanged, today, enteredOn})
    if ('problem' in plan) problems.push(plan.problem)
    else if (plan.step) steps.push({kind, step: plan.step, values: newValues})
  }
  const isCategoryUnexplained =
    params.posting.manner === null && !unread.has('personnelType') && newValues.personnelType !== row.personnelType
  if (isCategoryUnexplained && !problems.some(({field}) => field === 'postingManner'))
    problems.push({field: 'postingManner', message: {key: 'official.file.mannerMissing'}})
  if (
    params.status.manner === 'change' &&
    newValues.status === notAppointedStatus &&
    steps.some(({kind}) => kind === 'status')
  )
    problems.push({field: 'status', message: {key: 'official.file.notAppointedSince'}})
  const later = steps.filter(({step}) => step.pending === 1 || step.isOvertaken).map(({kind}) => kind)
  if (later.includes('posting') && newValues.personnelType !== row.personnelType)
    problems.push({field: 'postingSince', message: {key: 'official.file.typeNow'}})
  if (problems.length > 0 || unread.size > 0) return {problems}
  const categorySince = changesCategory ? params.posting.since : null
  return {row: buildCurrentRow(row, newValues, later), steps, categorySince, ...loggedChanges(linked, steps)}
}

/**
 * Keeps `positionSince` consistent with the posting's start date. If the two dates were equal and only one is
 * corrected, the other changes with it.
 */
function syncPositionDates(sent: CorrectionInput): CorrectionInput {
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

/**
 * Builds the official's current row after an edit. `later` names the parts (posting, salary or status) that keep their
 * current values, because the edit starts in the future or is older than another recorded change.
 */
function buildCurrentRow(row: OfficialRow, newValues: ParsedOfficialForm, later: OfficialHistoryKind[]): OfficialRow {
  const unchanged = later.flatMap((kind) => fieldsByOfficialHistoryKind[kind].map((field) => [field, row[field]]))
  const {nationalId: _, ...values} = newValues
  const status = toStoredOfficialStatus(later.includes('status') ? resolveOfficialStatus(row) : values.status)
  const next: OfficialRow = {...row, ...values, ...Object.fromEntries(unchanged), ...status}
  return {...next, ...recalculateOfficialColumns(row, next), retiresOn: resolveRetirementDate(row, newValues, next)}
}

/**
 * Determines the retirement date. An edited date is used as entered, an unedited date follows a changed birth date, and
 * a cleared date is recalculated.
 */
function resolveRetirementDate(row: OfficialRow, {retiresOn}: ParsedOfficialForm, next: OfficialRow): Day | null {
  if (retiresOn === null) return deriveOfficialColumns(next).retiresOn
  return retiresOn === row.retiresOn ? recalculateOfficialColumns(row, next).retiresOn : retiresOn
}

/**
 * Builds the `before` and `after` values for the audit event of an edit to a personnel file. A posting, salary or
 * status with a new start date also gets that date, for example as `salarySince`.
 */
function loggedChanges({row, rows, asked: params, values}: CorrectionInput, steps: OfficialCorrectionPlan['steps']) {
  const {before, after} = diffOfficialFields(row, buildCurrentRow(row, values, []))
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

/**
 * Keeps the stored position title and number if the input differs only in formatting, so that no new posting is
 * created.
 */
function withPostAsStored({row, values}: CorrectionInput): ParsedOfficialForm {
  const isSame =
    isSameNormalisedText(values.positionTitle, row.positionTitle) &&
    (values.positionNumber ?? '') === normaliseIdentifierNumber(row.positionNumber ?? '')
  return isSame ? {...values, positionTitle: row.positionTitle, positionNumber: row.positionNumber} : values
}
