// The tables that programs can import for an audit unit.
import {z} from 'zod'
import {orNotFound} from '#lib'
import {formOperation, input, type Operation, output} from '#services/api'
import {formatColumnProblem, importOperation, previewedImportOperations} from '#services/imports'
import type {FormResult} from '#web'
import {ledgerKinds, ledgersPath} from './analytics/ledger/ledger.ts'
import {workingPaperRoute} from './fieldwork/paper/paper-route.ts'
import {findingsPath} from './follow-up/finding/finding.ts'
import {planPath} from './planning/plan/annual-audit-plan.ts'
import {universePath} from './planning/universe/auditable.ts'
import {
  countUniverseImportOutcomes,
  parseUniverseImportRows,
  prepareUniverseImport,
} from './planning/universe/universe-import.actions.ts'
import {visibleUniverseImport} from './planning/universe/universe-import.store.ts'

const universeOperations = previewedImportOperations({
  path: `${universePath}/import`,
  summary: 'Send a table of auditable areas, and get its preview',
  body: {year: input.year.describe('The fiscal year of the audit universe, in the Buddhist Era.')},
  previewPath: `${universePath}/imports/:import`,
  subject: 'auditable areas',
  async load({deps, ability, t}, id) {
    const stored = orNotFound(await visibleUniverseImport(deps.db, ability, id))
    const rows = parseUniverseImportRows(stored)
    return {
      href: `${universePath}/imports/${id}`,
      fileName: stored.fileName,
      state: stored.state === 'applied' ? 'applied' : 'previewed',
      version: stored.version,
      counts: {...countUniverseImportOutcomes(rows), changed: 0},
      problems: rows
        .filter((each) => each.outcome === 'refused')
        .map(({row, sheet, name, problems}) => ({
          ...{row, sheet, name},
          messages: problems.map((problem) => formatColumnProblem(problem, t)),
        })),
      confirm: (tx) => prepareUniverseImport(tx, id, null),
    }
  },
})

const sendLedger = formOperation({
  path: `${ledgersPath(':id')}/new`,
  summary: 'Send a ledger to an engagement, for an auditor to check and confirm',
  body: {
    file: input.file.describe('The ledger, as a workbook or a text file.'),
    kind: input.choice(ledgerKinds, 'ledger.kind').optional().describe('What it lists. The default is `payments`.'),
    title: input.text(240).describe('Its name. If the name has a year, the file is expected to cover that year.'),
  },
  answer: z.object({id: output.id, href: output.href}).meta({id: 'SentLedger'}),
  creates: true,
  locate: ({location}: FormResult) => location,
  present: async (_, {id, location}) => ({id, href: location}),
})

export const importOperations: Operation[] = [
  ...universeOperations,
  importOperation({path: `${planPath(':id')}/import`, summary: 'Import the items of a draft annual plan'}),
  importOperation({path: `${findingsPath}/import`, summary: 'Import the findings of earlier audits'}),
  importOperation({
    path: `${workingPaperRoute}/ticks/:sampleId/import`,
    params: {sampleId: /^(own|[0-9A-Z]{26})$/},
    summary: 'Import the test results of a sample',
  }),
  sendLedger,
]
