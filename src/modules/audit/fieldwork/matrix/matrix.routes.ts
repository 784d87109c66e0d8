import {can, type Deps, type Translate} from '#core'
import {conflict, idsOf} from '#lib'
import {showDocument} from '#services/documents'
import {type Ctx, field, formGroup, queryOf, type Routes, readerOf, show, withdrawalButton} from '#web'
import {severityField, titleField, wordOptions} from '../../follow-up/finding/finding.fields.ts'
import {findingPath, takesDrafts} from '../../follow-up/finding/finding.ts'
import {severitiesOn} from '../../follow-up/finding/severity.ts'
import {hasReached} from '../engagement/engagement.ts'
import {matrixSheet} from '../engagement/engagement-plan.paper.ts'
import {engagementOf, type FileRead} from '../programme/programme-reading.ts'
import {inspects} from '../team/inspected.ts'
import {isBarred} from '../team/unimpaired.ts'
import {saveToLibrary} from './library/library.actions.ts'
import {libraryOf} from './library/library.store.ts'
import {
  addRow,
  changeRow,
  draftFromRow,
  linkFinding,
  recordResult,
  rowWithdrawal,
  unlinkFinding,
} from './matrix.actions.ts'
import {checkControl, rowFields} from './matrix.fields.ts'
import {type MatrixRead, matrixPage, rowPage} from './matrix.page.ts'
import {earlierMatrices, latestWithMatrix} from './matrix.store.ts'
import {type MatrixRow, matrixPath, results, rowPath} from './matrix.ts'
import {matrixCrumbs, matrixFileOf, matrixForms, matrixToWorkOn, requireMatrixOpen, rowIn} from './matrix-reading.ts'
import {findingLink, rowLink} from './matrix-text.ts'

const base = matrixPath(':id')
const one = `${base}/rows/:row`

type RowRead = FileRead & {row: MatrixRow}

