// The API operations that read a year's compliance statement. Its figures never include the confidential annex.
import {z} from 'zod'
import {fileOperation, input, output, readOperation} from '#services/api'
import {mediaTypes} from '#services/lists'
import {compliancePaths} from '../addresses.ts'
import {formatStatementEditionTitle} from './edition.ts'
import {loadStatementEditionFigures} from './statement.paper.ts'
import {type ResultTally, splitTalliesByYear, sumResultsByStatementColumn} from './statement.ts'
import {exportYearStatement, loadYearStatement} from './year-statement.ts'

const {text, date} = output

const count = (meaning: string) => z.int().describe(meaning)

const counts = z
  .object({
    checked: count('The sum of `met`, `due`, `breached`, `missed`, `excepted` and `undecided`.'),
    met: count('The checks that were met.'),
    due: count('The duties for which there is still time.'),
    breached: count('The breaches of law.'),
    missed: count('The departures from practice.'),
    excepted: count('The failures under an exception.'),
    undecided: count('The checks with insufficient data.'),
    late: count('Of `breached` and `missed`, the duties that were done late.'),
    open: count('Of `breached` and `missed`, the failures that can still be remedied.'),
    past: count('Of `breached` and `missed`, the other failures.'),
  })
  .meta({id: 'StatementCounts'})

function presentCounts(tallies: readonly ResultTally[]): z.output<typeof counts> {
  const {checked, met, due, breached, missed, excepted, undecided, late, open, past} =
    sumResultsByStatementColumn(tallies)
  return {checked, met, due, breached, missed, excepted, undecided, late, open, past}
}

const statement = z
  .object({
    title: text.describe('Its title.'),
    kind: z.enum(['statement', 'extract']).describe('An extract covers only the records that the reader may see.'),
    year: output.year.describe('The fiscal year.'),
    edition: z.int().nullable().describe('The number of the edition; null for an extract, or if none was begun.'),
    signedOn: date.nullable().describe('When it was signed; null for a draft or an extract.'),
    asOf: date.describe('The last day that it covers.'),
    countedOn: date.describe('When the records were read.'),
    total: counts.describe('The checks of the year.'),
    olderOpen: counts.describe('The failures of earlier years that can still be remedied.'),
    olderPast: counts.describe('The other failures of earlier years.'),
    leftOut: counts.nullable().describe('The checks that are missing from an extract’s totals; null for a statement.'),
    rules: z
      .array(
        z.object({
          id: text.describe('The id of the rule.'),
          title: text.describe('Its title.'),
          counts: counts.describe('Its share of `total`.'),
        }),
      )
      .describe('The rules that have checks in the year.'),
  })
  .meta({id: 'Statement'})

const head = {
  params: {year: /^\d{4}$/},
  query: {scope: input.choice(['own']).optional().describe('Gives an extract, even to a reader of the statement.')},
}

const statementPath = `${compliancePaths.overview}/years/:year/statement`

export const statementOperations = [
  readOperation({
    ...head,
    path: `${statementPath}/print`,
    summary: 'The figures of a year’s latest signed compliance statement, or else of its draft',
    answer: statement,
    async read({ctx, deps, lang, t}) {
      const {isExtract, edition, readFigures} = await loadYearStatement(ctx, deps)
      const figures = edition ? await loadStatementEditionFigures(deps, deps.db, edition) : await readFigures()
      const {year, asOf, countedOn, leftOut} = figures
      const {ofYear, olderOpen, olderPast} = splitTalliesByYear(figures)
      const byRule = Map.groupBy(ofYear, ({ruleId}) => ruleId)
      return {
        title: edition
          ? formatStatementEditionTitle(edition, t)
          : t(isExtract ? 'statement.extractTitle' : 'statement.title', {year}),
        kind: isExtract ? ('extract' as const) : ('statement' as const),
        ...{year, edition: edition?.edition ?? null, signedOn: edition?.signedOn ?? null, asOf, countedOn},
        total: presentCounts(ofYear),
        olderOpen: presentCounts(olderOpen),
        olderPast: presentCounts(olderPast),
        leftOut: leftOut ? presentCounts(leftOut) : null,
        rules: figures.rules.flatMap(({id, title}) => {
          const tallies = byRule.get(id)
          return tallies ? {id, title: title[lang], counts: presentCounts(tallies)} : []
        }),
      }
    },
  }),
  fileOperation({
    ...head,
    path: `${statementPath}.xlsx`,
    summary: 'The workbook of a year’s compliance statement',
    mediaType: mediaTypes.xlsx,
    send: ({ctx, deps}) => exportYearStatement(ctx, deps),
  }),
]
