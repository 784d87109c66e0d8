// Fills in the sampling parameters that come from the database. One is the number of ledger rows to sample from. The
// other is `side`: whether an earlier sample was drawn from positive or negative amounts.
import {sql} from 'kysely'
import type {Reader} from '#core'
import {generateSampleSeed} from '../../fieldwork/paper/sample.ts'
import type {LedgerTable} from '../ledger/tables.ts'
import {calculatePlannedSampleSize, toSamplingPlan} from '../sampling/plan.fields.ts'
import {parseStratumBounds, type SampleInput} from './analysis.fields.ts'
import type {AnalysisParameters, AnalysisQuery, SampleKind} from './analysis.ts'
import {getLedgerKindAndFields} from './book.store.ts'
import {getLedgerAmountField} from './book.ts'
import {listLedgerResults} from './result.store.ts'
import {parseAnalysisQuery} from './result.ts'

/**
 * Builds a sample's parameters, filling in the seed, sign and size if the form omitted them.
 * @throws Refusal invalid if the sampling plan requires too many items
 */
export async function buildSampleQuery(
  db: Reader,
  ledger: LedgerTable,
  input: SampleInput,
): Promise<AnalysisQuery<SampleKind>> {
  const {kind, seed, bounds} = input
  const plan = toSamplingPlan(input)
  const side = await resolveSampleSide(db, ledger, input)
  const measure = kind === 'random' ? 'attribute' : 'monetary'
  const size = input.size ?? calculatePlannedSampleSize(measure, plan, await countRows(db, ledger, kind, side))
  const strata = kind === 'strata' && {bounds: parseStratumBounds(bounds) ?? []}
  return {kind, parameters: {size, seed: seed ?? generateSampleSeed(), ...strata, ...(side && {side}), ...plan}}
}

/**
 * Decides whether to sample positive, negative or all amounts. The user's choice comes first. Otherwise, if an earlier
 * sample used the same random seed, that sample's choice is reused, so that the seed selects the same rows again.
 * The default is positive amounts.
 */
async function resolveSampleSide(
  db: Reader,
  ledger: LedgerTable,
  {kind, seed, side}: SampleInput,
): Promise<AnalysisParameters['side']> {
  if (side) return side === 'all' ? undefined : side
  const stored = (await listLedgerResults(db, ledger.id)).map(parseAnalysisQuery)
  const first = stored.findLast((each) => each.kind === kind && each.parameters.seed === seed)
  return first ? first.parameters.side : 'positive'
}

async function countRows(
  db: Reader,
  ledger: LedgerTable,
  kind: SampleKind,
  side: AnalysisParameters['side'],
): Promise<number> {
  if (!side) return ledger.rowCount ?? 0
  const amount = sql<number>`coalesce(${sql.ref(getLedgerAmountField(getLedgerKindAndFields(ledger)))}, 0)`
  const {count} = await db
    .selectFrom('ledgerRow')
    .select(({fn}) => fn.countAll().as('count'))
    .where('ledgerId', '=', ledger.id)
    .where(amount, side === 'negative' ? '<' : kind === 'monetary' ? '>' : '>=', 0)
    .executeTakeFirstOrThrow()
  return Number(count)
}
