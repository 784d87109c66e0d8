// Checks the forms of officials against the register, for one file or many at once. Nothing here writes.
import {can, mapInBatches, type Reader, type Tx} from '#core'
import {type Keys, type Message, type Problem, pluckIds} from '#lib'
import {requiredText, zodErrorToFieldErrors} from '#web/fields'
import {listOfficialFormConfirmations} from '../duplicate/namesake.ts'
import {loadOfficialDegrees, resolveEducationToStore} from '../entry/education.ts'
import {listAppliedOrderLines} from '../order/list/list.store.ts'
import {validateAgainstAppliedOrders} from '../order/ordered-values.ts'
import {createPositionResolver} from '../position/position-link.store.ts'
import {categoryAndPositionNumberKey, keepsSamePosition} from '../position/position-link.ts'
import {createPositionAvailabilityCheck} from '../position/post-to-fill.ts'
import {findVisibleUnit, lockProvince} from '../unit/unit.store.ts'
import {
  datedChangeSchema,
  groupDatedChangeInputs,
  listReplacedValueQuestions,
  type OfficialCorrectionPlan,
  type OfficialFormBody,
  type ParsedOfficialForm,
  planOfficialCorrection,
  readOfficialForm,
} from './change/index.ts'
import {loadDatedRowsOfOfficials, loadOfficialsByBlindIndex} from './official-batch.store.ts'
import type {OfficialHistoryRows} from './official-file.store.ts'
import {encryptNationalId, nationalIdIndex, type OfficialRow} from './official-row.ts'
import {leftServiceStatus} from './official-status.ts'
import {loadOverseers, type Overseers} from './overseer.store.ts'

/** `tx` is null for a preview, which locks nothing. */
type CorrectionContext = Pick<Tx, 'ability' | 'actor' | 'today'> & {db: Reader; tx: Tx | null}

/** `positionId` is the position of the planned posting, or else the current one. */
export type OfficialCorrection = OfficialCorrectionPlan & {positionId: string | null}

type CorrectionForm = {row: OfficialRow; body: OfficialFormBody}

/** `change` may be saved only if there are no `problems`. */
export type PreparedCorrection = CorrectionForm & {
  values: ParsedOfficialForm
  history: OfficialHistoryRows
  problems: Problem[]
  questions: Message[]
  change: OfficialCorrection | null
}

type PlannedCorrection = PreparedCorrection & {change: OfficialCorrection}

/** Validates correction forms, and returns the planned change of each with its problems and questions. */
export async function prepareOfficialCorrections(
  context: CorrectionContext,
  keys: Keys,
  forms: readonly CorrectionForm[],
): Promise<PreparedCorrection[]> {
  const {db, today} = context
  const prepared = await readCorrections(context, keys, forms)
  const planned = prepared.filter((each): each is PlannedCorrection => each.change !== null)
  const replacing = planned.filter(({change}) => change.steps.some(({step}) => step.supersedes.length > 0))
  const lines =
    replacing.length > 0
      ? await listAppliedOrderLines(
          db,
          replacing.map(({row}) => row.id),
        )
      : []
  const linesByOfficial = Map.groupBy(lines, ({officialId}) => officialId)
  const overseers = await loadOverseers(db, today)
  const validatePosition = await resolvePositions(context, planned)
  await mapInBatches(planned, (each) => {
    const {row, body, values, history, problems, change} = each
    each.questions = listReplacedValueQuestions(row, change.row, values.retiresOn)
    const cited = checkOverseerOrder(overseers, row, change, body)
    problems.push(
      ...validateAgainstAppliedOrders(linesByOfficial.get(row.id) ?? [], row, history, change.steps),
      ...validatePosition(row),
      ...cited.problems,
    )
    each.change = withNationalId({...change, after: {...change.after, ...cited.after}}, row, values.nationalId, keys)
  })
  const nothingChanged = [{field: '', message: {key: 'official.form.nothingChanged'}}]
  return prepared.map((each) =>
    each.change && Object.keys(each.change.after).length === 0
      ? {...each, problems: nothingChanged, change: null}
      : each,
  )
}

/** Parses the forms, and plans the change of each one that is valid in itself. */
async function readCorrections(context: CorrectionContext, keys: Keys, forms: readonly CorrectionForm[]) {
  const {db, actor, today} = context
  const ids = pluckIds(forms.map(({row}) => row))
  const degrees = await loadOfficialDegrees(db, ids)
  const historyOf = await loadDatedRowsOfOfficials(db, ids)
  const unitProblems = new Map<string, Promise<Problem[]>>()
  const validateUnit = (id: string) =>
    unitProblems.getOrInsertComputed(id, () => validateOfficialUnit(context, id, null))

  async function read({row, body}: CorrectionForm): Promise<PreparedCorrection> {
    const {values, problems} = readOfficialForm(body, today, false, row)
    const history = historyOf(row.id)
    const refused = {row, body, values, history, questions: [], change: null}
    const params = datedChangeSchema.safeParse({...body})
    if (values.unitId !== row.unitId) problems.push(...(await validateUnit(values.unitId)))
    problems.push(...(await validateNationalIdUnique(db, keys, values, row)))
    const {education: submitted = row.education} = values
    const {education, problem} = resolveEducationToStore(row.education, submitted, degrees.get(row.id) ?? [])
    if (problem) problems.push({field: 'education', message: problem})
    if (!params.success) return {...refused, problems: [...problems, ...zodErrorToFieldErrors(params.error)]}
    const unread = new Set(problems.map(({field}) => field))
    const asked = groupDatedChangeInputs(params.data)
    // The API lets a program send a new staff category without saying whether it is a change or a correction.
    if (actor.token && asked.posting.manner === null && values.personnelType !== row.personnelType)
      asked.posting = {manner: 'change', since: asked.posting.since ?? today}
    const change = planOfficialCorrection({row, rows: history, values: {...values, education}, asked, today}, unread)
    problems.push(...(await listOfficialFormConfirmations(context, body, values, row, problems)))
    if ('problems' in change) return {...refused, problems: [...problems, ...change.problems]}
    return {...refused, problems, change: {...change, positionId: row.positionId}}
  }

  return mapInBatches(forms, read)
}

