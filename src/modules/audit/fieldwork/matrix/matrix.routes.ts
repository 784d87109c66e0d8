import {can, type Deps, type Translate} from '#core'
import {conflict, pluckIds} from '#lib'
import {showDocument} from '#services/documents'
import {
  type Ctx,
  field,
  formGroup,
  getPageViewerContext,
  parseQueryParams,
  type Routes,
  show,
  withdrawalButton,
} from '#web'
import {buildOfficeDefinedOptions, findingTitleField, severityField} from '../../follow-up/finding/finding.fields.ts'
import {acceptsDraftFindings, findingPath} from '../../follow-up/finding/finding.ts'
import {loadSeverityLevels} from '../../follow-up/finding/severity.ts'
import {hasReachedState} from '../engagement/engagement.ts'
import {buildRiskMatrixPrintout} from '../engagement/engagement-plan.paper.ts'
import {type EngagementWithDetails, loadRequestedEngagement} from '../programme/programme-loaders.ts'
import {canInspectFindings} from '../team/finding-access.ts'
import {isBarredByImpairment} from '../team/unimpaired.ts'
import {saveMatrixRowToLibrary} from './library/library.actions.ts'
import {loadMatrixLibrary} from './library/library.store.ts'
import {
  addMatrixRow,
  changeMatrixRow,
  draftFindingFromMatrixRow,
  linkFindingToMatrixRow,
  matrixRowWithdrawal,
  recordControlTestResult,
  unlinkFindingFromMatrixRow,
} from './matrix.actions.ts'
import {matrixRowFields, validateControlDetails} from './matrix.fields.ts'
import {type MatrixPageInput, matrixPage, matrixRowPage} from './matrix.page.ts'
import {listEngagementsWithMatrix, loadRelatedEarlierMatrices} from './matrix.store.ts'
import {controlTestResults, type MatrixRow, matrixPath, matrixRowPath} from './matrix.ts'
import {
  assertMatrixEditable,
  createMatrixFormGroup,
  loadEngagementForMatrix,
  loadMatrixForEditing,
  matrixCrumbs,
  requireMatrixRow,
} from './matrix-loaders.ts'
import {findingLink, matrixRowLink} from './matrix-text.ts'

const base = matrixPath(':id')
const rowRoute = `${base}/rows/:row`

type RowRead = EngagementWithDetails & {row: MatrixRow}

