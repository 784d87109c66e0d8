// The combined form in which a round's results are entered in a grid of tests by agency. It can be saved and continued.
import type {Deps, Translate} from '#core'
import {type Routes, rowField} from '#web'
import {buildFieldError} from '#web/fields'
import {loadFindingFormWidgets} from '../../../follow-up/finding/draft/draft.routes.ts'
import {buildFieldsByName, findingAmountFieldNames, findingPath} from '../../../follow-up/finding/finding.ts'
import {isAuditRound, shortenAgencyName} from '../../agency/engagement-agency.ts'
import {engagementPath} from '../../engagement/engagement.ts'
import {listWorkingPaperEvidence} from '../../paper/working-paper.store.ts'
import {proposeTextsFromProcedure, workingPapersPath, workingPaperTextFields} from '../../paper/working-paper.ts'
import {runActionsCollectingErrors} from '../compose.ts'
import {proposeDueDate} from '../results.routes.ts'
import {buildSharedEvidenceSection, buildSharedEvidenceWidgets, validateSharedEvidence} from '../shared-evidence.ts'
import {
  assertCombinedVersionUnchanged,
  createEngagementStageForms,
  type EngagementForStageForm,
  flattenRowValues,
  type StageFormSection,
  sectionedFormView,
  stageFormRoute,
} from '../stage-form.ts'
import {saveGridRow} from './grid.actions.ts'
import {
  adaptGridFields,
  type GridInput,
  gridFields,
  listClearedCells,
  paperTextFields,
  readTypedRows,
  rowFindingFields,
  validateGridRow,
} from './grid.fields.ts'
import {type GridRow, loadResultsGrid} from './grid.ts'

async function load(read: EngagementForStageForm, deps: Deps) {
  const {db} = deps
  const grid = await loadResultsGrid(db, read)
  const withEvidence = await Array.fromAsync(grid.rows, async ({id, paper}) =>
    paper && (await listWorkingPaperEvidence(db, paper.id)).length > 0 ? id : null,
  )
  return {...read, ...grid, withEvidence, proposedDueOn: proposeDueDate(deps)}
}
type Loaded = Awaited<ReturnType<typeof load>>

/** A form that was opened yesterday has proposed another due date, and sends it. */
const readRows = (read: Loaded, input: Partial<GridInput>) =>
  readTypedRows(read, input, {criteria: read.engagement.criteria, dueOn: input.proposedDueOn ?? read.proposedDueOn})
const hiddenFields = (names: readonly string[]) => Object.fromEntries(names.map((name) => [name, null]))