/**
 * Sets the `positionId` of each change whose posting names another position, and returns the check that this position
 * is vacant from the posting's start date. An official may always keep their current position.
 */
async function resolvePositions(context: CorrectionContext, planned: readonly PlannedCorrection[]) {
  const moves = planned.flatMap(({row, change}) =>
    change.steps
      .filter(({kind, values}) => kind === 'posting' && !keepsSamePosition(row, values))
      .map(({values, step}) => ({row, change, values, step, named: {...values, positionId: row.positionId}})),
  )
  const findPosition = await createPositionResolver(
    context.db,
    moves.map(({named}) => named),
  )
  for (const {change, named} of moves) change.positionId = findPosition(named)
  const postings = new Map(
    moves
      .filter(({row, change, values}) => {
        const isSameNumber = categoryAndPositionNumberKey(values) === categoryAndPositionNumberKey(row)
        return row.status !== leftServiceStatus && !(isSameNumber && [null, row.positionId].includes(change.positionId))
      })
      .map(({row, values, step}) => [row.id, {named: values, officialId: row.id, since: step.validFrom}]),
  )
  const validateAvailable = await createPositionAvailabilityCheck(context, [...postings.values()])
  return ({id}: OfficialRow): Problem[] => {
    const posting = postings.get(id)
    return posting ? validateAvailable(posting) : []
  }
}

/**
 * Requires an order number for a correction that appoints or removes an oversight officer, now or later. If the number
 * is missing, the problem names the affected role.
 */
function checkOverseerOrder(
  overseers: Overseers,
  row: OfficialRow,
  {steps: [step], row: next}: OfficialCorrectionPlan,
  body: OfficialFormBody,
): {problems: Problem[]; after?: {orderNumber: string}} {
  const values = {...(step?.values ?? next), retiresOn: next.retiresOn}
  const positionId = values.positionNumber === row.positionNumber ? row.positionId : null
  const role = overseers.atStake(row, {...values, positionId})
  if (!role) return {problems: []}
  const orderNumber = requiredText(200).safeParse(body.orderNumber).data
  if (orderNumber && /\p{N}/u.test(orderNumber)) return {problems: [], after: {orderNumber}}
  return {problems: [{field: 'orderNumber', message: {key: 'official.overseer.orderNeeded', values: {role}}}]}
}

function withNationalId(
  change: OfficialCorrection,
  row: OfficialRow,
  nationalId: string | null,
  keys: Keys,
): OfficialCorrection {
  if (nationalId === null || nationalIdIndex(keys, nationalId) === row.nationalIdIndex) return change
  const id = {
    nationalIdSealed: encryptNationalId(keys, nationalId),
    nationalIdIndex: nationalIdIndex(keys, nationalId),
  }
  return {
    ...change,
    row: {...change.row, ...id},
    before: {...change.before, nationalId: row.nationalIdSealed},
    after: {...change.after, nationalId: id.nationalIdSealed},
  }
}

/**
 * Checks that an official's new unit is open and within the user's scope. The current unit (`stored`) is always
 * accepted.
 */
export async function validateOfficialUnit(
  {db, ability, tx}: Pick<CorrectionContext, 'db' | 'ability' | 'tx'>,
  unitId: string,
  stored: string | null,
): Promise<Problem[]> {
  if (unitId === stored || unitId === '') return []
  const unit = await findVisibleUnit(db, ability, unitId)
  if (!unit) return [{field: 'unitId', message: {key: 'form.choiceUnknown'}}]
  if (!can(ability, 'create', 'Official', {unitId}))
    return [{field: 'unitId', message: {key: 'official.form.outOfReach', values: {unit: unit.name}}}]
  if (tx) await lockProvince(tx.db, unit.provinceId)
  const now = await findVisibleUnit(db, ability, unitId)
  return now?.closedOn === null ? [] : [{field: 'unitId', message: {key: 'official.form.unitClosed'}}]
}

/** Checks that a national ID is not already in use. The error does not reveal who has the ID. */
export async function validateNationalIdUnique(
  db: Reader,
  keys: Keys,
  {nationalId}: {nationalId: string | null},
  row: OfficialRow | null,
): Promise<Problem[]> {
  if (!nationalId) return []
  const index = nationalIdIndex(keys, nationalId)
  if (index === row?.nationalIdIndex) return []
  const taken = (await loadOfficialsByBlindIndex(db, [index])).size > 0
  return taken ? [{field: 'nationalId', message: {key: 'official.form.idTaken'}}] : []
}
