// The API operation that reads how much of a ledger a test has covered.
import {z} from 'zod'
import {output, readOperation} from '#services/api'
import {resultPath} from './analysis.ts'
import {ledgerRoute, loadLedgerContext, loadRequestedResult} from './read-ledger.ts'
import {describeResultCoverage, formatAnalysisName} from './result.ts'

const {text} = output

const coverage = z.object({
  rows: z.int().describe('The rows of the ledger.'),
  tested: z.int().nullable().describe('The rows that were tested; null if they were not counted.'),
  untested: z
    .array(
      z.object({
        reason: text.describe('The column that the rows lack, or a code such as `zero` or `tooFew`.'),
        rows: z.int().describe('The rows that were skipped first for this reason.'),
      }),
    )
    .describe('Why the other rows were skipped.'),
  text: text.describe('The same in words.'),
})

export const readLedgerResult = readOperation({
  path: `${ledgerRoute}/results/:resultId`,
  summary: 'The coverage of a ledger test or sample',
  answer: z
    .object({
      id: output.id,
      href: output.href,
      title: text.describe('The name of the test or sample.'),
      kind: text.describe('Its code, such as `doubles`, `weekends` or `random`.'),
      hitCount: z.int().nullable().describe('The items flagged or drawn, explained or not; null while it runs.'),
      coverage: coverage.nullable().describe('What it covered; null while it runs.'),
    })
    .meta({id: 'LedgerResult'}),
  async read({ctx, deps, t}) {
    const data = await loadLedgerContext(ctx, deps)
    const result = await loadRequestedResult(ctx, deps, data)
    const {id, kind, hitCount} = result
    const {rows, tested, untested, text} = describeResultCoverage(data.ledger, result, t)
    return {
      ...{id, href: resultPath(data.ledger, id), title: formatAnalysisName(kind, t), kind, hitCount},
      coverage: hitCount === null ? null : {rows, tested, untested, text},
    }
  },
})
