// What an appointment (บรรจุ) does besides the posting: it starts a newcomer's service and a civil servant's probation.
import {awaitPipelinedStatements, inBatches, type Tx} from '#core'
import {pluckIds} from '#lib'
import type {Day} from '#thai'
import {civilServant} from '../../official/official.ts'
import {insertFirstDatedRows} from '../../official/official-batch.store.ts'
import {officialHistoryTables} from '../../official/official-file.store.ts'
import type {OfficialRow} from '../../official/official-row.ts'
import {isNotAppointed, notAppointedStatus, toStoredOfficialStatus} from '../../official/official-status.ts'
import {moveProbationEvaluations, readProbationEvaluations} from '../../probation/evaluation.store.ts'
import {readProbationResultOrders} from '../../probation/history.store.ts'
import {loadLatestHistoryStartDates, orderLines} from '../order.store.ts'
import {findReinstatingLines} from '../reinstatement.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'

type Values = Partial<OfficialRow>

/** The values that an appointment sets, and those that return if it is undone. */
type Effect = {after: Values; before: Values}

const noEffect: Effect = {after: {}, before: {}}

/**
 * Prepares the files of the people whom an order appoints. Call it before the order's history rows are written.
 * @returns the values to set in each file, by line ID
 */
export async function prepareAppointments(
  tx: Tx,
  order: OrderTable,
  all: readonly OrderLineTable[],
  people: ReadonlyMap<string, OfficialRow>,
): Promise<Map<string, Values>> {
  const lines = all.filter(({action}) => action === 'instate')
  const ids = lines.map(({officialId}) => officialId)
  const reinstating = await findReinstatingLines(tx.db, order, lines)
  const latest = await loadLatestHistoryStartDates(tx.db, ids, ['status'])
  const values = new Map<string, Values>()
  const newcomers: OfficialRow[] = []
  for (const line of lines) {
    const row = people.get(line.officialId)
    if (!row) continue
    const isNewcomer = isNotAppointed(row) && !latest.get(row.id)?.status
    const service = isNewcomer ? startService(row, order.effectiveOn) : noEffect
    const probation = reinstating.includes(line) ? noEffect : await startProbation(tx, row, order.effectiveOn)
    if (isNewcomer) newcomers.push(row)
    values.set(line.id, {...service.after, ...probation.after})
    await orderLines.update(tx, line, {heldBefore: JSON.stringify({...service.before, ...probation.before})})
  }
  await supersedeProvisionalRows(tx, pluckIds(newcomers))
  return values
}

const startService = ({salary}: OfficialRow, on: Day): Effect => ({
  after: {enteredOn: on},
  before: {...toStoredOfficialStatus(notAppointedStatus), salary, positionSince: null},
})

/** Starts a civil servant's probation, unless HR has entered another start or an order has already given the result. */
async function startProbation(tx: Tx, row: OfficialRow, on: Day): Promise<Effect> {
  const hasOtherStart = row.onProbationSince !== null && row.onProbationSince !== on && !isNotAppointed(row)
  if (row.personnelType !== civilServant || hasOtherStart) return noEffect
  const results = await readProbationResultOrders(tx.db, [row.id])
  if (results.some(({effectiveOn}) => effectiveOn >= on)) return noEffect
  const effect = {after: {onProbationSince: on}, before: {onProbationSince: null}}
  if (results.length > 0 && row.onProbationSince === null) {
    // The counters in the file belong to an earlier probation.
    const counters = {probationEvaluations: 0, probationExtended: 0, probationExtendedAgain: 0}
    const {probationEvaluations, probationExtended, probationExtendedAgain} = row
    return {
      after: {...effect.after, ...counters},
      before: {...effect.before, probationEvaluations, probationExtended, probationExtendedAgain},
    }
  }
  // If the order's date was corrected, evaluations may be recorded under the date that it had before.
  const onProbationSince = (await readProbationEvaluations(tx.db, [row.id])).at(-1)?.probationSince ?? null
  if (results.length === 0) await moveProbationEvaluations(tx, {...row, onProbationSince}, {...row, ...effect.after})
  return effect
}

/** Ends the rows that described newcomers before their appointment, so that they never count as a break in service. */
const supersedeProvisionalRows = ({db, now}: Tx, officialIds: string[]) =>
  inBatches(officialIds, async (ids) => {
    for (const table of Object.values(officialHistoryTables))
      await db
        .updateTable(table)
        .set({supersededAt: now})
        .where('officialId', 'in', ids)
        .where('supersededAt', 'is', null)
        .execute()
  })

/** Gives provisional rows again to those whose first appointment was undone, and who have no other history. */
export async function restoreProvisionalRows(tx: Tx, rows: readonly OfficialRow[]): Promise<void> {
  const newcomers = rows.filter(isNotAppointed)
  const remaining = await loadLatestHistoryStartDates(tx.db, pluckIds(newcomers), ['status'])
  const bare = newcomers.filter(({id}) => !remaining.has(id))
  await awaitPipelinedStatements(insertFirstDatedRows(tx.db, bare, tx))
}