/** The matrix of an engagement: its rows, their results and their findings. */
export function matrixRoutes(router: Routes, deps: Deps): void {
  router.get(base, (ctx) => showMatrix(ctx, deps))
  router.get(`${base}/print`, (ctx) => showPrint(ctx, deps))

  const form = matrixForms(router, deps)
  const rowForm = {
    requireOpen: requireMatrixOpen,
    fields: rowFields,
    widgets: (read: FileRead, t: Translate, ctx: Ctx) => rowWidgets(ctx, deps, read, t),
    check: checkControl,
  }
  const ofRow = {
    async load(ctx: Ctx): Promise<RowRead> {
      const read = await matrixToWorkOn(ctx, deps)
      return {...read, row: rowIn(ctx, read)}
    },
    version: ({row}: RowRead) => row.version,
    page: ({engagement, row}: RowRead, t: Translate) => ({
      above: [...matrixCrumbs(engagement, t), {label: t('matrix.rowTitle', {number: row.number}), href: rowPath(row)}],
      back: rowPath(row),
    }),
  }
  form('new', {
    path: `${base}/rows/new`,
    postTo: `${base}/rows`,
    ...rowForm,
    values({file}, ctx) {
      // The `like` parameter is the id of a row whose risk is copied, so that another control can be added for that
      // risk.
      const like = file.matrix.find(({id}) => id === queryOf(ctx).like)
      const {subject, objective, risk, likelihood, impact} = like ?? {subject: file.matrix.at(-1)?.subject}
      return {subject, objective, risk, likelihood, impact}
    },
    run: (tx, {engagement}, input, {version}) => addRow(tx, engagement.id, {...input, version}),
    flash: 'matrix.said.added',
  })
  form('edit', {
    path: `${one}/edit`,
    ...ofRow,
    ...rowForm,
    values: ({file, row}) => ({
      ...row,
      procedures: idsOf(file.procedures).filter((id) => row.procedureIds.includes(id)),
    }),
    page: (read, t) => ({
      ...ofRow.page(read, t),
      ...(read.row.result !== null && {lead: t('matrix.form.edit.leadTested')}),
    }),
    run: (tx, {row}, input, {version}) => changeRow(tx, row.engagementId, row.id, {...input, version}),
    redirect: (_, {row}) => rowPath(row),
    flash: (untested) => (untested ? 'matrix.said.untested' : 'matrix.said.changed'),
  })
  form('result', {
    path: `${one}/result`,
    ...ofRow,
    requireOpen(read) {
      requireMatrixOpen(read)
      if (!hasReached(read.engagement, 'fieldwork')) throw conflict('matrix.problem.notBegun')
      if (read.row.control === null) throw conflict('matrix.problem.nothingToTest')
    },
    fields: {result: field.radios(results, 'matrix.standing'), resultNote: field.textarea(2000, {help: true})},
    values: ({row}) => row,
    lead: ({row}) => ({control: row.control ?? '', risk: row.risk}),
    run: (tx, {row}, input, {version}) => recordResult(tx, row.engagementId, row.id, {...input, version}),
    flash: 'matrix.said.recorded',
  })
  form('draft', {
    path: `${one}/findings/new`,
    postTo: `${one}/findings`,
    ...ofRow,
    requireOpen(read) {
      requireMatrixOpen(read)
      if (!takesDrafts(read.engagement)) throw conflict('finding.problem.notNow')
    },
    fields: {title: titleField, severity: severityField},
    widgets: async () => ({severity: {options: wordOptions(await severitiesOn(deps.db, deps.clock.today()))}}),
    values: ({row}) => ({title: row.risk.length <= 240 ? row.risk : ''}),
    run: (tx, {row}, input) => draftFromRow(tx, row.engagementId, row.id, input),
    redirect: findingPath,
    flash: 'matrix.said.drafted',
  })
  form('link', {
    path: `${base}/findings`,
    requireOpen: requireMatrixOpen,
    fields: {findingId: field.reference(), rowId: field.reference()},
    widgets({file}, t) {
      const standing = file.findings.filter(({state}) => state !== 'withdrawn')
      const labelOf = (row: MatrixRow) => [rowLink(row, t).label, row.control].filter(Boolean).join(' – ')
      return {
        findingId: {options: standing.map((finding) => ({value: finding.id, label: findingLink(finding, t).label}))},
        rowId: {options: file.matrix.map((row) => ({value: row.id, label: labelOf(row)}))},
      }
    },
    values: (_, ctx) => queryOf(ctx),
    async run(tx, {engagement}, input) {
      await linkFinding(tx, engagement.id, input)
      return {engagementId: engagement.id, id: input.rowId}
    },
    redirect: rowPath,
    flash: 'matrix.said.linked',
  })

  const button = formGroup(router, deps, {
    messages: 'matrix',
    flashOf: (name) => `matrix.said.${name}`,
    load: async (ctx) => ({engagementId: (await engagementOf(ctx, deps)).id, id: String(ctx.params.row)}),
    back: rowPath,
  })
  button('removed', {
    postTo: `${one}/removal`,
    ...withdrawalButton(deps, rowWithdrawal, 'row'),
    redirect: (_, {engagementId}) => matrixPath(engagementId),
  })
  button('kept', {postTo: `${one}/library`, run: (tx, {engagementId, id}) => saveToLibrary(tx, engagementId, id)})
  button('unlinked', {
    postTo: `${one}/findings/:finding/removal`,
    run: (tx, {engagementId, id}, _, {param}) =>
      unlinkFinding(tx, engagementId, {rowId: id, findingId: param('finding')}),
  })

  router.get(`${base}/rows/:row`, (ctx) => showRow(ctx, deps))
}

async function rowWidgets(ctx: Ctx, {db}: Deps, {engagement, file}: FileRead, t: Translate) {
  const {matrix, small, procedures} = file
  const {inUse} = await libraryOf(db, ctx.state.caller.ability, engagement.unitId)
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

async function readMatrix(ctx: Ctx, deps: Deps): Promise<MatrixRead> {
  const read = await matrixFileOf(ctx, deps)
  const {engagement} = read
  const {ability, actor} = ctx.state.caller
  // Peer reviewers and external assessors may read only this engagement, not earlier engagements.
  const readsAll = can(ability, 'read', 'MatrixTemplate', engagement)
  return {
    ...read,
    earlier: readsAll ? await earlierMatrices(deps.db, engagement) : [],
    barred: await isBarred(deps.db, engagement, actor.officialId, deps.clock.today()),
  }
}

async function showMatrix(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await readMatrix(ctx, deps)
  const copies = (await latestWithMatrix(deps.db, read.engagement)).length > 0
  show(ctx, deps, 'audit/matrix/show', matrixPage({...read, copies}, readerOf(ctx, deps)))
}

async function showRow(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await readMatrix(ctx, deps)
  show(ctx, deps, 'audit/matrix/row', rowPage(rowIn(ctx, read), read, readerOf(ctx, deps)))
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await matrixFileOf(ctx, deps)
  const sheet = await matrixSheet(deps, read, inspects(ctx.state.caller.ability, read.engagement))
  await showDocument(ctx, deps, 'audit/matrix/print', sheet)
}
