// Completes a sample's parameters from stored data: the sign (`side`) used by an earlier draw, and the population size.
import {sql} from 'kysely'
import type {Reader} from '#core'
import {madeSeed} from '../../fieldwork/paper/sample.ts'
import type {LedgerTable} from '../ledger/tables.ts'
import {plannedSize, planOf} from '../sampling/plan.fields.ts'
import {boundsIn, type SampleInput} from './analysis.fields.ts'
import type {AnalysisQuery, SampleKind, Terms} from './analysis.ts'
import {shapeOf} from './book.store.ts'
import {amountField} from './book.ts'
import {resultsOf} from './result.store.ts'
import {analysisQueryOf} from './result.ts'

/**
 * Builds a sample's parameters, filling in the seed, sign and size if the form omitted them.
 * @throws Refusal invalid if the sampling plan requires too many items
 */
export async function sampleQuery(
  db: Reader,
  ledger: LedgerTable,
  input: SampleInput,
  knowsSides: boolean,
): Promise<AnalysisQuery<SampleKind>> {
  const {kind, seed, bounds} = input
  const plan = planOf(input)
  const side = await sideOf(db, ledger, input, knowsSides)
  const measure = kind === 'random' ? 'attribute' : 'monetary'
  const size = input.size ?? plannedSize(measure, plan, await countRows(db, ledger, kind, side))
  const strata = kind === 'strata' && {bounds: boundsIn(bounds) ?? []}
  return {kind, parameters: {size, seed: seed ?? madeSeed(), ...strata, ...(side && {side}), ...plan}}
}

/**
 * Decides whether to sample positive, negative or all amounts. Unless the user chose, a seed used before keeps its
 * earlier choice, so that it reproduces the same sample.
 */
async function sideOf(
  db: Reader,
  ledger: LedgerTable,
  {kind, seed, side}: SampleInput,
  knowsSides: boolean,
): Promise<Terms['side']> {
  if (side) return side === 'all' ? undefined : side
  const stored = (await resultsOf(db, ledger.id)).map(analysisQueryOf)
  const first = stored.findLast((each) => each.kind === kind && each.parameters.seed === seed)
  if (first) return first.parameters.side
  // API clients that never send `side` rely on a random sample being drawn from all rows.
  return kind === 'random' && !knowsSides ? undefined : 'positive'
}

async function countRows(db: Reader, ledger: LedgerTable, kind: SampleKind, side: Terms['side']): Promise<number> {
  if (!side) return ledger.rowCount ?? 0
  const amount = sql<number>`coalesce(${sql.ref(amountField(shapeOf(ledger)))}, 0)`
  const {count} = await db
    .selectFrom('ledgerRow')
    .select(({fn}) => fn.countAll().as('count'))
    .where('ledgerId', '=', ledger.id)
    .where(amount, side === 'negative' ? '<' : kind === 'monetary' ? '>' : '>=', 0)
    .executeTakeFirstOrThrow()
  return Number(count)
}