/** The matrix of an engagement: its rows, their results and their findings. */
export function matrixRoutes(router: Routes, deps: Deps): void {
  router.get(base, (ctx) => showMatrix(ctx, deps))
  router.get(`${base}/print`, (ctx) => showPrint(ctx, deps))

  const form = createMatrixFormGroup(router, deps)
  const rowForm = {
    requireOpen: assertMatrixEditable,
    fields: matrixRowFields,
    widgets: (read: EngagementWithDetails, t: Translate, ctx: Ctx) => rowWidgets(ctx, deps, read, t),
    check: validateControlDetails,
  }
  const ofRow = {
    async load(ctx: Ctx): Promise<RowRead> {
      const read = await loadMatrixForEditing(ctx, deps)
      return {...read, row: requireMatrixRow(ctx, read)}
    },
    version: ({row}: RowRead) => row.version,
    page: ({engagement, row}: RowRead, t: Translate) => ({
      above: [
        ...matrixCrumbs(engagement, t),
        {label: t('matrix.rowTitle', {number: row.number}), href: matrixRowPath(row)},
      ],
      back: matrixRowPath(row),
    }),
  }
  form('new', {
    path: `${base}/rows/new`,
    postTo: `${base}/rows`,
    ...rowForm,
    values({file}, ctx) {
      // The `like` parameter is the id of a row whose risk is copied, so that another control can be added for that
      // risk.
      const like = file.matrix.find(({id}) => id === parseQueryParams(ctx).like)
      const {subject, objective, risk, likelihood, impact} = like ?? {subject: file.matrix.at(-1)?.subject}
      return {subject, objective, risk, likelihood, impact}
    },
    run: (tx, {engagement}, input, {version}) => addMatrixRow(tx, engagement.id, {...input, version}),
    flash: 'matrix.said.added',
  })
  form('edit', {
    path: `${rowRoute}/edit`,
    ...ofRow,
    ...rowForm,
    values: ({file, row}) => ({
      ...row,
      procedures: pluckIds(file.procedures).filter((id) => row.procedureIds.includes(id)),
    }),
    page: (read, t) => ({
      ...ofRow.page(read, t),
      ...(read.row.result !== null && {lead: t('matrix.form.edit.leadTested')}),
    }),
    run: (tx, {row}, input, {version}) => changeMatrixRow(tx, row.engagementId, row.id, {...input, version}),
    redirect: (_, {row}) => matrixRowPath(row),
    flash: (untested) => (untested ? 'matrix.said.untested' : 'matrix.said.changed'),
  })
  form('result', {
    path: `${rowRoute}/result`,
    ...ofRow,
    requireOpen(read) {
      assertMatrixEditable(read)
      if (!hasReachedState(read.engagement, 'fieldwork')) throw conflict('matrix.problem.notBegun')
      if (read.row.control === null) throw conflict('matrix.problem.nothingToTest')
    },
    fields: {
      result: field.radios(controlTestResults, 'matrix.standing'),
      resultNote: field.textarea(2000, {help: true}),
    },
    values: ({row}) => row,
    lead: ({row}) => ({control: row.control ?? '', risk: row.risk}),
    run: (tx, {row}, input, {version}) => recordControlTestResult(tx, row.engagementId, row.id, {...input, version}),
    flash: 'matrix.said.recorded',
  })
  form('draft', {
    path: `${rowRoute}/findings/new`,
    postTo: `${rowRoute}/findings`,
    ...ofRow,
    requireOpen(read) {
      assertMatrixEditable(read)
      if (!acceptsDraftFindings(read.engagement)) throw conflict('finding.problem.notNow')
    },
    fields: {title: findingTitleField, severity: severityField},
    widgets: async () => ({
      severity: {options: buildOfficeDefinedOptions(await loadSeverityLevels(deps.db, deps.clock.today()))},
    }),
    values: ({row}) => ({title: row.risk.length <= 240 ? row.risk : ''}),
    run: (tx, {row}, input) => draftFindingFromMatrixRow(tx, row.engagementId, row.id, input),
    redirect: findingPath,
    flash: 'matrix.said.drafted',
  })
  form('link', {
    path: `${base}/findings`,
    requireOpen: assertMatrixEditable,
    fields: {findingId: field.reference(), rowId: field.reference()},
    widgets({file}, t) {
      const standing = file.findings.filter(({state}) => state !== 'withdrawn')
      const labelOf = (row: MatrixRow) => [matrixRowLink(row, t).label, row.control].filter(Boolean).join(' – ')
      return {
        findingId: {options: standing.map((finding) => ({value: finding.id, label: findingLink(finding, t).label}))},
        rowId: {
          options: file.matrix.map((row) => {
            const unlinked = standing.flatMap(({id}) => (row.findingIds.includes(id) ? [] : id))
            return {value: row.id, label: labelOf(row), onlyIf: {field: 'findingId', is: ['', ...unlinked]}}
          }),
        },
      }
    },
    values: (_, ctx) => parseQueryParams(ctx),
    async run(tx, {engagement}, input) {
      await linkFindingToMatrixRow(tx, engagement.id, input)
      return {engagementId: engagement.id, id: input.rowId}
    },
    redirect: matrixRowPath,
    flash: 'matrix.said.linked',
  })

  const button = formGroup(router, deps, {
    messages: 'matrix',
    flashOf: (name) => `matrix.said.${name}`,
    load: async (ctx) => ({engagementId: (await loadRequestedEngagement(ctx, deps)).id, id: String(ctx.params.row)}),
    back: matrixRowPath,
  })
  button('removed', {
    postTo: `${rowRoute}/removal`,
    ...withdrawalButton(deps, matrixRowWithdrawal, 'row'),
    redirect: (_, {engagementId}) => matrixPath(engagementId),
  })
  button('kept', {
    postTo: `${rowRoute}/library`,
    run: (tx, {engagementId, id}) => saveMatrixRowToLibrary(tx, engagementId, id),
  })
  button('unlinked', {
    postTo: `${rowRoute}/findings/:finding/removal`,
    run: (tx, {engagementId, id}, _, {param}) =>
      unlinkFindingFromMatrixRow(tx, engagementId, {rowId: id, findingId: param('finding')}),
  })

  router.get(`${base}/rows/:row`, (ctx) => showRow(ctx, deps))
}

async function rowWidgets(ctx: Ctx, {db}: Deps, {engagement, file}: EngagementWithDetails, t: Translate) {
  const {matrix, small, procedures} = file
  const {inUse} = await loadMatrixLibrary(db, ctx.state.caller.ability, engagement.unitId)
  const objectives = [...small.objective.map(({words}) => words ?? ''), ...matrix.map(({objective}) => objective)]
  const options = procedures.map(({id, subject, what}, at) => ({
    value: id,
    label: t('matrix.procedureNumbered', {number: at + 1, subject}),
    help: what,
  }))
  return {
    subject: {suggestions: [...new Set([...matrix, ...inUse].map(({subject}) => subject))]},
    objective: {suggestions: [...new Set(objectives)]},
    procedures: options.length > 0 ? {options} : null,
  }
}

async function readMatrix(ctx: Ctx, deps: Deps): Promise<MatrixPageInput> {
  const read = await loadEngagementForMatrix(ctx, deps)
  const {engagement} = read
  const {ability, actor} = ctx.state.caller
  // Peer reviewers and external assessors may read only this engagement, not earlier engagements.
  const readsAll = can(ability, 'read', 'MatrixTemplate', engagement)
  return {
    ...read,
    earlier: readsAll ? await loadRelatedEarlierMatrices(deps.db, engagement) : [],
    barred: await isBarredByImpairment(deps.db, engagement, actor.officialId, deps.clock.today()),
  }
}

async function showMatrix(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await readMatrix(ctx, deps)
  const copies = (await listEngagementsWithMatrix(deps.db, read.engagement)).length > 0
  show(ctx, deps, 'audit/matrix/show', matrixPage({...read, copies}, getPageViewerContext(ctx, deps)))
}

async function showRow(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await readMatrix(ctx, deps)
  show(ctx, deps, 'audit/matrix/row', matrixRowPage(requireMatrixRow(ctx, read), read, getPageViewerContext(ctx, deps)))
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await loadEngagementForMatrix(ctx, deps)
  const sheet = await buildRiskMatrixPrintout(deps, read, canInspectFindings(ctx.state.caller.ability, read.engagement))
  await showDocument(ctx, deps, 'audit/matrix/print', sheet)
}