export function resultsGridRoutes(router: Routes, deps: Deps): void {
  createEngagementStageForms(router, deps)('grid', {
    ...stageFormRoute(deps, 'grid', 'fieldwork', load),
    wording: 'resultsGrid.form',
    elsewhere: ({engagement, file}) =>
      isAuditRound(file.agencies) ? null : `${engagementPath(engagement.id)}/results`,
    fields: gridFields,
    adapt: adaptGridFields,
    async widgets({engagement: {id: engagementId, agencyId}, rows}, _t, ctx) {
      const {severity, category, seriousNotedOn} = await loadFindingFormWidgets(ctx, deps, {engagementId, agencyId})
      return {
        ...flattenRowValues<GridRow, object | null>(rows, ({id, groups}) =>
          groups.length > 0
            ? hiddenFields(Object.keys(rowFindingFields))
            : {
                severity,
                category,
                seriousNotedOn: {shownIf: {...seriousNotedOn.shownIf, field: rowField('severity', id)}},
              },
        ),
        ...flattenRowValues(
          rows.flatMap(({groups, cells}) => (groups.length > 1 ? cells : [])),
          () => hiddenFields(findingAmountFieldNames),
        ),
        ...buildSharedEvidenceWidgets(rows.map(({id, number, title}) => ({value: id, label: `${number}. ${title}`}))),
      }
    },
    values: ({rows}) => ({
      ...flattenRowValues(rows, ({paper}) => buildFieldsByName(workingPaperTextFields, (name) => paper?.[name])),
      ...flattenRowValues(
        rows.flatMap(({cells}) => cells),
        ({result, finding}) => ({
          ...{outcome: result?.outcome, note: result?.note},
          ...buildFieldsByName(findingAmountFieldNames, (name) => finding?.[name]),
        }),
      ),
    }),
    suggest({engagement: {criteria}, rows, proposedDueOn: dueOn}) {
      const propose = (row: GridRow) => ({
        ...(!row.paper && proposeTextsFromProcedure(row)),
        title: null,
        criteria,
        dueOn,
      })
      return {proposedDueOn: dueOn, ...flattenRowValues(rows, propose)}
    },
    version: (read) => read.version,
    ...sectionedFormView(buildSections),
    async check(input, read) {
      const rows = readRows(read, input)
      return [
        ...(await validateSharedEvidence(deps, input)),
        ...rows.flatMap((row) => validateGridRow(row, Boolean(input.sign), read.withEvidence.includes(row.row.id))),
        ...(rows.some(({isStarted}) => isStarted) ? [] : [buildFieldError('', 'stage.problem.noResult')]),
      ]
    },
    questions: async (read, input) =>
      readRows(read, input)
        .flatMap(listClearedCells)
        .map(({agencyName: agency, finding}) => ({
          key: 'resultsGrid.question.withdraws',
          values: {agency, title: finding?.title ?? ''},
        })),
    async run(tx, read, input, {version}) {
      assertCombinedVersionUnchanged(read, version)
      await runActionsCollectingErrors(async (attempt) => {
        for (const row of readRows(read, input).filter(({isStarted}) => isStarted))
          await attempt(
            () => saveGridRow(tx, read.engagement.id, row, input.sign),
            (name) => rowField(name in row.typed ? name : 'result', row.row.id),
          )
      })
    },
    flash: 'stage.form.results.said',
  })
}

function buildRowSection({id, number, title, what, groups, source, cells}: GridRow, t: Translate): StageFormSection {
  const inRow = (names: string[]) => names.map((name) => rowField(name, id))
  const gridOf = (names: readonly string[], heads: string[]) => ({
    head: [t('audit.agency'), ...heads],
    rows: cells.map((cell) => ({
      label: shortenAgencyName(cell.agencyName),
      fields: names.map((name) => rowField(name, cell.id)),
    })),
  })
  const amounts = gridOf(
    findingAmountFieldNames,
    findingAmountFieldNames.map((name) => t(`finding.field.${name}`)),
  )
  return {
    title: `${number}. ${title}`,
    texts: [{label: t('programme.field.what'), text: what === title ? null : what}],
    note: source ? t('resultsGrid.note.extends') : null,
    links: groups.map(([it]) => ({
      label: t('stage.finding', {number: it.number, title: it.title}),
      href: findingPath(it.id),
    })),
    fields: inRow(['files']),
    folds: [
      {
        title: t('resultsGrid.section.notes'),
        fields: inRow(['result']),
        grid: gridOf(['note'], [t('resultsGrid.head.note')]),
      },
      ...(groups.length === 0
        ? [
            {
              title: t('resultsGrid.section.finding'),
              fields: inRow(Object.keys(rowFindingFields)),
              openedBy: rowField('severity', id),
              grid: amounts,
            },
          ]
        : []),
      ...(source ? [{title: t('resultsGrid.section.amounts'), fields: [], grid: amounts}] : []),
      {title: t('stage.section.paperTexts'), fields: inRow(Object.keys(paperTextFields))},
    ],
  }
}

const buildSections = ({engagement, agencies, rows}: Loaded, t: Translate): StageFormSection[] => [
  {
    title: t('resultsGrid.section.grid'),
    fields: ['othersPassed'],
    grid: {
      head: [t('resultsGrid.head.test'), ...agencies.map(({agencyName}) => shortenAgencyName(agencyName))],
      rows: rows.map(({number, title, cells}) => ({
        label: `${number}. ${title}`,
        fields: cells.map(({id}) => rowField('outcome', id)),
      })),
    },
  },
  ...rows.map((row) => buildRowSection(row, t)),
  buildSharedEvidenceSection(t),
  {
    title: t('stage.section.signature'),
    fields: ['sign'],
    links: [{label: t('stage.link.papers'), href: workingPapersPath(engagement.id)}],
  },
]
