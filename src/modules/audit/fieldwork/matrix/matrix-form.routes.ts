// The forms and buttons of a matrix: its rows, their results and their findings.
import type {Deps, Translate} from '#core'
import {conflict, idsOf} from '#lib'
import {type Ctx, field, formGroup, queryOf, type Routes, withdrawalButton} from '#web'
import {severityField, titleField, wordOptions} from '../../follow-up/finding/finding.fields.ts'
import {findingPath, takesDrafts} from '../../follow-up/finding/finding.ts'
import {severitiesOn} from '../../follow-up/finding/severity.ts'
import {hasReached} from '../engagement/engagement.ts'
import {engagementOf, type FileRead} from '../programme/programme-reading.ts'
import {saveToLibrary} from './library/library.actions.ts'
import {libraryOf} from './library/library.store.ts'
import {addRow, changeRow, recordResult, rowWithdrawal} from './matrix.actions.ts'
import {checkControl, rowFields} from './matrix.fields.ts'
import {type MatrixRow, matrixPath, results, rowPath} from './matrix.ts'
import {draftFromRow, linkFinding, unlinkFinding} from './matrix-finding.actions.ts'
import {matrixCrumbs, matrixForms, matrixToWorkOn, requireMatrixOpen, rowIn} from './matrix-reading.ts'
import {findingLink, rowLink} from './matrix-text.ts'

const base = matrixPath(':id')
const one = `${base}/rows/:row`

type RowRead = FileRead & {row: MatrixRow}

export function matrixFormRoutes(router: Routes, deps: Deps): void {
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
      // `like` names a row whose risk gets another control.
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
